//! The address of a notebook's file on another host.

/// The address to fetch for one that was typed. GitHub's pages of a file and of a gist become those of their text.
#[must_use]
pub fn of_file(typed: &str) -> String {
    let typed = typed.trim();
    let typed = typed.split('#').next().unwrap_or(typed);
    let (scheme, rest) = typed.split_once("://").unwrap_or(("https", typed));
    let path = rest.split('?').next().unwrap_or(rest).trim_end_matches('/');
    match Vec::from_iter(path.trim_start_matches("www.").split('/'))[..] {
        [
            "github.com",
            owner,
            repository,
            "blob" | "raw",
            ref file @ ..,
        ] => {
            format!(
                "https://raw.githubusercontent.com/{owner}/{repository}/{}",
                file.join("/")
            )
        }
        ["gist.github.com", owner, gist] => {
            format!("https://gist.githubusercontent.com/{owner}/{gist}/raw")
        }
        _ => format!("{scheme}://{rest}"),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_page_of_github_becomes_its_file_and_any_other_address_stays() {
        for (typed, fetched) in [
            (
                " https://github.com/ada/talk/blob/main/raft/en.md?plain=1#L3 ",
                "https://raw.githubusercontent.com/ada/talk/main/raft/en.md",
            ),
            (
                "gist.github.com/ada/0f3c/",
                "https://gist.githubusercontent.com/ada/0f3c/raw",
            ),
            ("example.org/talk.md?v=2", "https://example.org/talk.md?v=2"),
            (
                "https://example.org/github.com/a/b/blob/c",
                "https://example.org/github.com/a/b/blob/c",
            ),
        ] {
            assert_eq!(super::of_file(typed), fetched);
        }
    }
}
