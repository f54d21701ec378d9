//! Events that must wait: for a download, a save or the learner's consent.

use std::cell::Cell;

use super::*;

thread_local! {
    static IS_LOADED: Cell<bool> = const { Cell::new(false) };
}

/// A page that has not downloaded its optional parts.
fn starting() -> Model {
    let mut page = page();
    let host = Host {
        is_loaded: |_| IS_LOADED.get(),
        ..Host::NATIVE
    };
    page.setup = Rc::new(Setup {
        staging: Staging::default(),
        host,
        ..*page.setup
    });
    Model::new(page, None)
}

fn sent(effects: Vec<Effect>) -> Vec<PageEvent> {
    let events = effects.into_iter().filter_map(|effect| match effect {
        Effect::Send(event) => Some(event),
        _ => None,
    });
    events.collect()
}

#[test]
fn events_wait_in_order_behind_a_download_but_typing_does_not() {
    for succeeds in [true, false] {
        IS_LOADED.set(false);
        let mut page = starting();
        let attempt = PageEvent::from(ChallengeEvent::Try("g".into()));
        assert!(
            page.update(attempt.clone())
                .contains(&Effect::Download(INTERACTION))
        );
        for event in [Move::Next.into(), ClockEvent::Pass(1.0).into()] {
            assert_eq!(page.update(event), []);
        }
        page.update(CellEvent::Edit(0, "typed".into()).into());
        assert_eq!(page.own().page_state.work.cells[0].text, "typed");
        assert!(page.is_downloading() && page.own().player.position() == 2);

        IS_LOADED.set(succeeds);
        let expected = succeeds
            .then_some(attempt)
            .into_iter()
            .chain([Move::Next.into()]);
        assert_eq!(
            sent(page.update(PageEvent::Downloaded)),
            Vec::from_iter(expected)
        );
        assert!(!page.is_downloading());
    }
}

#[test]
fn text_is_saved_before_it_is_replaced_and_a_failed_save_asks() {
    let mut page = Model::new(after([CellEvent::Edit(0, "mine".into()).into()]), None);
    let effects = page.update(RunEvent::StartOver.into());
    let [Effect::Save, Effect::Send(saved)] = &effects[..] else {
        panic!("{effects:?}");
    };
    let effects = page.update(saved.clone());
    let [Effect::Confirm(_, agreed)] = &effects[..] else {
        panic!("{effects:?}");
    };
    assert_eq!(page.own().page_state.work.cells[0].text, "mine");
    page.update(agreed.clone());
    assert!(page.own().page_state.work.cells[0].is_original());
}

#[test]
fn a_cell_that_is_removed_twice_during_a_download_is_removed_once() {
    IS_LOADED.set(false);
    let mut page = starting();
    page.update(CellEvent::Add(2).into());
    page.update(ChallengeEvent::Try("g".into()).into());
    page.update(CellEvent::Remove(3).into());
    page.update(CellEvent::Remove(3).into());
    assert_eq!(
        sent(page.update(PageEvent::Downloaded)),
        [CellEvent::Remove(3).into()]
    );
}
