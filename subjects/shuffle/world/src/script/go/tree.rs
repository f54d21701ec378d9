//! A compiled Go program. A variable is its index among those in scope.

use super::tokens::Position;

pub(super) struct Code {
    /// The declared functions; `None` for those that the shuffle never calls.
    pub functions: Vec<Option<Function>>,
    /// The code that runs, as a function of the list, `n` and `k`. It returns the result.
    pub start: Function,
}

pub(super) struct Function {
    pub parameters: usize,
    pub body: Vec<Statement>,
}

pub(super) enum Statement {
    Block(Vec<Statement>),
    Evaluate(Expression),
    Assign(Vec<Target>, Vec<Expression>),
    /// `x += y` or `x++`.
    Update(Operator, Expression, Expression),
    If(Expression, Vec<Statement>, Vec<Statement>),
    Loop {
        /// The first of the variables that the loop's header declares.
        first_variable: usize,
        condition: Expression,
        post: Vec<Statement>,
        body: Vec<Statement>,
    },
    /// Declares two variables: the index, which starts at `from`, and the element.
    Range {
        from: Expression,
        over: Expression,
        body: Vec<Statement>,
    },
    Break,
    Continue,
    Return(Expression),
}

pub(super) enum Target {
    /// A variable that the assignment declares.
    New,
    /// `_`.
    Blank,
    Existing(Expression),
}

pub(super) struct Expression {
    pub at: Position,
    pub form: Form,
}

pub(super) enum Form {
    Constant(Value),
    Variable(usize),
    Closure(Function),
    Binary(Operator, Box<[Expression; 2]>),
    Index(Box<[Expression; 2]>),
    Apply(Operation, Vec<Expression>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operator {
    Or,
    And,
    Equal,
    Unequal,
    Less,
    AtMost,
    Greater,
    AtLeast,
    Add,
    Subtract,
    BitOr,
    BitXor,
    Multiply,
    Divide,
    Remainder,
    ShiftLeft,
    ShiftRight,
    BitAnd,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operation {
    /// The first operand is the function.
    Call,
    /// `a[low:high]`; `high` is optional.
    Slice,
    /// The operands are the zero value, the length and perhaps the capacity.
    MakeSlice,
    /// The first operand is the zero value.
    MakeMap,
    Append,
    /// `append(a, b...)`.
    AppendAll,
    Clone,
    Copy,
    Len,
    Min,
    Max,
    Convert,
    Panic,
    Intn,
    Perm,
    Shuffle,
    Swap,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Value {
    Int(i64),
    Bool(bool),
    Slice(Slice),
    /// An index into the machine's maps.
    Map(usize),
    /// An index into [`Code::functions`].
    Function(usize),
    /// An index into the machine's closures.
    Closure(usize),
    /// The trial's generator, as a `*rand.Rand` or as a `func(int) int`.
    Generator,
}

/// A window on the machine's memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Slice {
    pub start: usize,
    pub len: usize,
    pub capacity: usize,
}

/// `nil`, which is also the zero value of every type but numbers and booleans.
pub(super) const NIL: Value = Value::Slice(Slice {
    start: 0,
    len: 0,
    capacity: 0,
});

/// The variables that [`Code::start`] begins with.
pub(super) const LIST: usize = 0;
pub(super) const LENGTH: usize = 1;
pub(super) const SWAPS: usize = 2;

impl Form {
    pub(super) fn at(self, at: Position) -> Expression {
        Expression { at, form: self }
    }
}
