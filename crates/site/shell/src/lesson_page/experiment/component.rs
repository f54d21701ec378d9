//! The block of an experiment, once the program runs it.

use std::rc::Rc;

use charts::Spot;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use lesson::Sentence;
use lesson::experiment::{Design, PLAYGROUND_ID, Pick, Run, write_values};
use page_model::{FigureEvent, PageEvent, SessionEvent};
use web_sys::Element;
use yew::prelude::*;

use super::export::{self, Export};
use super::message::{Edit, Message, Panel};
use super::pool::Pool;
use super::study::Study;
use super::view::{Controls, View, as_sentence};
use super::{address, chart, metrics};
use crate::components::{button, show_notice, with_code};
use crate::lesson_page::article::scroll;
use crate::lesson_page::context::{Context as PageContext, Sources};
use crate::lesson_page::saving::earlier;
use crate::lesson_page::{dom, notebook};

/// The least time between two drawings of a chart that is filling in.
const DRAW_MS: u32 = 100;

/// The most experiments of your own notebook that start by themselves.
const UNASKED_MAX: usize = 4;

/// What gets the focus after a change: the chart, or the commands while there is none.
const RESULT: &str = ".experiment-chart, .experiment-commands[tabindex]";

/// The experiment with this ID; `None` if it has no text, or the metrics of its world have not arrived.
pub(super) fn view(context: &PageContext, id: &str) -> Option<Html> {
    let state = &context.model.own().page_state;
    let linked = context
        .layout
        .linked_experiment
        .as_ref()
        .filter(|it| it.id == id);
    let text = linked
        .map(|it| &*it.text)
        .or(state.text_of(id))
        .filter(|it| !it.is_empty())?;
    let original = state.lesson.experiments().find(|it| it.id == id);
    let world = original.and_then(|it| it.design().world);
    metrics::of(world.as_ref().unwrap_or(&state.lesson.world))?;
    Some(html! {
        <Block sources={context.sources.clone()} id={id.to_owned()} text={text.to_owned()} seed={linked.map_or(state.lesson.seed, |it| it.seed)}
            is_linked={linked.is_some()} is_wanted={context.layout.wanted_experiment.as_deref() == Some(id)}
            versions={earlier::of_block(context, id)} />
    })
}

#[derive(Properties)]
pub(super) struct Props {
    sources: Rc<Sources>,
    id: String,
    /// Its fields.
    text: String,
    /// A playground's seed can change.
    seed: u64,
    /// Whether the text is a link's, which stands in for the learner's until they edit it.
    is_linked: bool,
    /// Whether a button or a link has just asked for it.
    is_wanted: bool,
    versions: Option<Html>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        (
            &self.text,
            self.seed,
            self.is_linked,
            self.is_wanted,
            &self.versions,
        ) == (
            &other.text,
            other.seed,
            other.is_linked,
            other.is_wanted,
            &other.versions,
        ) && self.sources.page == other.sources.page
    }
}

pub(super) struct Block {
    study: Result<Study, Sentence>,
    controls: Controls,
    pool: Option<Pool>,
    /// The runs that have arrived since the chart was drawn, and the timer that draws them.
    arrived: Vec<(usize, Run)>,
    next_drawing: Option<Timeout>,
    /// Whether the next text comes from one of its own controls, and so is run whatever it costs.
    is_own_edit: bool,
    /// Whether it has been started on this visit.
    has_run: bool,
    /// Whether its notebook has been given its table.
    is_recorded: bool,
    /// Whether the chosen point waits for its runs, and the export that waits for all.
    awaits_point: bool,
    awaited_export: Option<Export>,
    /// The selector of what gets the focus after the next render.
    wanted_focus: Option<&'static str>,
    /// What is to be scrolled into view.
    wants_view: Option<Element>,
    node: NodeRef,
    _resize: EventListener,
}

impl Component for Block {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Block {
        let resized = context.link().callback(|()| Message::Resized);
        let mut block = Block {
            study: context.props().study(),
            controls: Controls::default(),
            pool: None,
            arrived: Vec::new(),
            next_drawing: None,
            is_own_edit: false,
            has_run: false,
            is_recorded: false,
            awaits_point: false,
            awaited_export: None,
            wanted_focus: None,
            wants_view: None,
            node: NodeRef::default(),
            _resize: EventListener::new(&gloo::utils::window(), "resize", move |_| {
                resized.emit(())
            }),
        };
        block.start_if_due(context);
        block
    }

    fn changed(&mut self, context: &Context<Self>, former: &Props) -> bool {
        let props = context.props();
        let version = |props: &Props| props.sources.page.lesson().version.clone();
        if (&props.text, props.seed, version(props)) != (&former.text, former.seed, version(former))
        {
            self.draw(context);
            let former = std::mem::replace(&mut self.study, props.study());
            let is_same = self
                .study
                .as_mut()
                .is_ok_and(|it| former.is_ok_and(|former| it.inherit(former)));
            (self.awaits_point, self.controls.is_playing) = (false, false);
            self.is_recorded = false;
            if !is_same {
                self.stop();
                // Its place is one in the former commands.
                self.controls
                    .panel
                    .take_if(|panel| matches!(panel, Panel::Values(..)));
                self.start_if_due(context);
            }
            self.is_own_edit = false;
            if self.find(".experiment-commands:focus").is_some() {
                self.wanted_focus = Some(RESULT);
            }
        }
        true
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        let props = context.props();
        let lang = props.sources.page.lang;
        let Ok(study) = &mut self.study else {
            if let Message::Restore = message {
                props.restore();
            }
            return false;
        };
        match message {
            Message::Toggle(panel) => self.toggle(panel, props),
            Message::Type(text) => {
                if self.controls.panel == Some(Panel::Commands) {
                    self.controls.draft = Some(text.clone());
                }
                self.controls.typed = text;
            }
            Message::Name(name) => self.controls.name = Some(name),
            Message::Edit(edit) => self.edit(edit, props),
            Message::Restore => {
                (self.controls.panel, self.controls.draft) = (None, None);
                self.wanted_focus = Some(RESULT);
                props.restore();
            }
            Message::RunOrStop if self.pool.is_some() => {
                self.stop();
                self.draw(context);
            }
            Message::RunOrStop => {
                study.recorded = None;
                study.add(Vec::new());
                self.start(context);
            }
            Message::Arrived(Some(runs)) => return self.receive(runs, context),
            Message::Arrived(None) => {
                self.fail();
                self.draw(context);
            }
            Message::Draw => self.draw(context),
            Message::Click(x, y) => {
                let spot = self
                    .controls
                    .width
                    .and_then(|width| study.chart(lang).spot_at(width, (x, y)));
                let pick = spot
                    .and_then(|it| it.rank)
                    .map_or(Pick::Typical, Pick::Rank);
                self.play(spot, pick, context);
            }
            Message::Move(rows, lines) => {
                study.choice = study
                    .neighbour(rows, lines)
                    .map(|spot| (spot, Pick::Typical));
                (self.awaits_point, self.controls.is_playing) = (false, false);
                self.wanted_focus = Some(".experiment-chart");
            }
            Message::Play(spot, pick) => self.play(spot, pick, context),
            Message::Export(kind) if study.lacks_runs_for(kind) => {
                self.awaited_export = Some(kind);
                self.controls.told = lang
                    .say("Waiting for all runs…", "正在等待全部运行完成……")
                    .to_owned();
                self.start(context);
            }
            Message::Export(kind) => self.export(kind, context),
            Message::ToPlayer => {
                // The stage may have gone on to another figure meanwhile.
                self.awaits_point = true;
                self.show_run(context);
                Timeout::new(0, crate::lesson_page::player::focus).forget();
            }
            Message::Told(text) => self.controls.told = text,
            Message::Resized => {
                let chart = self.find(".experiment-chart");
                let width = chart
                    .map(|it| it.client_width() as u32)
                    .filter(|width| *width > 0);
                return width.is_some()
                    && std::mem::replace(&mut self.controls.width, width) != width;
            }
        }
        true
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let props = context.props();
        let lang = props.sources.page.lang;
        let more = html! {
            <>
                if props.is_linked && !crate::frame::is_embedded() {
                    <p class="experiment-note no-print">{ lang.say(
                        "This is a link’s version of the experiment. It is saved as yours when you change it.",
                        "这是链接里的实验。你修改之后，它才会存为你的版本。",
                    ) }</p>
                }
                if props.sources.page.lesson().is_notebook() && self.pool.is_none() && self.study.as_ref().is_ok_and(|it| it.grid.rows.is_empty()) {
                    <p class="experiment-note">{ lang.say("This experiment has not been run yet, so its chart is empty.", "这个实验还没有运行，所以图表是空的。") }</p>
                }
                { props.versions.clone() }
            </>
        };
        match &self.study {
            Ok(study) => self.with_view(study, context, |view| view.html(self.node.clone(), more)),
            Err(error) => html! {
                <figure ref={self.node.clone()} id={props.id.clone()} class="experiment">
                    <pre class="experiment-commands">{ &props.text }</pre>
                    <p class="experiment-error">{ lang.say("This experiment cannot run. ", "这个实验无法运行。") }{ with_code(&as_sentence(error, lang)) }</p>
                    <footer>{ button("btn text small", lang.say("Discard this version", "放弃这个版本"), context.link().callback(|_| Message::Restore)) }</footer>
                    { more }
                </figure>
            },
        }
    }

    fn rendered(&mut self, context: &Context<Self>, _: bool) {
        let props = context.props();
        if let Some(study) = self.study.as_ref().ok().filter(|it| it.is_complete())
            && notebook::is_writing(props.sources.page.lesson())
            && !std::mem::replace(&mut self.is_recorded, true)
        {
            let table = study.grid.table(study.design(), &study.metrics);
            notebook::record_experiment(&props.id, &study.plan, &table);
        }
        if self.controls.width.is_none() && self.find(".experiment-chart").is_some() {
            context.link().send_message(Message::Resized);
        }
        if let Some(element) = self
            .wanted_focus
            .take()
            .and_then(|selector| self.find(selector))
        {
            dom::focus_and_scroll(&element);
            // The browser leaves an element where it is if it shows in part.
            let whole = element.closest(".experiment-panel, .experiment-chart");
            self.wants_view = whole.ok().flatten();
            if element.matches("input[type=text]") == Ok(true) {
                wasm_bindgen::JsCast::unchecked_ref::<web_sys::HtmlInputElement>(&element).select();
            }
        }
        // A chart gets its height from its width, which is known one render later.
        if self.controls.width.is_some() || self.controls.panel.is_some() {
            self.wants_view.take().inspect(scroll::show_whole);
        }
        if props.is_wanted
            && let Some(block) = self.node.cast::<Element>()
        {
            props
                .sources
                .interface
                .change(|layout| layout.wanted_experiment = None);
            if !crate::frame::is_embedded() {
                match props.sources.page.lesson().laboratory {
                    true => scroll::show_whole(&block),
                    false => crate::lesson_page::following::reveal_block(&block),
                }
                self.find(RESULT).inspect(dom::focus);
            }
        }
    }
}

impl Props {
    fn study(&self) -> Result<Study, Sentence> {
        let lesson = self.sources.page.lesson();
        Study::new(lesson, &self.id, &self.text, self.seed, &metrics::of)
    }

    /// The text after an edit, unless that brings in a command that the world cannot read.
    fn checked(&self, edit: Edit, study: &Study) -> Result<String, Sentence> {
        let (design, text) = edit.applied_to(study.design(), &study.list)?;
        let own = self.sources.shared.own();
        // The page may not have the part that reads some commands.
        let is_readable = own.world_type().name() == study.plan.world
            && !(own.setup.language.needs_optional_part)(&design.commands);
        let error = |design: &Design| design.unreadable_value(own.world_type());
        match is_readable.then(|| error(&design)).flatten() {
            Some(new) if error(study.design()).as_ref() != Some(&new) => Err(new),
            _ => Ok(text),
        }
    }

    /// Replaces the learner's text, which is kept as an earlier version. A link's text is only dropped.
    fn restore(&self) {
        if self.is_linked {
            return address::forget(&self.sources);
        }
        let start = self.sources.shared.own().page_state.work.attempts[&self.id]
            .start
            .clone();
        if start.is_empty() {
            show_notice(|lang| {
                lang.say(
                    "The experiment is removed. “Earlier versions of this page” can bring it back.",
                    "实验已删除。可以从本页的历史版本中找回。",
                )
            });
        }
        self.sources
            .send
            .emit(PageEvent::Replace(self.id.clone(), start));
    }
}

impl Block {
    fn find(&self, selector: &str) -> Option<Element> {
        self.node.cast::<Element>()?.query_selector(selector).ok()?
    }

    fn with_view<T>(
        &self,
        study: &Study,
        context: &Context<Self>,
        read: impl FnOnce(&View) -> T,
    ) -> T {
        let Props {
            sources, id, text, ..
        } = context.props();
        let (lesson, own) = (sources.page.lesson(), sources.shared.own().world_type());
        let original = lesson.experiments().find(|it| it.id == *id);
        read(&View {
            id,
            page: &sources.page,
            lang: sources.page.lang,
            study,
            controls: &self.controls,
            original,
            is_edited: original.is_none_or(|it| it.fields.trim_end() != text),
            world_type: Some(own).filter(|it| it.name() == study.plan.world),
            is_running: self.pool.is_some(),
            has_clock: original.is_none()
                && id == PLAYGROUND_ID
                && (own.idle(1_000).is_some() || sources.shared.own().setup.pace.is_some()),
            is_embedded: crate::frame::is_embedded(),
            send: context.link().callback(|message| message),
        })
    }

    fn toggle(&mut self, panel: Panel, props: &Props) {
        let Ok(study) = &self.study else { return };
        (self.controls.error, self.controls.name) = (None, None);
        if self.controls.panel.take_if(|open| *open == panel).is_some() {
            // The focus goes back to the button, which the next render no longer marks.
            self.find("[aria-expanded=true]").inspect(dom::focus);
            return;
        }
        let (design, lang) = (study.design(), props.sources.page.lang);
        let own = props.sources.shared.own().world_type();
        self.controls.typed = match &panel {
            Panel::Values(_, Some(variable)) => {
                write_values(&design.variables[*variable].values, lang)
            }
            Panel::Values(span, None) => {
                let world_type = Some(own).filter(|it| it.name() == study.plan.world);
                self.controls.name = world_type.and_then(|it| design.name_in_usage(span, it));
                write_values(&design.suggested_values(span.clone(), world_type), lang)
            }
            Panel::Commands => self
                .controls
                .draft
                .as_ref()
                .unwrap_or(&design.commands)
                .clone(),
            Panel::Metrics | Panel::Options => String::new(),
        };
        self.wanted_focus = Some(match panel {
            Panel::Metrics => ".experiment-metrics [aria-pressed=true]",
            _ => ".experiment-panel :is(input, textarea, button)",
        });
        self.controls.panel = Some(panel);
    }

    fn edit(&mut self, edit: Edit, props: &Props) {
        let Ok(study) = &self.study else { return };
        let closes = matches!(
            edit,
            Edit::Values(..) | Edit::Fix(_) | Edit::Swap | Edit::Commands(_)
        ) || self.controls.panel == Some(Panel::Metrics)
            && matches!(edit, Edit::Measures(_));
        let is_commands = matches!(edit, Edit::Commands(_));
        let text = match props.checked(edit, study) {
            Ok(text) => text,
            Err(error) => return self.controls.error = Some(error),
        };
        self.controls.error = None;
        self.controls.draft.take_if(|_| is_commands);
        if closes {
            self.controls.panel = None;
            self.wanted_focus = Some(RESULT);
        }
        self.is_own_edit = text != props.text;
        let (id, send) = (props.id.clone(), &props.sources.send);
        if notebook::is_writing(props.sources.page.lesson()) {
            notebook::edit_experiment(&id, &text);
        } else if props.is_linked {
            send.emit(PageEvent::Replace(id, text));
            address::forget(&props.sources);
        } else {
            send.emit(SessionEvent::Experiment(id, text));
        }
    }

    /// Starts a chart that has nothing to show, if it was asked for or is small.
    fn start_if_due(&mut self, context: &Context<Self>) {
        let props = context.props();
        let is_asked = self.is_own_edit || props.is_wanted && !props.is_linked;
        let own = props.sources.shared.own().world_type();
        let Ok(study) = &self.study else { return };
        // A playground's run has no question yet, until something varies.
        let is_new = props.id == PLAYGROUND_ID && !props.is_linked && !self.has_run;
        let waits = is_new && study.design().variables.is_empty();
        // Nothing of a stranger's runs before a click, and a notebook may have hundreds of experiments.
        let lesson = props.sources.page.lesson();
        let unrecorded = lesson
            .experiments()
            .filter(|it| it.recorded.is_none())
            .count();
        let is_due = match lesson.is_notebook() {
            true => notebook::is_writing(lesson) && unrecorded <= UNASKED_MAX,
            false => study.is_small(own),
        };
        if !waits && study.recorded.is_none() && (is_asked || is_due) {
            self.start(context);
        }
    }

    fn start(&mut self, context: &Context<Self>) {
        let Ok(study) = &self.study else { return };
        if self.pool.is_none() && !study.is_complete() {
            let report = context.link().callback(Message::Arrived);
            (self.controls.error, self.has_run) = (None, true);
            self.pool = Pool::start(&study.plan, study.missing_runs(), &report);
            if self.pool.is_none() {
                self.fail();
            }
        }
    }

    fn stop(&mut self) {
        (self.pool, self.awaited_export) = (None, None);
        self.controls.told.clear();
    }

    fn fail(&mut self) {
        self.stop();
        self.controls.error = Some([
            "the runs have stopped, because a worker did not load or ran out of memory; check your connection, or use smaller values",
            "运行已中止，因为后台线程没能载入或内存不足；请检查网络，或改用较小的值",
        ].into());
    }

    /// Keeps runs for the next drawing. Returns whether that has been made at once.
    fn receive(&mut self, runs: Vec<(usize, Run)>, context: &Context<Self>) -> bool {
        // They may be those of workers that have just been ended.
        let Some(study) = self.study.as_ref().ok().filter(|_| self.pool.is_some()) else {
            return false;
        };
        self.arrived.extend(runs);
        let (design, drawn) = (study.design(), study.done());
        let done = drawn + self.arrived.len();
        if done == design.runs() || (drawn + 1..=done).contains(&design.cases()) {
            self.draw(context);
            return true;
        }
        // Sorting takes longer as the results grow, so it is done less often.
        let (link, wait) = (context.link().clone(), DRAW_MS + (drawn / 250) as u32);
        self.next_drawing
            .get_or_insert_with(|| Timeout::new(wait, move || link.send_message(Message::Draw)));
        false
    }

    /// Takes in the runs that have arrived, and does what has waited for them.
    fn draw(&mut self, context: &Context<Self>) {
        self.next_drawing = None;
        let Ok(study) = &mut self.study else { return };
        if !self.arrived.is_empty() {
            study.add(std::mem::take(&mut self.arrived));
        }
        if study.is_complete() {
            self.pool = None;
            if let Some(kind) = self.awaited_export.take() {
                self.export(kind, context);
            }
        }
        self.show_run(context);
    }

    fn play(&mut self, spot: Option<Spot>, pick: Pick, context: &Context<Self>) {
        let Ok(study) = &mut self.study else { return };
        let chosen = || study.neighbour(0, 0);
        let Some(spot) = spot.or_else(chosen) else {
            return;
        };
        study.choice = Some((spot, pick));
        (self.awaits_point, self.controls.is_playing) = (true, true);
        let (case, cases) = (study.chosen_case(), study.design().cases());
        // A point that you have stopped at shows the runs that it has.
        if study.recorded.is_some() || study.chosen_run(true).is_none() {
            self.start(context);
        }
        if let Some(pool) = &self.pool {
            pool.prefer(|run| Some(run % cases) == case);
        }
        self.show_run(context);
    }

    /// Puts the chosen run on the stage, if it has been asked for and has arrived.
    fn show_run(&mut self, context: &Context<Self>) {
        let Props { sources, id, .. } = context.props();
        let study = self.study.as_ref().ok().filter(|_| self.awaits_point);
        let Some((study, (run, outcome))) =
            study.and_then(|it| Some((it, it.chosen_run(self.pool.is_none())?)))
        else {
            return;
        };
        self.awaits_point = false;
        if self.with_view(study, context, |view| chart::has_stage(view, outcome)) {
            let title = study
                .describe_run(&run, outcome, sources.page.lang)
                .unwrap_or_default();
            let run = Rc::new(run);
            sources
                .interface
                .change(|layout| layout.run_title = Some((run.clone(), title)));
            sources.send.emit(FigureEvent::ShowRun(id.clone(), run));
            if sources.page.lesson().laboratory {
                // In both layouts, the stage is at the top. It gets its heading first.
                Timeout::new(0, || gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0)).forget();
            }
        }
    }

    fn export(&self, kind: Export, context: &Context<Self>) {
        if let Ok(study) = &self.study {
            self.with_view(study, context, |view| {
                export::export(kind, view, &context.props().text)
            });
        }
    }
}
