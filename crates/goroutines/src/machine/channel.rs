//! Channels: what is sent goes to who waits first, else into the buffer; else the sender waits.

use super::{Machine, Queue, Wait};
use crate::act::Act;
use crate::code::Value;

/// A channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Channel {
    zero: Option<Value>,
    capacity: usize,
    buffer: Queue<Value>,
    is_closed: bool,
    receivers: Queue<Parked>,
    senders: Queue<(Parked, Value)>,
}

/// A goroutine that waits at a channel, by which case of its `select`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Parked {
    goroutine: usize,
    case: Option<usize>,
}

/// A buffer of more would be no small program.
const CAPACITY_MAX: i64 = 1_000_000;

type Done = Result<Act, String>;

impl Channel {
    pub fn seen(&self) -> Seen<'_> {
        Seen {
            capacity: self.capacity,
            buffer: self.buffer.iter().collect(),
            is_closed: self.is_closed,
            receivers: self.receivers.iter().map(|it| it.goroutine).collect(),
            senders: self.senders.iter().map(|(it, _)| it.goroutine).collect(),
        }
    }
}

/// A channel, as one looks at it. Goroutines are told by their place in the machine, from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen<'a> {
    /// How many values it holds for those who come later.
    pub capacity: usize,
    /// The values that it holds, the first to go first.
    pub buffer: Vec<&'a Value>,
    /// Whether it was closed.
    pub is_closed: bool,
    /// The blocked receivers, the first to be served first.
    pub receivers: Vec<usize>,
    /// The blocked senders.
    pub senders: Vec<usize>,
}

impl Machine<'_> {
    pub(super) fn make(&mut self, me: usize, zero: Value) -> Result<(), String> {
        let capacity = self.number(me);
        if !(0..=CAPACITY_MAX).contains(&capacity) {
            return Err("panic: makechan: size out of range".to_string());
        }
        let channel = Channel {
            zero: Some(zero),
            capacity: capacity as usize,
            ..Channel::default()
        };
        self.state.channels.push(channel);
        let number = self.state.channels.len() - 1;
        self.give(me, Value::Channel(number));
        Ok(())
    }

    fn channel(&mut self, me: usize) -> Option<usize> {
        number(&self.take(me))
    }

    pub(super) fn capacity(&mut self, me: usize) {
        let channel = self.channel(me);
        let capacity = channel.map_or(0, |channel| self.state.channels[channel].capacity);
        self.give(me, Value::Int(capacity as i64));
    }

    pub(super) fn length(&mut self, me: usize) -> Done {
        let channel = self.channel(me);
        let length = channel.map_or(0, |channel| self.state.channels[channel].buffer.len());
        self.give(me, Value::Int(length as i64));
        Ok(Act::Finds(length))
    }

    pub(super) fn send(&mut self, me: usize) -> Done {
        let value = self.take(me);
        let Some(channel) = self.channel(me) else {
            self.state.goroutines[me].wait = Wait::Never("chan send (nil chan)");
            return Ok(Act::WaitsForEver);
        };
        if !self.pass(channel, value.clone())? {
            let parked = Parked {
                goroutine: me,
                case: None,
            };
            self.state.channels[channel]
                .senders
                .push_back((parked, value.clone()));
            self.state.goroutines[me].wait = Wait::Send;
            return Ok(Act::Sends(value, true));
        }
        Ok(Act::Sends(value, false))
    }

    /// Gives a value to a receiver or to the buffer. Whether there was room.
    fn pass(&mut self, channel: usize, value: Value) -> Result<bool, String> {
        let it = &mut self.state.channels[channel];
        if it.is_closed {
            return Err("panic: send on closed channel".to_string());
        }
        if let Some(receiver) = it.receivers.pop_front() {
            self.wake(receiver, Some((value, true)));
            return Ok(true);
        }
        let fits = it.buffer.len() < it.capacity;
        if fits {
            it.buffer.push_back(value);
        }
        Ok(fits)
    }

    pub(super) fn receive(&mut self, me: usize) -> Done {
        let Some(channel) = self.channel(me) else {
            self.state.goroutines[me].wait = Wait::Never("chan receive (nil chan)");
            return Ok(Act::WaitsForEver);
        };
        let Some((value, sent)) = self.fetch(channel) else {
            let parked = Parked {
                goroutine: me,
                case: None,
            };
            self.state.channels[channel].receivers.push_back(parked);
            self.state.goroutines[me].wait = Wait::Receive;
            return Ok(Act::WaitsToReceive);
        };
        self.give(me, value.clone());
        self.give(me, Value::Bool(sent));
        Ok(Act::Receives(value))
    }

    /// Takes the next value, if there is one.
    fn fetch(&mut self, channel: usize) -> Option<(Value, bool)> {
        let it = &mut self.state.channels[channel];
        let first = it.buffer.pop_front();
        let sender = it.senders.pop_front();
        let value = match (first, sender) {
            (Some(first), None) => first,
            (None, Some((sender, value))) => {
                self.wake(sender, None);
                value
            }
            // The one who waited takes the place that is free now.
            (Some(first), Some((sender, value))) => {
                it.buffer.push_back(value);
                self.wake(sender, None);
                first
            }
            (None, None) if it.is_closed => return Some((it.zero.clone()?, false)),
            (None, None) => return None,
        };
        Some((value, true))
    }

    pub(super) fn close(&mut self, me: usize) -> Done {
        let Some(channel) = self.channel(me) else {
            return Err("panic: close of nil channel".to_string());
        };
        let it = &mut self.state.channels[channel];
        if std::mem::replace(&mut it.is_closed, true) {
            return Err("panic: close of closed channel".to_string());
        }
        let zero = it.zero.clone().expect("a channel that was made has one");
        let (receivers, senders) = (
            std::mem::take(&mut it.receivers),
            std::mem::take(&mut it.senders),
        );
        for receiver in receivers {
            self.wake(receiver, Some((zero.clone(), false)));
        }
        for (sender, _) in senders {
            self.leave_queues(sender.goroutine);
            self.state.goroutines[sender.goroutine].wait = Wait::Closed;
        }
        Ok(Act::Closes)
    }

    /// Somebody who waited at a channel goes on, with what came.
    fn wake(&mut self, Parked { goroutine, case }: Parked, came: Option<(Value, bool)>) {
        self.state.goroutines[goroutine].wait = Wait::Ready;
        let came = match (came, case) {
            (None, None) => None,
            (None, Some(_)) => Some((Value::Empty, false)),
            (came, _) => came,
        };
        if let Some((value, sent)) = came {
            self.give(goroutine, value);
            self.give(goroutine, Value::Bool(sent));
        }
        if let Some(case) = case {
            self.leave_queues(goroutine);
            self.give(goroutine, Value::Int(case as i64));
        }
        self.go_on(goroutine);
    }

    fn leave_queues(&mut self, goroutine: usize) {
        for channel in &mut self.state.channels {
            channel.receivers.retain(|it| it.goroutine != goroutine);
            channel.senders.retain(|(it, _)| it.goroutine != goroutine);
        }
    }

    /// The cases of a `select` that need not wait.
    pub(super) fn ready_cases(&self, me: usize, sends: &[bool]) -> Vec<usize> {
        let is_ready = |case: &usize| {
            let Some(channel) = number(self.look(me, 2 * (sends.len() - case) - 1)) else {
                return false;
            };
            let it = &self.state.channels[channel];
            match sends[*case] {
                true => it.is_closed || !it.receivers.is_empty() || it.buffer.len() < it.capacity,
                false => it.is_closed || !it.senders.is_empty() || !it.buffer.is_empty(),
            }
        };
        (0..sends.len()).filter(is_ready).collect()
    }

    pub(super) fn select(
        &mut self,
        me: usize,
        sends: &[bool],
        default: bool,
        chosen: Option<usize>,
    ) -> Done {
        let ready = self.ready_cases(me, sends);
        let operands = self.take_all(me, 2 * sends.len());
        let of = |case: usize| (number(&operands[2 * case]), operands[2 * case + 1].clone());
        let chosen = chosen
            .filter(|case| ready.contains(case))
            .or(ready.first().copied());
        if let Some(case) = chosen {
            let (channel, value) = of(case);
            let channel = channel.expect("a channel that is ready is not nil");
            let (value, sent) = if sends[case] {
                self.pass(channel, value)?;
                (Value::Empty, false)
            } else {
                self.fetch(channel).expect("it is ready")
            };
            self.give(me, value);
            self.give(me, Value::Bool(sent));
            self.give(me, Value::Int(case as i64));
            return Ok(Act::TakesCase(case + 1));
        }
        if default {
            self.give(me, Value::Empty);
            self.give(me, Value::Bool(false));
            self.give(me, Value::Int(sends.len() as i64));
            return Ok(Act::TakesDefault);
        }
        for (case, sends) in sends.iter().enumerate() {
            let (Some(channel), value) = of(case) else {
                continue;
            };
            let parked = Parked {
                goroutine: me,
                case: Some(case),
            };
            let channel = &mut self.state.channels[channel];
            match sends {
                true => channel.senders.push_back((parked, value)),
                false => channel.receivers.push_back(parked),
            }
        }
        let none = sends.is_empty();
        if none {
            self.state.goroutines[me].wait = Wait::Never("select (no cases)");
            return Ok(Act::WaitsForEver);
        }
        self.state.goroutines[me].wait = Wait::Select;
        Ok(Act::WaitsForCase)
    }
}

fn number(value: &Value) -> Option<usize> {
    match value {
        Value::Channel(number) => Some(*number),
        Value::Nil => None,
        other => panic!("{other:?} is no channel"),
    }
}
