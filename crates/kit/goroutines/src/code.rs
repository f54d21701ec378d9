//! The bytecode: instructions for a stack machine, a list for each function.

use std::cell::OnceCell;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use crate::Value;
use crate::debug::DebugInfo;
use crate::digest::Ignored;
use crate::machine::Block;
use crate::types::{Numeric, Type};

/// The first heap address. Lower addresses belong to named variables.
pub(crate) const HEAP: usize = 1 << 24;

/// A compiled function.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Code {
    pub name: String,
    /// The number of variables in its frame, parameters first.
    pub slots: usize,
    /// The instructions, each with its line. Library code has line 0, and counts as the line that called it.
    pub instructions: Vec<(Instruction, u32)>,
    /// For each instruction, its translation and that of the following ones, once a process has run from there.
    pub translations: Ignored<Vec<OnceCell<Block>>>,
    /// Where a panic continues: at the deferred calls, which are followed by the return.
    pub epilogue: usize,
    /// Whether this is a library function or a generated wrapper, rather than user code.
    pub is_library: bool,
    /// Whether its memory accesses are not steps, as in the library packages that are safe for concurrent use.
    pub is_quiet: bool,
    /// The boundaries of the statements of each block, if printing is to be marked.
    pub blocks: Vec<Vec<Boundary>>,
    /// In that case, also what its calls and appends work on, by their positions.
    pub targets: BTreeMap<usize, CallTarget>,
    /// Only the user's functions in a traced program have it.
    pub debug: Option<Box<DebugInfo>>,
}

/// A place before or after a statement: the next instruction, and the number of slots so far.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Boundary {
    pub at: usize,
    pub slots: usize,
}

/// What a call or an append works on.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CallTarget {
    /// The position of the instruction that gives the function, unless the program computes that.
    pub function: Option<usize>,
    /// The instructions of the receiver, or else of the first argument, and its type.
    pub operand: Range<usize>,
    pub kind: Type,
}

/// Code that only prints. See `compile/printing.rs`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Print {
    /// The position of its [`Instruction::EndPrint`].
    pub end: usize,
    pub may_skip: bool,
    /// The number of results of a print function. `None` for the user's statements.
    pub results: Option<u8>,
    /// Whether it is a print only if its first argument is a file.
    pub takes_writer: bool,
}

/// An allocation site.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Site {
    /// The name that steps show for this memory.
    pub name: Rc<str>,
    /// For a slice, the type of its elements.
    pub kind: Type,
    pub storage: Storage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Storage {
    /// A named variable of one cell, which is always treated as shared.
    Variable,
    /// A heap object that is shared from the start.
    Shared,
    /// A heap object that is private until another goroutine can reach it.
    Private,
    /// Like `Private`, for the backing array of a slice.
    Elements,
}

/// One instruction. Operands are taken from the stack, the last on top, and the results are left there.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Instruction {
    Constant(Value),
    Local(usize),
    SetLocal(usize),
    Duplicate,
    Drop,
    Swap,
    Jump(usize),
    Unless(usize),
    Not,
    Negate(Numeric),
    Binary(Operator, Numeric),
    /// Converts the number at this depth of the stack.
    Convert {
        from: Numeric,
        to: Numeric,
        depth: usize,
    },
    /// Puts the value at this depth of the stack into an interface.
    Box(Type, usize),
    /// A type assertion. If the static type is given, it panics on failure; otherwise it also pushes whether it
    /// succeeded.
    Assert(Type, Option<Type>),
    /// Extracts part of a struct, given an offset and a number of cells.
    Part(usize, usize),
    /// Takes a struct and a part, and replaces the cells at an offset.
    SetPart(usize),
    /// Takes an array with this length and this many cells per element, and an index.
    Element(usize, usize),
    /// Bundles this many operands for package `fmt`, without allocating a slice.
    Bundle(usize),

    /// Allocates at a site and pushes the address. The flag says whether it pops an initial value.
    Allocate(usize, bool),
    /// Moves the variable of a slot to new memory from a site: each iteration of a loop has its own.
    Renew(usize, usize),
    /// Loads from an address. Never a step if the flag is false, which means that nothing in the program writes there.
    Load(Type, bool),
    /// Takes a value and an address.
    Store(Type),
    /// Adds to an address.
    Offset(usize),
    /// Turns the address of an array with this length into a slice.
    View(usize),
    Collection(Collection),

    /// A closure: its function, and for each captured variable the slot here and in its own frame.
    Closure(usize, Vec<(usize, usize)>),
    /// Turns an interface into one of its methods and the receiver.
    Method(Rc<str>),
    /// Pops a function and this many arguments, and calls it.
    Call(usize),
    /// A call that replaces the current frame, so that a wrapper does not hide its target from `recover`.
    TailCall(usize),
    Go(usize),
    Defer(usize),
    RunDeferred,
    /// Returns this many results.
    Return(usize),
    Panic,
    Recover,
    BeginPrint(Print),
    EndPrint,
    /// Pushes the count of instructions. See `compile/prices.rs`.
    StartMeter,
    /// Removes that count from this depth of the stack, and charges the price in place of what was
    /// executed since.
    StopMeter {
        depth: usize,
        price: isize,
    },
    /// Shows the race detector a read of this many cells at the address on the stack. It counts for
    /// nothing.
    NoteRead(usize),
    /// The end of `main`.
    Finish,

    /// Pops a capacity, and makes a channel with this element type.
    MakeChannel(Type),
    ChannelLength,
    /// Takes a channel and a value.
    Send,
    /// Pushes the received value, and whether it was sent (`ok`).
    Receive,
    Close,
    /// For each case, pops a channel and either a value to send or `Empty`. Pushes the received value, whether it was
    /// sent, and the case's index; the index after the last case means the default.
    Select {
        sends: Vec<bool>,
        default: bool,
    },
    /// Calls a built-in library function with this many arguments.
    Native(Native, usize),
}

/// An instruction on a string, a slice or a map.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Collection {
    /// The length of a string or a slice.
    Length,
    /// The capacity of a slice or a channel.
    Capacity,
    /// Pops a slice with this many cells per element, and an index; pushes the address. For a string, it pushes the
    /// byte.
    Index(usize),
    /// Pops a string or a slice with this many cells per element, and three bounds that may be nil.
    Slice(usize),
    /// Pops a string and an index, and pushes a rune and its width.
    Decode,
    /// `string(rune)`
    Encode,
    /// Converts a string to bytes or runes, allocated at a site.
    Split(usize),
    /// Converts a slice of bytes or runes to a string.
    Join(Type),
    /// Takes a length and a capacity, and allocates at a site.
    MakeSlice(usize),
    /// Pops this many elements, and allocates at a site.
    Literal(usize, usize),
    /// Pops a slice and this many elements; grows the slice at a site.
    Append(usize, usize),
    /// Takes two slices, or a slice and a string; grows the first at a site.
    Extend(usize),
    Copy(Type),
    Clear(Type),
    /// Pops the size of `make(map[K]V, size)`.
    SizeHint,
    MakeMap(usize),
    /// Pops a map with this element type, and a key; pushes the element, and whether it exists.
    Get(Type),
    /// Takes an element, a map and a key.
    Set,
    Delete,
    MapLength,
    ClearMap,
    /// Pops a map, the previous key and whether there is one; pushes a key, its element, and whether they exist.
    Next,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    And,
    Or,
    Xor,
    AndNot,
    ShiftLeft,
    ShiftRight,
    Min,
    Max,
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

impl Operator {
    pub(crate) fn of(sign: &str) -> Operator {
        match sign {
            "+" => Operator::Add,
            "-" => Operator::Subtract,
            "*" => Operator::Multiply,
            "/" => Operator::Divide,
            "%" => Operator::Remainder,
            "&" => Operator::And,
            "|" => Operator::Or,
            "^" => Operator::Xor,
            "&^" => Operator::AndNot,
            "<<" => Operator::ShiftLeft,
            ">>" => Operator::ShiftRight,
            "min" => Operator::Min,
            "max" => Operator::Max,
            "==" => Operator::Equal,
            "!=" => Operator::NotEqual,
            "<" => Operator::Less,
            "<=" => Operator::LessOrEqual,
            ">" => Operator::Greater,
            ">=" => Operator::GreaterOrEqual,
            _ => panic!("{sign} is not an operator"),
        }
    }

    /// The result of a comparison whose operands have this order; `None` for any other operator.
    pub(crate) fn compare(self, order: Option<Ordering>) -> Option<bool> {
        Some(match self {
            Operator::Equal => order.is_some_and(Ordering::is_eq),
            Operator::NotEqual => !order.is_some_and(Ordering::is_eq),
            Operator::Less => order.is_some_and(Ordering::is_lt),
            Operator::LessOrEqual => order.is_some_and(Ordering::is_le),
            Operator::Greater => order.is_some_and(Ordering::is_gt),
            Operator::GreaterOrEqual => order.is_some_and(Ordering::is_ge),
            _ => return None,
        })
    }

    pub(crate) fn on_floats(self, a: f64, b: f64) -> f64 {
        match self {
            Operator::Add => a + b,
            Operator::Subtract => a - b,
            Operator::Multiply => a * b,
            Operator::Divide => a / b,
            _ if a.is_nan() || b.is_nan() => f64::NAN,
            _ if a.total_cmp(&b).is_lt() == (self == Operator::Min) => a,
            _ => b,
        }
    }
}

/// A library function that is built into the machine. Each is documented where the library declares it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Native {
    Sync(Sync),
    Atomic(Atomic, Numeric),
    Timing(Timing),
    Pure(Pure),
    Query(Query),
    Reflect(crate::reflect::Reflect),
    Host(Host),
    Write,
    Render,
    Wrapped,
    Crash,
    Exit,
    ExitGoroutine,
    Yield,
    CountGoroutines,
    Random,
    AssignError,
    SwapElements,
}

/// A function of package `host`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Host {
    Call,
    Notify,
    Seeded,
    Standalone,
}

/// An operation of package `sync` on the variable whose address is the first argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sync {
    Lock,
    TryLock,
    Unlock,
    ReadLock,
    TryReadLock,
    ReadUnlock,
    /// Locking for writing takes two steps: blocking new readers, then waiting for the current ones.
    Announce,
    WriteLock,
    TryWriteLock,
    WriteUnlock,
    Add,
    Wait,
    BeginOnce,
    EndOnce,
    Enqueue,
    Park,
    Signal,
    Broadcast,
}

/// An operation of package `sync/atomic`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Atomic {
    Add,
    Load,
    Store,
    Swap,
    CompareAndSwap,
}

/// An operation of package `time` or `context`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timing {
    Now,
    Sleep,
    StartTimer,
    StopTimer,
    ResetTimer,
    Link,
    Cancel,
    Reason,
}

/// A function whose result depends only on its arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pure {
    Sqrt,
    Floor,
    Sin,
    Cos,
    Atan2,
    Log1p,
    Pow,
    Digest,
    Crc32,
    FirstNumbers,
    FloatBits,
    FloatFromBits,
    ParseFloat,
    IndexOf,
    ToUpper,
    ToLower,
    Classify,
    IsComparable,
    SliceLength,
}

/// What the library learns about the run, without taking a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Query {
    IsConcurrent,
    HasStoredSeeds,
    SharedState,
    ClockStart,
    NoteNanoseconds,
    TakeReading,
}
