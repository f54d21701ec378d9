//! Reads an address that has been through a mail or chat program.
//!
//! Such a program includes the punctuation that follows a link, and may add tracking parameters:
//!
//! ```text
//!   practice/raft/?case=votes-l2-4711-v1).
//!   practice/raft/?from=singlemessage&case=votes-l2-4711-v1%E3%80%82
//!   lab/load/#storm&seed=3?utm_source=mail
//! ```
//!
//! Every address that a page writes ends with a letter or a digit, so what follows the last one can
//! go, as it does in a lesson's link. Nothing else is repaired: the caller still refuses damage.

use lesson::without_trailing_punctuation;

/// The tracking parameters of common programs, beside those that start with `utm_`.
const TRACKING: [&str; 14] = [
    "_hsenc",
    "_hsmi",
    "fbclid",
    "from",
    "gclid",
    "igshid",
    "isappinstalled",
    "mc_cid",
    "mc_eid",
    "mkt_tok",
    "msclkid",
    "ref",
    "share_source",
    "spm",
];

/// A program may start its parameters with `?` even if the address has one already.
const SEPARATORS: [char; 2] = ['?', '&'];

/// A URL's hash as it was sent: without tracking parameters and trailing punctuation.
#[must_use]
pub fn as_sent(hash: &str) -> String {
    without_trailing_punctuation(&without_tracking(hash)).to_owned()
}

/// A URL's hash without its tracking parameters.
#[must_use]
pub fn without_tracking(hash: &str) -> String {
    let mut kept = String::new();
    let mut start = 0;
    let ends = hash.match_indices(SEPARATORS).map(|(at, _)| at);
    for end in ends.chain([hash.len()]) {
        let part = &hash[start..end];
        if !part.strip_prefix(SEPARATORS).is_some_and(is_tracking) {
            kept.push_str(part);
        }
        start = end;
    }
    kept
}

fn is_tracking(pair: &str) -> bool {
    pair.split_once('=')
        .is_some_and(|(key, _)| key.starts_with("utm_") || TRACKING.contains(&key))
}

/// The value of a query's parameter, without trailing punctuation. It is not percent-decoded.
pub(crate) fn parameter<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    exact_parameter(query, key).map(without_trailing_punctuation)
}

/// The same with its punctuation, for a value that may end with its own.
pub(crate) fn exact_parameter<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    let mut pairs = query.split(SEPARATORS);
    pairs.find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
}

/// A link of this page as a whole address.
pub(crate) fn absolute(link: &str) -> String {
    let here = gloo::utils::window().location().href().unwrap_or_default();
    web_sys::Url::new_with_base(link, &here).map_or(here, |it| it.href())
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// What programs add to the end of an address.
    pub(crate) const ADDED: [&str; 14] = [
        "",
        ".",
        ").",
        ",",
        "?",
        "]",
        "%22",
        "%3E.",
        "）。",
        "%EF%BC%89%E3%80%82",
        "&fbclid=IwAR0-x_1",
        "?utm_source=mail&utm_medium=a%20b",
        "?utm_source=mail).",
        "%E3%80%82?from=singlemessage&isappinstalled=0",
    ];

    #[test]
    fn a_hash_loses_what_was_added_and_keeps_its_damage() {
        for hash in [
            "#v1.counter.1.add+3.1&figure=a.after......1",
            "#example=forgets-vote&scenario=vote-crashes&seed=3",
            "#a=program:x?y%7D&seed=3.5&sed=x",
        ] {
            for added in ADDED {
                assert_eq!(as_sent(&format!("{hash}{added}")), hash, "{added}");
            }
        }
        assert_eq!(as_sent(""), "");
    }

    #[test]
    fn a_parameter_is_found_among_added_ones() {
        for before in ["?", "?utm_source=mail&showcase=1&cases=2&"] {
            for added in ADDED {
                let query = format!("{before}case=votes-l2-4711-v1{added}");
                let found = parameter(&query, "case");
                assert_eq!(found, Some("votes-l2-4711-v1"), "{query}");
            }
        }
        assert_eq!(parameter("?case=votes.x.", "case"), Some("votes.x"));
        assert_eq!(parameter("?utm_source=mail", "case"), None);
    }
}
