//! The shortcuts for ticks in which nothing happens hide no violation, and change no result.

use raft::Rules;
use sim::{Action, Cluster, Invariant, SimEvent, random};
use test_kit::seeds;

use crate::rules::scene::Scene;

/// Three nodes, led by 1, after these actions.
fn after(lines: &[&str]) -> Scene {
    let mut scene = Scene::led_by_1(3, 3, Rules::ALL, |_| {});
    scene.act(lines);
    scene
}

/// What the observer of one run finds when it is shown node 1 of another, as if a bug had changed that node.
fn verdict(seen: &Scene, shown: &Scene, happenings: &[SimEvent]) -> Option<Invariant> {
    assert_eq!(seen.cluster.violation(), None);
    let mut observer = seen.cluster.observer().clone();
    observer.see(shown.cluster.members(), Some(1), happenings);
    observer.violation().map(|violation| violation.invariant)
}

#[test]
fn a_log_is_checked_again_at_any_sign_of_a_change() {
    let seen = after(&["propose 1 x", "work 1"]);
    assert_eq!(verdict(&seen, &seen, &[]), None);
    let rule_off = "rule one-vote-per-term off";
    let persisted = [SimEvent::Persisted(1, 3)];
    let signs: [(&str, &[&str], &[SimEvent]); 4] = [
        ("a longer log", &["propose 1 z", "work 1"], &[]),
        ("a Ready", &[], &[]),
        ("an event", &["work 1"], &persisted),
        ("a rule that is off", &["work 1", rule_off], &[]),
    ];
    for (sign, lines, happenings) in signs {
        let mut shown = after(&["propose 1 y"]);
        shown.act(lines);
        let found = verdict(&seen, &shown, happenings);
        assert_eq!(found, Some(Invariant::LogMatching), "{sign}");
    }
}

#[test]
fn a_commit_index_cannot_go_back_in_silence() {
    let [mut seen, mut shown] = [(); 2].map(|()| after(&["propose 1 x"]));
    seen.among(&[1, 2, 3]);
    shown.among(&[1]);
    assert_eq!(verdict(&seen, &shown, &[]), Some(Invariant::Commit));
}

#[test]
fn an_unchanged_log_is_checked_for_two_changes_once_all_rules_are_back() {
    let mut scene = Scene::led_by_1(5, 3, Rules::ALL, |config| {
        config.heartbeat_timeout_ticks = 4
    });
    scene.act(&["tick 4", "tick 5"]);
    assert_eq!(scene.cluster.pass_quiet_ticks(1), 1);
    scene.act(&[
        "rule one-change-at-a-time off",
        "change 1 auto l4",
        "change 1 auto l5",
    ]);
    scene.among(&[1]);
    scene.act(&["rule one-change-at-a-time on"]);
    assert_eq!(scene.cluster.violation(), None);
    assert_eq!(scene.cluster.pass_quiet_ticks(1), 0);
    scene.tick(1, 1);
    let found = scene.cluster.violation().map(|it| it.invariant);
    assert_eq!(found, Some(Invariant::Configuration));
}

#[test]
fn passing_quiet_ticks_equals_ticking_one_by_one() {
    let mut passed = 0;
    for seed in seeds(20) {
        let run = random::run(seed, Rules::ALL, 500);
        let mut cluster = Cluster::new(&run.settings);
        for action in &run.script {
            cluster.apply(action).unwrap();
            let mut fast = cluster.clone();
            let ticks = fast.pass_quiet_ticks(50);
            if ticks == 0 {
                continue;
            }
            let mut plain = cluster.clone();
            for id in (1..=run.settings.nodes).filter(|&id| cluster.node(id).is_some()) {
                for _ in 0..ticks {
                    assert_eq!(plain.apply(&Action::Tick(id)), Ok(vec![]), "seed {seed}");
                }
                for work in [Action::Work(id), Action::Write(id), Action::Apply(id)] {
                    assert!(plain.apply(&work).is_err(), "seed {seed}: {work}");
                }
            }
            assert!(fast == plain, "seed {seed}");
            passed += ticks;
        }
    }
    assert!(passed > 20, "only {passed} ticks were quiet");
}
