//! Runs whose initial world differs from the page's: those made with an earlier release's etcd version.

use lesson::{Link, SavedWork};
use mvcc_world::etcd::EtcdWorld;

use super::*;

const LESSON: &str = "\
---
id: small
world: etcd
minutes: 4
needs: []
sources: []
summary: A small one.
---
# Small

A lesson for tests.

```etcdctl #a
version
```

```etcdctl #b
put k 1
endpoint status
```
";

fn page() -> Session {
    let lesson = Lesson::parse(LESSON, "small/en.md").expect("the fixture is a lesson");
    session_of::<EtcdWorld>(lesson)
}

/// The output of the first cell: the version.
fn version(state: &Session) -> String {
    let printed = state.printed(0);
    let text = printed.first().expect("the cell has run").text();
    text.lines().next().unwrap_or_default().to_string()
}

const OLD: &str = "etcdctl version: 3.4.23";
const NEW: &str = "etcdctl version: 3.5.1";

fn link(state: &mut Session, hash: &str) {
    let link = Link::decode(hash, &["etcd"]).expect("a link");
    state.send(OpenEvent::OpenLink(Rc::new(link)));
}

#[test]
fn a_link_of_an_earlier_release_shows_what_it_showed() {
    for (hash, branches, position) in [
        // The lesson's own run, one that extends it, and one that forks from it.
        ("#v1.etcd.1.version;put+k+1;endpoint+status.3", 1, 3),
        ("#v1.etcd.1.version;put+k+1;endpoint+status;get+k.4", 1, 4),
        ("#v1.etcd.1.version;put+k+2;endpoint+status.2", 2, 2),
    ] {
        let mut state = page();
        assert_eq!(version(&state), NEW);
        link(&mut state, hash);
        assert_eq!(state.page_state.notices.notice, Some(Notice::Opened));
        assert_eq!(state.player.branches().count(), branches, "{hash}");
        assert_eq!(state.player.position(), position, "{hash}");
        assert!(
            state.page_state.notices.changed.is_empty() && state.page_state.work.before.is_none()
        );
        assert_eq!(version(&state), OLD);
        // It survives saving and reopening, from storage and from a file.
        let file = state.markdown();
        let read = SavedWork::parse(&file, "a.md").expect("an export");
        for saved_work in [state.saved_work(), read] {
            let mut again = page();
            again.send(OpenEvent::Open(Rc::new(saved_work)));
            assert_eq!(version(&again), OLD, "{hash}");
            assert_eq!(again.player.position(), position, "{hash}");
        }
        // Opening it again adds no branch.
        link(&mut state, hash);
        assert_eq!(state.player.branches().count(), branches, "{hash}");
    }
}

#[test]
fn work_gives_way_to_a_link_of_another_release_and_can_be_brought_back() {
    let mut state = page();
    state.send(CellEvent::Edit(1, "put k 7".into()));
    state.send(CellEvent::Run(1));
    let work = state.saved_work();
    link(&mut state, "#v1.etcd.1.version;put+k+2.2");
    assert_eq!(version(&state), OLD);
    state.send(OpenEvent::BringBack);
    assert_eq!(version(&state), NEW);
    assert!(state.saved_work().is_same_work(&work));
}

#[test]
fn saved_work_says_which_etcd_it_was_done_with_and_old_work_has_3_4() {
    let mut state = page();
    state.send(CellEvent::Edit(1, "put k 7\nendpoint status".into()));
    state.send(CellEvent::Run(1));
    let mut work = state.saved_work();
    let reopened = |work: &SavedWork| {
        let mut page = page();
        page.send(OpenEvent::Open(Rc::new(work.clone())));
        assert_eq!(page.saved_work().position, work.position);
        version(&page)
    };
    assert_eq!(work.branches[0].steps[0].script, "version # etcd 3.5\n");
    assert_eq!(reopened(&work), NEW);
    // The format stored before the version was recorded.
    work.branches[0].steps[0].script = "version\n".into();
    assert_eq!(reopened(&work), OLD);
}
