//! The demo at the top of the home page: five Raft nodes, whose leader the user can kill.
//!
//! ```text
//!   the ring        the nodes and their messages at the current tick; each node is a button
//!   the button      kills the leader, or restarts a node when too few are left
//! ```
//! Nothing is scripted: the nodes run [`raft`], as in the lessons. Time passes when you arrive, and
//! after an action until its consequences have played out, and then stops.

mod cluster;
mod run;

mod ring;

use gloo::timers::callback::Interval;
use raft::NodeId;
use shell::travel::{allows_motion, is_in_view};
use shell::{Page, has_playground_work, pass_moves};
use yew::prelude::*;

use crate::components::{Icon, icon};
use crate::page::playground_path;
use crate::strings::Lang;
use cluster::NODES;
use ring::ring;
use run::{ClusterStatus, Run};

/// The world of the playground that it continues into.
const WORLD: &str = "raft";

/// The real duration of a tick during playback.
const TICK_MS: u32 = 40;
/// The number of ticks that the play button runs for, at least.
const PLAY_TICKS: usize = 150;
/// The number of ticks that it runs for when you arrive: half a minute, which spares a battery.
const ARRIVAL_TICKS: usize = 750;
/// A run with more ticks restarts at the next action, so that its history stays small.
const MAX_TICKS: usize = 5_000;

/// Properties of [`RaftDemo`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct RaftDemoProps {
    /// The page that shows it.
    pub page: Page,
    /// The site's name and tagline, above the button.
    pub children: Html,
    /// The place to start, beside the button.
    pub ways: Html,
    /// Whether its button is the page's solid one.
    pub is_primary: bool,
}

/// The home page's Raft demo.
pub(crate) struct RaftDemo {
    run: Run,
    at: usize,
    /// The playback timer; `None` while paused.
    clock: Option<Interval>,
    /// The earliest tick at which playback stops.
    until: usize,
    /// Whether the page is hydrated and so accepts input.
    alive: bool,
    /// Whether the playground has the learner's work, which this run does not replace.
    has_work: bool,
}

pub(crate) enum DemoMessage {
    Hydrated,
    /// Kills or restarts a node.
    Toggle(NodeId),
    Play,
    Tick,
}

impl Component for RaftDemo {
    type Message = DemoMessage;
    type Properties = RaftDemoProps;

    fn create(_: &Context<Self>) -> Self {
        Self {
            run: Run::opening(),
            at: Run::OPENING,
            clock: None,
            until: 0,
            alive: false,
            has_work: false,
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first_render: bool) {
        if first_render {
            ctx.link().send_message(DemoMessage::Hydrated);
        }
    }

    fn update(&mut self, ctx: &Context<Self>, ask: DemoMessage) -> bool {
        match ask {
            DemoMessage::Hydrated => {
                self.alive = true;
                self.has_work = has_playground_work(WORLD);
                if allows_motion() {
                    self.until = self.at + ARRIVAL_TICKS;
                    self.play(ctx);
                }
            }
            DemoMessage::Toggle(id) => {
                if self.at > MAX_TICKS {
                    (self.run, self.at) = (Run::opening(), Run::OPENING);
                }
                self.run.toggle(id);
                self.until = self.at;
                self.play(ctx);
            }
            DemoMessage::Play if self.clock.is_some() => self.clock = None,
            DemoMessage::Play => {
                self.until = self.at + PLAY_TICKS;
                self.play(ctx);
            }
            DemoMessage::Tick if !is_in_view(".hero") => {
                return false;
            }
            DemoMessage::Tick => self.advance(),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let RaftDemoProps {
            page,
            children,
            ways,
            is_primary,
        } = ctx.props();
        let (lang, link) = (page.lang, ctx.link());
        let message = self.status_text(lang);
        let toggle = link.callback(DemoMessage::Toggle);
        html! {
            <div class="hero">
                <div class="promised">{ children.clone() }</div>
                <div class="sheet">
                    { ring(lang, &self.run, self.at, message.clone(), self.alive.then_some(&toggle)) }
                    <p class="description-line" role="status">{ message }</p>
                    <button class="btn text small demo-clock needs-script" type="button" onclick={link.callback(|_| DemoMessage::Play)}>
                        if self.clock.is_some() {
                            { icon(Icon::Pause) }{ lang.say("Pause", "暂停") }
                        } else {
                            { icon(Icon::Play) }{ lang.say("Run the clock", "让时间走") }
                        }
                    </button>
                    { self.playground_link(page) }
                </div>
                <div class="cta">
                    { self.button(lang, &toggle, *is_primary) }
                    { ways.clone() }
                </div>
            </div>
        }
    }
}

impl RaftDemo {
    fn play(&mut self, ctx: &Context<Self>) {
        if !allows_motion() {
            // Jump straight to the outcome.
            self.advance();
            while !self.is_over() {
                self.advance();
            }
            return;
        }
        let link = ctx.link().clone();
        self.clock = Some(Interval::new(TICK_MS, move || {
            link.send_message(DemoMessage::Tick);
        }));
    }

    /// Simulates one more tick.
    fn advance(&mut self) {
        self.run.step();
        self.at += 1;
        if self.is_over() {
            self.clock = None;
        }
    }

    /// Whether playback should stop: the last action has played out.
    fn is_over(&self) -> bool {
        self.at >= self.until && self.run.has_settled(self.at)
    }

    /// The link that goes on in the playground, with the same nodes down and the same leader.
    fn playground_link(&self, page: &Page) -> Html {
        let moves = self.run.as_moves(self.at);
        let pass = Callback::from(move |_: MouseEvent| pass_moves(WORLD, &moves));
        html! {
            <a class="demo-playground" href={page.link(&playground_path(WORLD))} onclick={pass.clone()} onauxclick={pass}>
                if self.has_work {
                    { page.lang.say("Open your run in the playground", "打开你在演练场里的运行") }
                } else {
                    { page.lang.say("Continue in the playground", "到演练场里继续") }
                }
            </a>
        }
    }

    /// The main button, which offers the next useful action.
    fn button(&self, lang: Lang, toggle: &Callback<NodeId>, is_solid: bool) -> Html {
        let dead = self.run.actions().iter().rev().map(|(_, id)| *id);
        let dead = dead.chain([1]).find(|id| {
            self.run.nodes(self.at)[cluster::node_index(*id)]
                .role
                .is_none()
        });
        let (id, words) = match (self.run.status(self.at), dead) {
            (ClusterStatus::NoQuorum { .. }, Some(id)) => (
                Some(id),
                lang.say(format!("Restart n{id}"), format!("让 n{id} 回来")),
            ),
            (ClusterStatus::HasLeader { by, .. }, None) => {
                let words = lang.say("Kill the leader", "让领导者宕机");
                (Some(by), words.to_string())
            }
            (ClusterStatus::HasLeader { by, .. }, _) => (
                Some(by),
                lang.say(format!("Kill n{by} too"), format!("让 n{by} 也宕机")),
            ),
            _ => (None, lang.say("Who takes over?", "谁会接任？").to_string()),
        };
        let toggle = toggle.clone();
        let onclick = move |_| {
            if let Some(id) = id {
                toggle.emit(id);
            }
        };
        html! {
            <button class={classes!("btn", "kill", "needs-script", is_solid.then_some("solid"))} type="button" aria-disabled={id.is_none().then_some("true")} {onclick}>{ words }</button>
        }
    }

    /// The status, in a sentence or two.
    fn status_text(&self, lang: Lang) -> AttrValue {
        let fallen = self.run.last_killed_leader(self.at);
        let words = match (self.run.status(self.at), fallen) {
            (ClusterStatus::HasLeader { by, .. }, None) => lang.say(
                format!("n{by} is the leader. As long as its heartbeats arrive, no follower starts an election."),
                format!("n{by} 是领导者。只要还收到它的心跳，其他节点就不会发起选举。"),
            ),
            (ClusterStatus::HasLeader { by, .. }, Some(_)) => lang.say(
                format!("n{by} is the new leader. Its election timeout expired, it requested votes, and it won a majority."),
                format!("n{by} 成为新的领导者：它的选举超时到期，发起选举，并获得了多数派的选票。"),
            ),
            (ClusterStatus::Waiting, Some(fallen)) => lang.say(
                format!("n{fallen} is down, but the others don’t know yet. Each ring is a random election timeout: which expires first?"),
                format!("n{fallen} 宕机了，其他节点并不知道。它们各自随机等待一段时间：哪个节点的圆环最先走完？"),
            ),
            (ClusterStatus::Waiting, None) => lang.say(
                "There is no leader yet. Each node waits for its random election timeout.".to_string(),
                "还没有领导者。每个节点各自随机等待一段时间。".to_string(),
            ),
            (ClusterStatus::Voting { candidate, .. }, _) => lang.say(
                format!("n{candidate}’s election timeout expired. It is now a candidate, and requests votes."),
                format!("n{candidate} 太久没有收到领导者的心跳，于是请其他节点投票给它。"),
            ),
            (ClusterStatus::NoQuorum { up }, _) => lang.say(
                format!("{up} of {NODES} nodes are up. Without a majority, the cluster cannot elect a leader."),
                format!("{NODES} 个节点只剩 {up} 个，不够多数派，选不出领导者。宁可没有领导者，也不能有两个。"),
            ),
        };
        words.into()
    }
}
