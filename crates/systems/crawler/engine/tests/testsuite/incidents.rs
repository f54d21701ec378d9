//! Every incident is fair, and stays the one that its address names.

use std::fmt::Write;
use std::path::Path;

use crawler::{END, Incident, LEVELS, PER_LEVEL, PLAIN_INCIDENTS, Part, SECOND, START, Symptom};

#[test]
fn each_symptom_appears_within_the_minute_and_repairing_the_culprit_removes_it() {
    assert_eq!(END - START, 60 * SECOND);
    let (mut record, mut bugs) = (String::new(), Vec::new());
    let later = (0..LEVELS)
        .flat_map(|level| (1..=18).map(move |it| PLAIN_INCIDENTS + level * PER_LEVEL + it));
    for number in (1..=PLAIN_INCIDENTS).chain(later) {
        let incident = Incident::new(number);
        let (culprit, symptom) = (incident.culprit, &incident.symptom);
        let [start, end, repaired] = [
            incident.start(Some(culprit)),
            incident.end(None),
            incident.end(Some(culprit)),
        ];
        assert_eq!(
            [&start, &end, &repaired].map(|it| symptom.shows(it)),
            [false, true, false],
            "incident {number}"
        );
        assert_eq!(
            Part::ALL.map(|it| end.bugs().has(it)),
            Part::ALL.map(|it| it == culprit)
        );
        // Following the page must lead to the culprit, and to no other part.
        if let Symptom::Missing(page, _) = symptom {
            assert_eq!(
                Incident::suspect(&end, *page),
                Some(culprit),
                "incident {number}"
            );
        } else {
            assert!(
                incident.is_plain
                    && end.copies[symptom.page()]
                        .as_ref()
                        .unwrap()
                        .damage
                        .is_none()
            );
        }
        bugs.push((culprit, incident.has_second_bug()));
        let script = raft::fingerprint(&format!("{:?}", incident.script));
        writeln!(record, "{number} {culprit:?} {symptom:?} {script:016x}").unwrap();
    }
    assert_eq!(
        Part::ALL.map(|it| bugs.contains(&(it, true))),
        Part::ALL.map(|it| it != Part::Raft)
    );
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    test_kit::golden::assert_matches(&folder.join("tests/incidents.txt"), &record);
}
