//! A member's configuration: etcd's own flags, as far as they change what is seen here.

use mvcc::Version;

/// The settings of a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flags {
    /// `--quota-backend-bytes`: the backend file may be so large.
    pub quota_bytes: u64,
    /// `--backend-batch-limit`: after so many operations the backend is committed, whatever the time.
    pub batch_limit: usize,
    /// `--max-request-bytes`: an entry may be so large.
    pub max_request_bytes: usize,
    /// `--max-txn-ops`: a transaction may have so many operations.
    pub max_txn_ops: usize,
    /// `--snapshot-count`: a snapshot is made when so many entries were applied since the last one.
    pub snapshot_count: u64,
    /// `--heartbeat-interval`: a tick of Raft, in milliseconds.
    pub heartbeat_ms: u64,
    /// `--election-timeout`, in milliseconds.
    pub election_ms: u64,
    /// `--strict-reconfig-check`: changes of the members that would endanger the majority are refused.
    pub strict_reconfig_check: bool,
    /// `--pre-vote`: a member asks whether it would win before it raises the term.
    pub pre_vote: bool,
    /// `--force-new-cluster`: it forgets the other members.
    pub force_new_cluster: bool,
    /// No flag, but which program is started; its clients are of the same release.
    pub version: Version,
}

impl Default for Flags {
    fn default() -> Flags {
        Flags {
            quota_bytes: 2 << 30,
            batch_limit: 10_000,
            max_request_bytes: mvcc::MAX_ENTRY_BYTES,
            max_txn_ops: mvcc::MAX_TXN_OPS,
            snapshot_count: 100_000,
            heartbeat_ms: 100,
            election_ms: 1000,
            strict_reconfig_check: true,
            pre_vote: false,
            force_new_cluster: false,
            version: Version::V3_4,
        }
    }
}

/// Flags that change nothing here.
const PASSED_OVER: [&str; 3] = ["log-level", "logger", "enable-pprof"];

impl Flags {
    /// The defaults of a release: from 3.5 on members ask whether they would win before they stand.
    #[must_use]
    pub fn of(version: Version) -> Flags {
        Flags {
            version,
            pre_vote: version >= Version::V3_5,
            ..Flags::default()
        }
    }

    /// Reads `--name value` and `--name=value`.
    ///
    /// # Errors
    /// There is no such flag here, or its value is none.
    pub fn read<S: AsRef<str>>(words: &[S]) -> Result<Flags, String> {
        Flags::default().and(words)
    }

    /// The same on top of these.
    ///
    /// # Errors
    /// Those of [`Flags::read`].
    pub fn and<S: AsRef<str>>(self, words: &[S]) -> Result<Flags, String> {
        let mut flags = self;
        let mut words = words.iter().map(AsRef::as_ref).peekable();
        while let Some(word) = words.next() {
            let long = word.strip_prefix("--");
            let Some(long) = long else {
                return Err(format!("'{word}' is not a valid flag"));
            };
            let (name, value) = match long.split_once('=') {
                Some((name, value)) => (name, Some(value)),
                None => (long, words.next_if(|next| !next.starts_with("--"))),
            };
            flags.set(name, value)?;
        }
        Ok(flags)
    }

    fn set(&mut self, name: &str, value: Option<&str>) -> Result<(), String> {
        let text = value.unwrap_or("true");
        let invalid = || format!("invalid value {text:?} for flag -{name}");
        let number = || text.parse::<u64>().map_err(|_| invalid());
        let switch = || text.parse::<bool>().map_err(|_| invalid());
        match name {
            "quota-backend-bytes" => self.quota_bytes = number()?,
            "backend-batch-limit" => self.batch_limit = number()?.max(1) as usize,
            "max-request-bytes" => self.max_request_bytes = number()? as usize,
            "max-txn-ops" => self.max_txn_ops = number()? as usize,
            "snapshot-count" => self.snapshot_count = number()?,
            "heartbeat-interval" => self.heartbeat_ms = number()?.max(1),
            "election-timeout" => self.election_ms = number()?,
            "strict-reconfig-check" => self.strict_reconfig_check = switch()?,
            "pre-vote" => self.pre_vote = switch()?,
            "force-new-cluster" => self.force_new_cluster = switch()?,
            name if PASSED_OVER.contains(&name) => {}
            _ => return Err(format!("flag provided but not defined here: -{name}")),
        }
        Ok(())
    }

    /// How many ticks an election waits at least.
    pub(crate) fn election_ticks(&self) -> u64 {
        (self.election_ms / self.heartbeat_ms).max(2)
    }

    /// How long a request waits for its entry: five seconds, and two elections.
    pub(crate) fn request_timeout_us(&self) -> u64 {
        (5000 + 2 * self.election_ms) * 1000
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_are_read_in_both_forms_and_unknown_ones_are_named() {
        let flags = Flags::read(&["--snapshot-count", "50", "--pre-vote", "--max-txn-ops=130"]);
        let flags = flags.expect("all are known");
        assert_eq!(
            (flags.snapshot_count, flags.pre_vote, flags.max_txn_ops),
            (50, true, 130)
        );
        let wrong = [
            (
                vec!["--nosuch", "1"],
                "flag provided but not defined here: -nosuch",
            ),
            (
                vec!["--snapshot-count=x"],
                "invalid value \"x\" for flag -snapshot-count",
            ),
            (vec!["x"], "'x' is not a valid flag"),
        ];
        for (words, why) in wrong {
            assert_eq!(Flags::read(&words), Err(why.to_string()));
        }
    }
}
