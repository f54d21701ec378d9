//! Deferred calls, panics, `recover` and `runtime.Goexit`.

use super::{ExecResult, Fault, Goroutine, Machine};
use crate::types::Type;
use crate::{Effect, Value};

/// The most panics that a crash lists. It is the length of the arrays that the library's `crash` takes.
const LISTED_MAX: usize = 8;

/// A panic in progress. `runtime.Goexit` is one without a value, which is recovered from the start and unwinds all the same.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Panic {
    value: Value,
    line: u32,
    /// Whether a deferred call that is still running has recovered it.
    is_recovered: bool,
    /// Whether it is an exit or has interrupted one, so that the goroutine ends even if it is recovered.
    is_exiting: bool,
    /// The panics that it interrupted, oldest first, and whether each was recovered.
    earlier: Vec<(Value, bool)>,
}

impl Panic {
    fn new(value: Value, line: u32) -> Panic {
        Panic {
            value,
            line,
            is_recovered: false,
            is_exiting: false,
            earlier: Vec::new(),
        }
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &Value> {
        self.earlier.iter().map(|it| &it.0).chain([&self.value])
    }

    /// Records that this panic has escaped from a deferred call of `older`.
    fn replace(&mut self, older: Panic) {
        let newer = std::mem::replace(&mut self.earlier, older.earlier);
        self.is_exiting |= older.is_exiting;
        if older.value != Value::Nil {
            self.earlier.push((older.value, older.is_recovered));
        }
        self.earlier.extend(newer);
        self.earlier.truncate(LISTED_MAX - 1);
    }

    /// The arguments of the library's `crash`: the values, and the note after each.
    fn into_arguments(self) -> [Value; 2] {
        let mut listed: Vec<(Value, &str)> = Vec::new();
        for (value, is_recovered) in self.earlier.into_iter().chain([(self.value, false)]) {
            match listed.last_mut() {
                Some(last) if last.0 == value && !last.1.is_empty() => {
                    last.1 = " [recovered, repanicked]"
                }
                _ => listed.push((value, if is_recovered { " [recovered]" } else { "" })),
            }
        }
        let separators = (1..=listed.len()).map(|next| {
            if next < listed.len() {
                "\n\tpanic: "
            } else {
                ""
            }
        });
        let notes = listed.iter().zip(separators);
        let mut notes: Vec<Value> = notes
            .map(|(it, separator)| Value::Text(format!("{}{separator}", it.1).into()))
            .collect();
        let mut values: Vec<Value> = listed.into_iter().map(|it| it.0).collect();
        values.resize(LISTED_MAX, Value::Nil);
        notes.resize(LISTED_MAX, Value::Text("".into()));
        [Value::of_cells(&values), Value::of_cells(&notes)]
    }
}

impl Machine<'_> {
    /// Handles a fault in a step, and returns what the step did.
    pub(super) fn raise(&mut self, me: usize, line: u32, fault: Fault) -> Effect {
        if self.is_hosted() {
            self.note_fault(me, &fault);
        }
        let value = match self.panic_value(fault) {
            Ok(value) => value,
            Err(message) => return self.fail(me, line, message),
        };
        let text = self.brief(Type::ANY, &value);
        let is_plain = matches!(&value, Value::Interface(it) if it.kind == Type::STRING || it.kind == self.program.runtime_error);
        if is_plain
            && self.state.goroutines[me]
                .frames
                .iter()
                .all(|it| it.deferred.is_empty() && it.panic.is_none())
        {
            return self.fail(me, line, format!("panic: {value}"));
        }
        self.unwind(me, Panic::new(value, line));
        Effect::Panics(text)
    }

    /// Handles a fault in local execution. Other goroutines may run before a panic ends the program, so that is a step of its own.
    pub(super) fn raise_between_steps(&mut self, me: usize, line: u32, fault: Fault) {
        if self.state.run.alive == 1 {
            self.raise(me, line, fault);
            return;
        }
        match self.panic_value(fault) {
            Ok(value) => self.unwind(me, Panic::new(value, line)),
            Err(message) => drop(self.fail(me, line, message)),
        }
    }

    /// The value of a panic, or else the message of a fatal error.
    fn panic_value(&mut self, fault: Fault) -> Result<Value, String> {
        self.charge(50);
        match fault {
            Fault::Panic(value) => Ok(value),
            Fault::Runtime(message) => Ok(Value::boxed(
                self.program.runtime_error,
                Value::Text(message.into()),
            )),
            Fault::Fatal(message) | Fault::Crash(message) => Err(message),
            Fault::Limit(limit) => Err(limit.to_string()),
        }
    }

    fn fail(&mut self, me: usize, line: u32, message: String) -> Effect {
        self.state.run.failed_at = Some((me, line));
        self.end(
            vec![message.clone(), "goroutine N [running]:".to_string()],
            2,
        );
        Effect::Fails(message)
    }

    pub(super) fn exit_goroutine(&mut self, me: usize, line: u32) {
        let exit = Panic {
            is_recovered: true,
            is_exiting: true,
            ..Panic::new(Value::Nil, line)
        };
        self.unwind(me, exit);
    }

    /// Pops frames down to the next one with deferred calls. If there is none, the goroutine exits, or crashes the program.
    fn unwind(&mut self, me: usize, mut panic: Panic) {
        let Goroutine { frames, stack, .. } = &mut self.state.goroutines[me];
        while let Some(frame) = frames.last_mut() {
            if let Some(older) = frame.panic.take() {
                panic.replace(*older);
            }
            let code = &self.program.functions[frame.function];
            // Go's `WaitGroup.Go` and errgroup defer their `Done`. Ours cannot without shifting stored runs, so for their function
            // `run` an exit is a return of nil.
            if panic.is_recovered && code.is_library && code.name == "run" {
                stack.set_height(frame.base + code.slots);
                return stack.push(Value::Nil);
            }
            if !frame.deferred.is_empty() {
                stack.set_height(frame.base + code.slots);
                (frame.at, frame.panic) = (code.epilogue, Some(Box::new(panic)));
                return;
            }
            frames.pop();
        }
        if panic.is_recovered {
            return self.retire(me);
        }
        let line = panic.line;
        *stack = vec![Value::function(self.program.crash)].into();
        stack.extend(panic.into_arguments());
        if let Err(fault) = self.enter(me, 2, line, true) {
            self.raise(me, line, fault);
        }
    }

    /// Runs the last deferred call, then returns here for the next. After all of them, an unrecovered panic continues
    /// unwinding.
    pub(super) fn run_deferred(&mut self, me: usize) -> ExecResult {
        let frame = self.frame(me);
        frame
            .panic
            .take_if(|panic| panic.is_recovered && !panic.is_exiting);
        if let Some((line, call)) = frame.deferred.pop() {
            frame.at -= 1;
            let arguments = call.len() - 1;
            self.state.goroutines[me].stack.extend(call);
            return self.enter(me, arguments, line, true);
        }
        if let Some(panic) = frame.panic.take() {
            self.unwind(me, *panic);
        }
        Ok(())
    }

    /// Only a call that was deferred by the panicking frame itself can recover.
    pub(super) fn recover(&mut self, me: usize) {
        let caller = self.state.goroutines[me].frames.iter_mut().nth_back(1);
        let panic = caller.and_then(|it| it.panic.as_mut());
        let value = panic.filter(|it| !it.is_recovered).map(|it| {
            it.is_recovered = true;
            it.value.clone()
        });
        self.push(me, value.unwrap_or(Value::Nil));
    }
}
