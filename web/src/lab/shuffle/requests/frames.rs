//! What each frame of the film shows and says.

use balance::run::{self, trial_orders};
use balance::stats;
use charts::grouped;

use crate::lab::shuffle::exact::first_trial;
use crate::lab::shuffle::settings::Settings;
use crate::lab::shuffle::view::View;
use crate::strings::Lang;

/// The most servers that the picture can name.
pub(super) const SERVERS_MAX: usize = 12;

/// The frames in which the first request swaps. With more swaps than this, a frame has several.
const SWAP_FRAMES: usize = 7;

/// The number of requests that have been sent in each later frame.
const SENT: [u64; 6] = [1, 2, 3, 30, 100, 1_000];

/// Up to this many requests are followed one by one.
pub(super) const FOLLOWED: u64 = 3;

/// The index of the last frame. The first shows the list before any swap.
pub(super) const LAST: usize = SWAP_FRAMES + SENT.len();

/// A count is unfair if chance would miss the fair share by this many standard deviations.
const DEVIATIONS: f64 = 4.5;

/// How long a frame lasts, in milliseconds.
pub(super) fn duration(frame: usize) -> u32 {
    match frame {
        1..=SWAP_FRAMES => 380,
        _ => 750,
    }
}

/// One side in one frame.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Moment {
    /// The servers in the order of the latest request.
    pub list: Vec<usize>,
    /// The requests that each server has received.
    pub counts: Vec<u64>,
}

impl Moment {
    fn start(n: usize) -> Moment {
        Moment {
            list: (0..n).collect(),
            counts: vec![0; n],
        }
    }

    pub(super) fn sent(&self) -> u64 {
        self.counts.iter().sum()
    }

    /// The busiest server's share of the requests, once there are too many to follow.
    pub(super) fn largest_share(&self) -> Option<f64> {
        let (most, sent) = (*self.counts.iter().max()?, self.sent());
        (sent > FOLLOWED).then(|| most as f64 / sent as f64)
    }

    /// Whether chance cannot explain this server's count.
    pub(super) fn is_unfair(&self, server: usize) -> bool {
        let fair = 1.0 / self.counts.len() as f64;
        self.sent() > FOLLOWED
            && stats::z(self.counts[server], self.sent(), fair).abs() > DEVIATIONS
    }
}

/// The moments of one side, by frame. Empty for a program that has not run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Side(Vec<Moment>);

impl Side {
    /// The first trials of a built-in shuffle, which need no run.
    pub(super) fn of_built_in(settings: &Settings, side: usize) -> Option<Side> {
        let run = run::Settings {
            shuffle: settings
                .shuffle(side)
                .filter(|_| settings.n <= SERVERS_MAX)?,
            n: settings.n,
            generator: settings.generator,
            seed: settings.seed,
        };
        let mut moments = swapping(settings.n, &first_trial(settings, side)?);
        let mut now = Moment::start(settings.n);
        for (sent, order) in (1..=SENT[SENT.len() - 1]).zip(trial_orders(run).ok()?) {
            now.counts[usize::from(order[0])] += 1;
            if SENT.contains(&sent) {
                now.list = order.into_iter().map(usize::from).collect();
                moments.push(now.clone());
            }
        }
        Some(Side(moments))
    }

    /// A learner's program runs in a worker, which reports only its first trial and its counts.
    pub(super) fn of_program(n: usize, view: &View) -> Side {
        if view.trials() == 0 {
            return Side::default();
        }
        let swaps = view.swaps();
        let mut moments = swapping(n, swaps.as_deref().map_or(&[], Vec::as_slice));
        let mut now = moments[SWAP_FRAMES].clone();
        match swaps {
            Some(_) => now.counts[now.list[0]] = 1,
            // Its first list is unknown, so draw none.
            None => {
                now.list.clear();
                moments.clear();
            }
        }
        moments.resize(LAST, now.clone());
        now.counts = view.first(None).counts.to_vec();
        moments.push(now);
        Side(moments)
    }

    pub(super) fn at(&self, frame: usize) -> Option<&Moment> {
        self.0.get(frame)
    }
}

/// The list before the swaps, and after each frame's share of them.
fn swapping(n: usize, swaps: &[(usize, usize)]) -> Vec<Moment> {
    let after = |frame: usize| {
        let mut moment = Moment::start(n);
        for &(i, j) in &swaps[..(swaps.len() * frame).div_ceil(SWAP_FRAMES)] {
            moment.list.swap(i, j);
        }
        moment
    };
    (0..=SWAP_FRAMES).map(after).collect()
}

/// What just happened, in one sentence.
pub(super) fn caption(sides: &[Side; 2], frame: usize, lang: Lang) -> String {
    let fixed = match frame.checked_sub(SWAP_FRAMES + 1).map(|at| SENT[at]) {
        None => lang.say(
            "The client shuffles its list of servers.",
            "客户端把服务器列表随机打乱。",
        ),
        Some(1) => lang.say(
            "It sends its request to the server that came first.",
            "它把请求发给排在第一的服务器。",
        ),
        Some(..=FOLLOWED) => lang.say(
            "For the next request, it shuffles the original list again.",
            "发下一个请求时，它重新打乱原来的列表。",
        ),
        Some(_) => return loads(sides, frame, lang),
    };
    fixed.to_owned()
}

fn loads(sides: &[Side; 2], frame: usize, lang: Lang) -> String {
    let load = |(name, side): (&str, &Side)| {
        let moment = side.at(frame)?;
        let (share, sent) = (100.0 * moment.largest_share()?, grouped(moment.sent()));
        Some(lang.say(
            format!("{share:.1}% of {name}’s first {sent} requests"),
            format!(" {name} 前 {sent} 个请求的 {share:.1}%"),
        ))
    };
    let loads: Vec<String> = ["A", "B"].into_iter().zip(sides).filter_map(load).collect();
    let moment = sides.iter().find_map(|side| side.at(frame));
    let Some(moment) = moment.filter(|_| !loads.is_empty()) else {
        let words = lang.say(
            "Run the programs to see where their requests go.",
            "运行程序，看看请求发往哪里。",
        );
        return words.to_owned();
    };
    let fair = 100.0 / moment.counts.len() as f64;
    lang.say(
        format!(
            "The busiest server gets {}; a fair share is {fair:.1}%.",
            loads.join(", and ")
        ),
        format!(
            "最忙的服务器分到了{}，公平值是 {fair:.1}%。",
            loads.join("，以及")
        ),
    )
}

#[cfg(test)]
mod tests {
    use balance::run::Run;

    use super::*;
    use crate::lab::shuffle::settings::built_in;
    use crate::lab::shuffle::state::Pane;

    #[test]
    fn the_film_shows_the_first_trials_of_the_run() {
        for index in 0..balance::shuffle::NAMES.len() {
            let settings = Settings {
                programs: [built_in(index), built_in(2)],
                ..Settings::default()
            };
            let side = Side::of_built_in(&settings, 0).unwrap();
            let [swapped, sent] = [0, 1].map(|it| side.at(SWAP_FRAMES + it).unwrap());
            assert_eq!(swapped.list, sent.list, "shuffle {index}");
            assert_eq!(sent.counts[sent.list[0]], 1);
            let mut run = Run::new(run::Settings {
                shuffle: settings.shuffle(0).unwrap(),
                n: settings.n,
                generator: settings.generator,
                seed: settings.seed,
            })
            .unwrap();
            run.advance(1_000);
            let counted = run.counts().positions.column(0);
            assert_eq!(side.at(LAST).unwrap().counts, counted, "shuffle {index}");
        }
    }

    #[test]
    fn only_the_biased_side_has_an_unfair_server() {
        let unfair = |side| {
            let side = Side::of_built_in(&Settings::default(), side).unwrap();
            Vec::from_iter((0..7).filter(|&server| side.at(LAST).unwrap().is_unfair(server)))
        };
        assert_eq!((unfair(0), unfair(1)), (vec![0], vec![]));
    }

    #[test]
    fn a_program_that_has_not_run_shows_no_request() {
        let side = Side::of_program(7, &View::new(7, &Pane::default(), None, None));
        assert_eq!(side.at(0), None);
        assert!(caption(&[side.clone(), side], LAST, Lang::En).starts_with("Run the programs"));
    }
}
