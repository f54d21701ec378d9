//! Records to operations: pairs each invocation with its completion, and interprets its function and value.

use std::collections::BTreeMap;

use linearizability::{Action, Operation, Outcome, Value};

use crate::records::Record;
use crate::syntax::Datum;
use crate::{Error, Format, History, Origin, Problem, excerpt};

#[derive(Clone, Copy, PartialEq)]
enum Function {
    Read,
    Write,
    Delete,
    Cas,
    Append,
    Acquire,
    Release,
    Batch,
}

struct Call<'a> {
    origin: Origin,
    function: Function,
    /// The function as the file spells it.
    name: Datum<'a>,
    key: Datum<'a>,
    argument: Datum<'a>,
    /// The value of its `ok`.
    result: Option<Datum<'a>>,
    invoked: u64,
    outcome: Outcome,
}

#[derive(Default)]
pub(crate) struct Calls<'a> {
    calls: Vec<Call<'a>>,
    /// Each process's call that awaits its completion.
    pending: BTreeMap<Value, usize>,
    records: u64,
    time: Option<i64>,
    has_unordered_times: bool,
}

impl<'a> Calls<'a> {
    pub(crate) fn add(&mut self, record: Record<'a>) -> Result<(), Error> {
        let (line, index) = (record.line, self.records);
        self.records += 1;
        let spelled = |datum: &Datum| excerpt(&datum.clone().into_value().to_string());
        let function = function(&record).map_err(|problem| problem.at(line));
        match &record.process {
            Datum::Int(_) => {}
            Datum::Nil => return Err(Problem::MissingField("process").at(line)),
            other if other.name() == Some("nemesis") => return Ok(()),
            // Another fault injector: it has a name, and only reports what it did.
            _ if function.is_err() && record.kind.name() == Some("info") => return Ok(()),
            _ => {}
        }
        if let Datum::Int(time) = record.time {
            self.has_unordered_times |= self.time.replace(time).is_some_and(|before| before > time);
        }
        let outcome = match record.kind.name() {
            Some("invoke") => None,
            Some("ok") => Some(Outcome::Ok(index)),
            Some("fail") => Some(Outcome::Failed(index)),
            Some("info") => Some(Outcome::Unknown),
            _ if record.kind == Datum::Nil => return Err(Problem::MissingField("type").at(line)),
            _ => return Err(Problem::UnknownType(spelled(&record.kind)).at(line)),
        };
        let process = record.process.into_value();
        let Some(outcome) = outcome else {
            // An earlier call of this process that is still pending stays unknown.
            self.pending.insert(process.clone(), self.calls.len());
            self.calls.push(Call {
                origin: Origin {
                    process,
                    invoked: line,
                    completed: None,
                },
                function: function?,
                name: record.function,
                key: record.key,
                argument: record.value,
                result: None,
                invoked: index,
                outcome: Outcome::Unknown,
            });
            return Ok(());
        };
        let call = self.pending.remove(&process).map(|at| &mut self.calls[at]);
        let Some(call) =
            call.filter(|call| record.function == Datum::Nil || call.name == record.function)
        else {
            function?;
            return Err(Problem::NotInvoked(excerpt(&process.to_string())).at(line));
        };
        call.origin.completed = Some((line, index));
        call.outcome = outcome;
        call.result = matches!(outcome, Outcome::Ok(_)).then_some(record.value);
        Ok(())
    }

    pub(crate) fn finish(self, format: Format) -> Result<History, Error> {
        let is_mutex = |call: &Call| matches!(call.function, Function::Acquire | Function::Release);
        let first = self.calls.first().ok_or(Problem::NoOperations)?;
        if let Some(other) = self
            .calls
            .iter()
            .find(|call| is_mutex(call) != is_mutex(first))
        {
            return Err(Problem::MixedModels.at(other.origin.invoked));
        }
        let has_tuples = has_tuples(&self.calls);
        let (mut operations, mut origins) = (Vec::new(), Vec::new());
        for call in self.calls {
            let origin = call.origin.clone();
            operations.push(operation(call, has_tuples)?);
            origins.push(origin);
        }
        Ok(History {
            operations,
            origins,
            format,
            records: self.records,
            has_unordered_times: self.has_unordered_times,
        })
    }
}

fn function(record: &Record) -> Result<Function, Problem> {
    Ok(match record.function.name() {
        Some("read" | "get") => Function::Read,
        Some("write" | "put" | "set") => Function::Write,
        Some("delete") => Function::Delete,
        Some("cas") => Function::Cas,
        Some("append") => Function::Append,
        Some("acquire" | "lock") => Function::Acquire,
        Some("release" | "unlock") => Function::Release,
        // Knossos's multi-register spells its steps out. Elle's transactions have `r`, `w` and `append`.
        Some("txn") | None if let Datum::List(steps) = &record.value => {
            let is_of_elle = |step: &Datum| matches!(step, Datum::List(parts) if matches!(parts.first().and_then(Datum::name), Some("r" | "w" | "append")));
            match (steps.iter().any(is_of_elle), &record.function) {
                (true, _) => return Err(Problem::Transactions),
                (false, Datum::Nil) => return Err(Problem::MissingField("f")),
                (false, _) => Function::Batch,
            }
        }
        Some("txn" | "transfer") => return Err(Problem::Transactions),
        _ if record.function == Datum::Nil => return Err(Problem::MissingField("f")),
        _ => {
            return Err(Problem::UnknownFunction(excerpt(
                &record.function.clone().into_value().to_string(),
            )));
        }
    })
}

/// Whether values are `[key value]`, as `jepsen.independent` and Maelstrom write them. A read's invocation or a `cas`
/// tells that from a register that holds pairs.
fn has_tuples(calls: &[Call]) -> bool {
    let tells = |call: &Call| match (call.function, &call.argument) {
        (Function::Read, Datum::List(pair)) => matches!(pair[..], [_, Datum::Nil]),
        (Function::Cas, Datum::List(pair)) => {
            matches!(&pair[..], [key, Datum::List(_)] if !matches!(key, Datum::List(_) | Datum::Nil))
        }
        (Function::Acquire | Function::Release, Datum::List(pair)) => pair.len() == 2,
        _ => false,
    };
    calls
        .iter()
        .any(|call| call.key == Datum::Nil && tells(call))
}

fn operation(call: Call, has_tuples: bool) -> Result<Operation, Error> {
    let is_observation = matches!(call.function, Function::Read | Function::Batch);
    let (has_result, mut line) = (call.result.is_some(), call.origin.invoked);
    let value = match call.result {
        Some(result) if is_observation => {
            line = call.origin.completed.map_or(line, |(line, _)| line);
            result
        }
        _ => call.argument,
    };
    let bad = |value: Datum| {
        let name = call.name.name().unwrap_or("txn").to_owned();
        Problem::BadValue(name, excerpt(&value.into_value().to_string())).at(line)
    };
    let [key, value] = if has_tuples {
        parts(value).map_err(bad)?
    } else {
        [call.key, value]
    };
    let read = |value: Datum| Action::Read(has_result.then(|| value.into_value()));
    let action = match (call.function, value) {
        (Function::Read, value) => read(value),
        (Function::Write, value) => Action::Write(value.into_value()),
        (Function::Delete, _) => Action::Write(Value::Nil),
        (Function::Cas, value) => {
            let [from, to] = parts(value).map_err(bad)?;
            Action::Cas(from.into_value(), to.into_value())
        }
        (Function::Append, Datum::Text(suffix)) => Action::Append(suffix.into_owned()),
        (Function::Acquire, _) => Action::Acquire,
        (Function::Release, _) => Action::Release,
        (Function::Batch, Datum::List(steps)) => {
            let steps = steps.into_iter().map(|step| {
                let [function, key, value] = parts(step).map_err(bad)?;
                match function.name() {
                    Some("read") => Ok((key.into_value(), read(value))),
                    Some("write") => Ok((key.into_value(), Action::Write(value.into_value()))),
                    _ => Err(bad(Datum::List(vec![function, key, value]))),
                }
            });
            Action::Batch(steps.collect::<Result<_, Error>>()?)
        }
        (Function::Append | Function::Batch, value) => return Err(bad(value)),
    };
    Ok(Operation::new(action, call.invoked, call.outcome).on(key.into_value()))
}

/// The items of a list of exactly `N`; otherwise the datum itself.
fn parts<const N: usize>(datum: Datum) -> Result<[Datum; N], Datum> {
    match datum {
        Datum::List(items) => items.try_into().map_err(Datum::List),
        other => Err(other),
    }
}
