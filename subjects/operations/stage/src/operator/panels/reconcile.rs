//! Each lap of the loop compares the members with the spec and takes one step. The voters that are up must reach the quorum
//! line after every step.

use lesson::{Lang, Localized, plural};
use operations_world::operator::{
    Action, Command, Decision, Diff, Event, Member, OperatorWorld, Pass, Pod, Status,
};
use stage_kit::shapes::{
    Point, bar, cross, disc, group, headline, keyed, path, pill, rect, text, text_width, through,
    tip, token,
};
use stage_kit::{Picture, selectable_over};
use yew::Html;

use crate::operator::{label, name};

type Frame<'a> = stage_kit::Frame<'a, OperatorWorld>;

/// The fewest and the most places in the row of members.
const PLACES: (usize, usize) = (5, 8);

pub(in crate::operator) fn draw(frame: &Frame) -> Picture {
    let row = Row::of(frame);
    let mut shapes = row.draw();
    shapes.extend(operator(frame, &row));
    shapes.extend(result(frame, &row.status));
    let has_acted = pass(frame).is_some_and(|it| it.decision.action.is_some());
    Picture::new(caption(frame, &row.status), shapes).slow(has_acted)
}

/// The pass that has just happened. After any other command, the last one is out of date.
fn pass<'a>(frame: &Frame<'a>) -> Option<&'a Pass> {
    let has_run = matches!(frame.command(), Some(Command::Run(_)));
    frame
        .world
        .last_pass()
        .filter(|_| has_run && frame.refusal().is_none())
}

fn caption(frame: &Frame, status: &Status) -> String {
    let lang = frame.lang;
    if frame.refusal().is_some() {
        return lang
            .say(
                "The command was refused, so nothing changed.",
                "命令被拒绝，没有任何变化。",
            )
            .into();
    }
    let words = match (pass(frame), frame.last.first()) {
        (Some(pass), _) => decided(pass, lang),
        (
            _,
            Some(
                event @ (Event::Applied(_)
                | Event::Killed(_)
                | Event::Operator(_)
                | Event::Image { .. }
                | Event::Changed(..)
                | Event::Built(_)),
            ),
        ) => event.told(lang),
        _ => status.summary(lang),
    };
    let words = words.replacen("the ", "The ", usize::from(words.starts_with("the ")));
    words.replacen("new ", "New ", usize::from(words.starts_with("new "))) + lang.say(".", "。")
}

/// What a pass found, and what the operator did about it.
fn decided(pass: &Pass, lang: Lang) -> String {
    let Decision { diff, action } = pass.decision;
    let (found, step) = (
        pass.decision.diff_text(lang),
        pass.decision.action_text(lang),
    );
    let lead = match diff {
        Diff::TooFew | Diff::TooMany => "There are ",
        Diff::NoLeader | Diff::NoQuorum => "There is ",
        Diff::Converged => "The ",
        _ => "",
    };
    let (en, zh) = match (action, diff) {
        (Some(_), _) => (format!("decides to {step}"), format!("决定{step}")),
        (None, Diff::NoQuorum) => ("cannot change the membership".into(), "无法变更成员".into()),
        (None, Diff::Converged) => ("has nothing to do".into(), step),
        (None, _) => ("waits".into(), step),
    };
    lang.say(
        format!("{lead}{found}, so the operator {en}"),
        format!("{found}，Operator {zh}"),
    )
}

fn result(frame: &Frame, status: &Status) -> [Html; 2] {
    let (lang, (margin, y)) = (frame.lang, frame.pick((14.0, 532.0), (5.0, 313.0)));
    let (class, verdict) = match (status.has_quorum(), frame.world.failing()) {
        (false, _) => (
            "bad",
            lang.say("no quorum: writes fail", "失去多数派，写入失败"),
        ),
        (true, 1..) => ("bad", lang.say("writes fail", "写入失败")),
        (true, 0) => ("good", lang.say("has quorum", "多数派在线")),
    };
    let share = format!("{}/{}", status.voters_up(), status.voters().count());
    [
        headline(
            "start",
            (margin, y),
            share,
            lang.say("voters up", "投票成员在线"),
        ),
        text(
            &format!("end head coloured {class}"),
            (frame.size().0 - margin, y),
            verdict,
        ),
    ]
}

/// The spec, and the loop that runs from the members through the operator and back.
fn operator(frame: &Frame, row: &Row) -> Vec<Html> {
    let (world, lang, middle) = (frame.world, frame.lang, frame.size().0 / 2.0);
    let (y, pitch, size) = frame.pick((158.0, 232.0, (196.0, 92.0)), (92.0, 130.0, (114.0, 60.0)));
    let steps = [-pitch, 0.0, pitch].map(|x| (middle + x, y));
    let (spec, spec_size) = frame.pick(
        ((middle, 34.0), (220.0, 52.0)),
        ((middle, 18.0), (150.0, 32.0)),
    );
    let (upper, lower) = (y - size.1 / 2.0, y + size.1 / 2.0);
    let (class, title) = match world.is_operator_up() {
        true => ("ink", "Operator"),
        false => ("bad", lang.say("Operator down", "Operator 已宕机")),
    };
    let link = |from: Point, to: Point| {
        group(
            "plain",
            vec![path("line", through(&[from, to])), tip(from, to, 9.0)],
        )
    };
    let mut shapes = vec![
        pill("ink hollow dashed", spec, spec_size, 8.0),
        headline(
            "",
            spec,
            world.spec().size.to_string(),
            lang.say("members in spec", "个成员（期望）"),
        ),
        text(
            &format!("start head coloured {class}"),
            (steps[0].0 - size.0 / 2.0, upper - frame.pick(16.0, 11.0)),
            title,
        ),
        link((middle, spec.1 + spec_size.1 / 2.0), (middle, upper)),
        link((steps[0].0, row.top), (steps[0].0, lower)),
        link((steps[2].0, lower), (steps[2].0, row.top)),
    ];
    shapes.extend(
        steps
            .windows(2)
            .map(|it| link((it[0].0 + size.0 / 2.0, y), (it[1].0 - size.0 / 2.0, y))),
    );
    let pass = pass(frame);
    let titles = lang.say(["Observe", "Diff", "Act"], ["观察", "比较", "执行"]);
    let findings = pass.map(|pass| findings(pass, lang)).unwrap_or_default();
    for (step, (at, finding)) in steps.into_iter().zip(findings).enumerate() {
        let edge = if world.is_operator_up() {
            "plain hollow"
        } else {
            "bad hollow dashed"
        };
        shapes.extend([
            pill(edge, at, size, 12.0),
            text("head", (at.0, upper + size.1 * 0.22), titles[step]),
        ]);
        let line = |(index, line)| text("", (0.0, frame.pick(19.0, 15.0) * index as f64), line);
        let lines = wrapped(&finding, size.0 - 4.0)
            .into_iter()
            .enumerate()
            .map(line)
            .collect();
        // Each finding appears as the lap reaches it.
        let start = 0.2 + 0.1 * step as f64;
        let key = format!("step-{step}-{}", pass.map_or(0, |it| it.at));
        shapes.push(
            keyed(key, (at.0, y + 3.0))
                .span((start, start + 0.1))
                .draw(lines),
        );
    }
    if world.is_operator_up() {
        let words = lang.say("one step per pass", "每轮最多一步");
        shapes.push(text(
            "end head",
            (steps[2].0 + size.0 / 2.0, upper - frame.pick(16.0, 11.0)),
            words,
        ));
    }
    if let Some(pass) = pass.filter(|_| frame.before().is_some()) {
        let lane = upper + size.1 * 0.22;
        let mut route = vec![(steps[0].0, lane), (steps[2].0, lane)];
        let end = match pass.decision.action {
            Some(action) => {
                route.push((steps[2].0, row.top));
                row.target(action)
            }
            None => route[1],
        };
        let lap = keyed(format!("pass-{}", pass.at), end)
            .class("c2")
            .from((steps[0].0, row.top))
            .via(&route);
        shapes.push(
            lap.span((0.0, 0.8))
                .transient()
                .draw(token(true, frame.pick(13.0, 9.0), "")),
        );
    }
    shapes
}

/// What a pass observed, found and did.
fn findings(pass: &Pass, lang: Lang) -> [String; 3] {
    let voters = pass.status.voters().count();
    let observed = match pass.status.members.len() - voters {
        0 => lang.say(plural(voters, "voter"), format!("{voters} 个投票成员")),
        learners => lang.say(
            format!(
                "{}, {}",
                plural(voters, "voter"),
                plural(learners, "learner")
            ),
            format!("{voters} 个投票成员 {learners} 个学习者"),
        ),
    };
    let action = match pass.decision.diff {
        Diff::NoQuorum => lang.say("stuck", "无法操作").into(),
        _ => pass.decision.action_text(lang),
    };
    [observed, pass.decision.diff_text(lang), action]
}

/// Breaks a phrase at the space nearest its middle, if it is too wide.
fn wrapped(words: &str, width: f64) -> Vec<&str> {
    let spaces = words.match_indices(' ').map(|it| it.0);
    match spaces.min_by_key(|at| at.abs_diff(words.len() / 2)) {
        Some(at) if text_width(words, 12.0) > width => vec![&words[..at], &words[at + 1..]],
        _ if words.is_empty() => Vec::new(),
        _ => vec![words],
    }
}

/// The cluster: running voters first, so that they fill the places up to the quorum line, then other voters, learners and
/// leftover pods.
struct Row<'a> {
    frame: &'a Frame<'a>,
    status: Status,
    order: Vec<u64>,
    /// The upper edge of the cluster's box.
    top: f64,
    pitch: f64,
}

impl<'a> Row<'a> {
    fn of(frame: &'a Frame<'a>) -> Self {
        let status = frame.world.status();
        let mut members = status.members.clone();
        members.sort_by_key(|it| (it.is_learner, !it.is_up()));
        let order: Vec<u64> = members
            .iter()
            .map(|it| it.id)
            .chain(status.orphans.iter().copied())
            .collect();
        let places = order
            .len()
            .max(frame.world.spec().size)
            .clamp(PLACES.0, PLACES.1);
        let pitch = (frame.size().0 - frame.pick(48.0, 12.0)) / places as f64;
        Row {
            frame,
            status,
            order,
            top: frame.pick(262.0, 148.0),
            pitch,
        }
    }

    fn draw(&self) -> Vec<Html> {
        let (frame, margin) = (self.frame, self.frame.pick(12.0, 2.0));
        let size = (
            frame.size().0 - 2.0 * margin,
            frame.pick(500.0, 297.0) - self.top,
        );
        let mut shapes = vec![rect("plain hollow thin", (margin, self.top), size, 12.0)];
        let outline = self.side() + frame.pick(14.0, 8.0);
        for index in 0..frame.world.spec().size {
            let place = pill("ink line dashed", (0.0, 0.0), (outline, outline), 12.0);
            shapes.push(keyed(format!("desired-{index}"), self.place(index)).draw(vec![place]));
        }
        shapes.extend(self.quorum());
        let shown = if self.order.len() > PLACES.1 {
            PLACES.1 - 1
        } else {
            PLACES.1
        };
        shapes.extend(
            self.order
                .iter()
                .take(shown)
                .enumerate()
                .map(|(index, id)| self.node(index, *id)),
        );
        if self.order.len() > shown {
            shapes.push(text(
                "head",
                self.place(shown),
                format!("+{}", self.order.len() - shown),
            ));
        }
        shapes
    }

    /// A bar under the voters, filled for those that are up, and the line that it must reach.
    fn quorum(&self) -> Vec<Html> {
        let (frame, status) = (self.frame, &self.status);
        let (y, height) = frame.pick((436.0, 20.0), (256.0, 12.0));
        let left = self.place(0).0 - self.pitch / 2.0;
        let length = |count: usize| self.pitch * count.min(PLACES.1) as f64;
        let class = if status.has_quorum() { "good" } else { "bad" };
        let words = frame.lang.say(
            format!("quorum {}", status.quorum()),
            format!("多数派 {}", status.quorum()),
        );
        let line = vec![
            path(
                "ink line thick",
                through(&[(0.0, -height * 0.4), (0.0, height * 1.4)]),
            ),
            text("head", (0.0, height * 1.4 + frame.pick(14.0, 11.0)), words),
        ];
        let x = (left + length(status.quorum())).min(frame.size().0 - 50.0);
        vec![
            bar(
                "voters",
                "sunk",
                (left, y),
                (length(status.voters().count()), height),
            ),
            group(
                class,
                vec![bar(
                    "voters-up",
                    "solid",
                    (left, y),
                    (length(status.voters_up()), height),
                )],
            ),
            keyed("quorum", (x, y)).span((0.6, 1.0)).draw(line),
        ]
    }

    fn node(&self, index: usize, id: u64) -> Html {
        let (frame, lang, side) = (self.frame, self.frame.lang, self.side());
        let member = self.status.member(id);
        let (shape, ink) = match member {
            Some(it) if it.is_up() && !it.is_learner => ("c1 solid", "c1 on head"),
            Some(it) if it.is_up() => ("c1 hollow thick", "head"),
            Some(Member {
                pod: Some(Pod::Failed),
                ..
            }) => ("bad hollow", "head"),
            Some(Member { pod: Some(_), .. }) => ("waits hollow thick", "head"),
            _ => ("sunk", "quiet head"),
        };
        let mut body = vec![
            pill(shape, (0.0, 0.0), (side, side), 8.0),
            text(ink, (0.0, 0.0), name(id)),
        ];
        if member.is_some_and(|it| it.pod == Some(Pod::Failed)) {
            let corner = (side / 2.0 - 2.0, 2.0 - side / 2.0);
            body.extend([disc("paper", corner, 10.0), cross(corner, 6.0)]);
        }
        let (role, state) = match member {
            Some(it) if it.is_up() => (it.role(&self.status, lang), ""),
            Some(
                it @ Member {
                    pod: Some(Pod::Pending(_)),
                    ..
                },
            ) if frame.world.is_image_bad() => (
                it.role(&self.status, lang),
                lang.say("bad image", "镜像失效"),
            ),
            Some(it) => (it.role(&self.status, lang), it.state(lang)),
            None => (lang.say("removed", "已移除"), ""),
        };
        let (y, line) = (side / 2.0 + frame.pick(22.0, 14.0), frame.pick(18.0, 14.0));
        for (class, y, word) in [("quiet", y, role), ("b", y + line, state)] {
            if !word.is_empty() && text_width(word, 11.0) < self.pitch {
                body.push(text(class, (0.0, y), word));
            }
        }
        let drawing = keyed(name(id), self.place(index))
            .span((0.65, 1.0))
            .draw(body);
        let area = pill("hit-area", self.place(index), (side, side), 8.0);
        match member {
            Some(it) => selectable_over(
                frame,
                name(id),
                label(it, &self.status, lang),
                area,
                drawing,
            ),
            None => drawing,
        }
    }

    /// Where an action takes effect.
    fn target(&self, action: Action) -> Point {
        let id = match action {
            Action::Promote(id)
            | Action::Remove(id)
            | Action::CreatePod(id)
            | Action::DeletePod(id) => Some(id),
            Action::AddLearner | Action::AddVoter => self.order.iter().copied().max(),
        };
        let index = self.order.iter().position(|it| Some(*it) == id);
        self.place(
            index
                .unwrap_or(self.order.len())
                .min(PLACES.0.max(self.order.len()).min(PLACES.1) - 1),
        )
    }

    fn place(&self, index: usize) -> Point {
        let (left, y) = self.frame.pick((24.0, 326.0), (6.0, 186.0));
        (left + self.pitch * (index as f64 + 0.5), y)
    }

    fn side(&self) -> f64 {
        (self.pitch - self.frame.pick(22.0, 13.0)).min(self.frame.pick(80.0, 48.0))
    }
}
