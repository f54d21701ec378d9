//! The crawler world: a search engine that runs on the six core algorithms, what you are looking
//! at in it, and the incident that you are on call for.

use std::rc::Rc;

use crawler::{
    Crawler, END, Event as Happening, Incident, Page, Part, SECOND, SITES, START, Symptom, Tick,
};
use lesson::{Film, JudgedRun, Measurement, Refusal, Verb, World};

mod command;
mod event;
mod metrics;
mod reference;
mod refusals;
mod trace;
pub mod words;

pub use command::Command;
pub use event::Event;
pub use trace::{evidence, trace};

/// A run ends here, because the Raft simulation keeps its whole history.
const TIME_MAX: Tick = 600 * SECOND;
/// How long an event stays the latest news.
const NEWS_TIME: Tick = 5 * SECOND;

/// The search engine, and your view of it.
#[derive(Clone, Debug, PartialEq)]
pub struct CrawlerWorld {
    seed: u64,
    crawler: Crawler,
    query: Vec<String>,
    /// The page that you have last edited or followed, or that an incident is about.
    spotlight: Option<Page>,
    is_following: bool,
    opened: Option<Part>,
    call: Option<Call>,
    news: Option<(Tick, Event)>,
    /// The words that you have put on pages.
    own_words: Vec<(Page, String)>,
}

/// An incident, and what you have tried.
#[derive(Clone, Debug, PartialEq)]
struct Call {
    incident: Rc<Incident>,
    repaired: Option<Part>,
    has_symptom: bool,
    /// Whether you have begun to investigate.
    has_looked: bool,
    wrong_repairs: Vec<Part>,
}

impl CrawlerWorld {
    /// The system.
    #[must_use]
    pub fn crawler(&self) -> &Crawler {
        &self.crawler
    }

    /// The words in the search box.
    #[must_use]
    pub fn query(&self) -> Vec<&str> {
        self.query.iter().map(String::as_str).collect()
    }

    /// The page that the picture highlights.
    #[must_use]
    pub fn spotlight(&self) -> Option<Page> {
        self.spotlight
    }

    /// The page that you follow.
    #[must_use]
    pub fn followed(&self) -> Option<Page> {
        self.spotlight.filter(|_| self.is_following)
    }

    /// The part that you have opened.
    #[must_use]
    pub fn opened(&self) -> Option<Part> {
        self.opened
    }

    /// The incident that you are on call for. Do not show its culprit.
    #[must_use]
    pub fn incident(&self) -> Option<&Incident> {
        self.call.as_ref().map(|call| &*call.incident)
    }

    /// Whether an incident has only been reported so far. The picture then shows nothing that would give its part away.
    #[must_use]
    pub fn is_only_reported(&self) -> bool {
        self.call.as_ref().is_some_and(|call| !call.has_looked)
    }

    /// Whether repairing a part has removed the incident's symptom, if you have tried that.
    #[must_use]
    pub fn has_helped(&self, part: Part) -> Option<bool> {
        let call = self.call.as_ref()?;
        let is_cure = call.repaired == Some(part) && !call.has_symptom;
        (is_cure || call.wrong_repairs.contains(&part)).then_some(is_cure)
    }

    /// The latest event worth a caption, unless it is old.
    #[must_use]
    pub fn news(&self) -> Option<&Event> {
        let (at, event) = self.news.as_ref()?;
        (self.crawler.now < at + NEWS_TIME).then_some(event)
    }

    /// The three numbers that compare the system with the sites.
    #[must_use]
    pub fn numbers(&self) -> Event {
        Event::Numbers(event::Numbers::of(&self.crawler))
    }

    /// Whether no more time can pass.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.crawler.now >= self.end()
    }
}

impl CrawlerWorld {
    fn end(&self) -> Tick {
        if self.call.is_some() { END } else { TIME_MAX }
    }

    fn play(&mut self, command: &Command, film: &mut Film<Self>) -> Result<Vec<Event>, Refusal> {
        refusals::check(self, command)?;
        let mut events = Vec::new();
        if let Some(call) = self.call.as_mut().filter(|_| !Self::is_read_only(command)) {
            call.has_looked = true;
        }
        match *command {
            Command::Help(help) => return Ok(vec![Event::Report(help.answer())]),
            Command::Status => return Ok(vec![Event::Report(words::status(self))]),
            Command::Run { ticks, .. } => {
                let until = (self.crawler.now + ticks).min(self.end());
                self.run_until(until, &mut events, film);
                events.push(self.numbers());
            }
            Command::Reset => {
                *self = Self::new(self.seed);
                events.push(self.numbers());
            }
            Command::Edit(page, ref word) => {
                self.look_at(page, self.followed() == Some(page));
                self.query = vec![word.clone()];
                self.own_words.retain(|(other, _)| *other != page);
                self.own_words.push((page, word.clone()));
                self.change(&mut events, |crawler, out| crawler.edit(page, word, out));
            }
            Command::Fault(fault) => {
                self.change(&mut events, |crawler, out| crawler.cause(fault, out));
            }
            Command::Bug(part, is_on) => {
                self.crawler.switch(part, is_on);
                self.announce(Event::Switched(part, is_on), &mut events);
            }
            Command::Owners(are_busy) => {
                self.crawler.has_busy_owners = are_busy;
                self.announce(Event::Owners(are_busy), &mut events);
            }
            Command::Search(ref terms) => {
                self.query.clone_from(terms);
                let search = self.crawler.search(&self.query());
                self.announce(Event::Searched(search), &mut events);
            }
            Command::Follow(page) => {
                self.look_at(page, true);
                self.opened = None;
                let lists = self.crawler.search_for(page).lists;
                self.query = lists.into_iter().map(|(term, _)| term).collect();
                events.push(Event::Report(words::followed(self, page)));
            }
            Command::Open(part) => {
                (self.opened, self.news) = (Some(part), None);
                events.push(Event::Report(words::opened(part)));
            }
            Command::Close => {
                self.is_following &= self.opened.take().is_some();
                self.news = None;
            }
            Command::Incident(number) => self.go_on_call(number, &mut events),
            Command::At(second) => {
                self.replay(second * SECOND, &mut Vec::new(), &mut Film::off());
                self.news.take_if(|(at, _)| *at + SECOND <= second * SECOND);
                events.push(self.numbers());
            }
            Command::Repair(part) => self.repair(part, &mut events, film),
        }
        Ok(events)
    }

    fn look_at(&mut self, page: Page, is_following: bool) {
        (self.spotlight, self.is_following, self.news) = (Some(page), is_following, None);
    }

    fn announce(&mut self, event: Event, events: &mut Vec<Event>) {
        self.news = Some((self.crawler.now, event.clone()));
        events.push(event);
    }

    /// Changes the system, and reports those of its events that you should hear of.
    fn change(
        &mut self,
        events: &mut Vec<Event>,
        change: impl FnOnce(&mut Crawler, &mut Vec<Happening>),
    ) {
        let mut happenings = Vec::new();
        change(&mut self.crawler, &mut happenings);
        for happening in happenings {
            let is_reported = match happening {
                Happening::Edited(page, _) => self.spotlight == Some(page) || self.call.is_some(),
                Happening::Found(page, _) | Happening::Stored(page, _) => {
                    self.spotlight == Some(page)
                }
                Happening::Fault(_) | Happening::Elected(..) => true,
                // On call, finding the damage is your job.
                Happening::Damaged(..) => self.call.is_none(),
                Happening::Visited(..) => false,
            };
            if is_reported {
                self.announce(Event::Happened(self.crawler.now, happening), events);
            }
        }
    }

    fn run_until(&mut self, until: Tick, events: &mut Vec<Event>, film: &mut Film<Self>) {
        let incident = self.call.as_ref().map(|call| call.incident.clone());
        while self.crawler.now < until {
            let reported = events.len();
            self.change(events, |crawler, out| match &incident {
                Some(incident) => incident.tick(crawler, out),
                None => crawler.tick(out),
            });
            // A replayed minute has too many events to stop for each.
            let is_news = events.len() > reported && incident.is_none();
            if self.crawler.now < until && (is_news || self.crawler.now.is_multiple_of(SECOND)) {
                let kind = match events.last() {
                    Some(Event::Happened(_, happening)) if is_news => kind_of(happening),
                    _ => "second",
                };
                film.offer(kind, events.len(), || self.clone());
            }
        }
    }

    fn go_on_call(&mut self, number: u32, events: &mut Vec<Event>) {
        let incident = Rc::new(Incident::new(number));
        *self = Self::new(self.seed);
        if let Symptom::Missing(_, words) = &incident.symptom {
            self.query = words.to_vec();
        }
        self.spotlight = incident.names_page.then(|| incident.symptom.page());
        self.call = Some(Call {
            incident,
            repaired: None,
            has_symptom: true,
            has_looked: false,
            wrong_repairs: Vec::new(),
        });
        self.replay(END, &mut Vec::new(), &mut Film::off());
        self.news = None;
        events.push(Event::Report(words::report(self)));
    }

    /// Plays an incident's minute from its start.
    fn replay(&mut self, until: Tick, events: &mut Vec<Event>, film: &mut Film<Self>) {
        let call = self.call.as_ref().expect("the command needs an incident");
        (self.crawler, self.news) = (call.incident.start(call.repaired), None);
        self.run_until(until, events, film);
    }

    fn repair(&mut self, part: Part, events: &mut Vec<Event>, film: &mut Film<Self>) {
        let mut call = self.call.clone().expect("the command needs an incident");
        call.repaired = Some(part);
        self.look_at(call.incident.symptom.page(), false);
        if let Symptom::Missing(_, words) = &call.incident.symptom {
            self.query = words.to_vec();
        }
        (self.call, self.opened) = (Some(call.clone()), None);
        self.replay(END, events, film);
        call.has_symptom = call.incident.symptom.shows(&self.crawler);
        call.wrong_repairs.extend(call.has_symptom.then_some(part));
        self.announce(Event::Repaired(part, !call.has_symptom), events);
        if !call.has_symptom {
            events.push(Event::Report(words::diagnosis(&call.incident)));
        }
        self.call = Some(call);
    }
}

fn kind_of(happening: &Happening) -> &'static str {
    match happening {
        Happening::Elected(..) => "elected",
        Happening::Stored(..) => "stored",
        Happening::Found(..) => "found",
        Happening::Damaged(..) => "damaged",
        Happening::Edited(..) | Happening::Fault(_) | Happening::Visited(..) => "second",
    }
}

impl World for CrawlerWorld {
    type Command = Command;
    type Event = Event;

    const NAME: &'static str = "crawler";

    fn new(seed: u64) -> Self {
        CrawlerWorld {
            seed,
            crawler: Crawler::new(seed),
            query: vec!["cake".to_owned(), SITES[0].topics[0].to_owned()],
            spotlight: None,
            is_following: false,
            opened: None,
            call: None,
            news: None,
            own_words: Vec::new(),
        }
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Refusal> {
        self.play(command, &mut Film::off())
    }

    fn film_part(
        &mut self,
        command: &Command,
        _before: &Self,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> Result<bool, Refusal> {
        *events = self.play(command, film)?;
        Ok(false)
    }

    fn verbs() -> &'static [Verb] {
        reference::VERBS
    }

    fn is_read_only(command: &Command) -> bool {
        matches!(command, Command::Help(_) | Command::Status)
    }

    fn cost(command: &Command) -> u64 {
        let minute = u64::from(END - START);
        match command {
            Command::Run { ticks, .. } => u64::from(*ticks) * 5,
            Command::At(_) | Command::Repair(_) => minute * 5,
            Command::Incident(_) => minute * 25,
            _ => 1,
        }
    }

    const INSPECTIONS: &'static [&'static str] = &["follow", "open", "close", "search", "at"];

    fn measure(metric: &str, run: &JudgedRun<'_, Self>) -> Option<Measurement> {
        metrics::measure(metric, run.world)
    }

    fn reference() -> lesson::Reference {
        reference::reference()
    }

    fn is_quiet(event: &Event) -> bool {
        matches!(event, Event::Numbers(_))
    }
}
