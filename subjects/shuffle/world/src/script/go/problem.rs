//! Why a Go program is refused or stops, in both languages.

use super::tokens::{LINE_END, Position};
use crate::script::ScriptError;
use crate::script::language::BuiltinError;
use crate::script::strings::{Message, both, builtin_message, endless, too_large};

pub(super) type Fallible<T> = Result<T, Box<ScriptError>>;

#[derive(Clone, Copy, Debug)]
pub(super) enum Problem<'a> {
    /// A token that the parser cannot continue with. It may well be valid Go.
    Unsupported(&'a str),
    /// A feature that no single token names, in English and Chinese.
    Feature(&'a str, &'a str),
    /// An opening bracket without its closing one.
    Unclosed(&'a str),
    Unopened(&'a str),
    Undeclared(&'a str),
    /// A random function whose outcomes are too many to enumerate.
    WideDraw(&'a str),
    OwnSeed(&'a str),
    /// A parameter of the shuffle that the laboratory has no value for.
    Parameter(&'a str),
    NoList,
    TwoShuffles(&'a str, &'a str),
    /// Too many or too few values or arguments.
    Count,
    /// An operand of a type that the operation does not take here.
    Operand,
    /// A panic, in Go's words.
    Panic(&'a str),
    Draw(BuiltinError),
    Endless,
    TooLarge,
    TooDeep,
}

impl Problem<'_> {
    pub(super) fn at<T>(self, position: Position) -> Fallible<T> {
        Err(self.boxed(position))
    }

    fn boxed(self, position: Position) -> Box<ScriptError> {
        Box::new(ScriptError::at(position, self.message()))
    }

    fn message(self) -> Message {
        // `…` stands for the name. Templates take less code than a `format!` for each message.
        let (name, en, zh) = match self {
            Problem::Unsupported("") => (
                "",
                "the program ends too early; a `}` may be missing",
                "程序在这里意外结束，可能缺少 `}`",
            ),
            Problem::Unsupported(LINE_END) => (
                "",
                "the line ends before its statement does",
                "这一行结束了，但语句还不完整",
            ),
            Problem::Unsupported(text) => (
                text,
                "`…` is not supported here: only a small part of Go is",
                "这里不支持 `…`：目前只支持 Go 的一小部分",
            ),
            Problem::Feature(en, zh) => {
                return both(
                    [en, " are not supported here"].concat(),
                    ["这里不支持", zh].concat(),
                );
            }
            Problem::Unclosed(bracket) => (bracket, "this `…` is not closed", "这个 `…` 没有闭合"),
            Problem::Unopened(bracket) => (
                bracket,
                "this `…` has no opening bracket",
                "这个 `…` 没有对应的左括号",
            ),
            Problem::Undeclared(name) => (
                name,
                "`…` is not declared here; a bare loop gets one list, `n` and `k`, and a function only its parameters",
                "这里没有声明 `…`；单独的循环可以使用一个列表、`n` 和 `k`，函数只能使用自己的参数",
            ),
            Problem::WideDraw(name) => (
                name,
                "`…` is not supported, because it has too many outcomes to enumerate; draw with `rand.Intn(n)`",
                "不支持 `…`，因为它的结果太多，无法枚举；请用 `rand.Intn(n)`",
            ),
            Problem::OwnSeed(name) => (
                name,
                "`…` with a seed of your own is not supported, because each trial is given its generator; leave the call out",
                "不支持用 `…` 自行指定种子，因为每次试验都会提供随机数生成器；请去掉这个调用",
            ),
            Problem::Parameter(name) => (
                name,
                "there is no value for the parameter `…`; a shuffle can take one slice, `n`, `k`, a `*rand.Rand` and a `func(int) int`",
                "无法为参数 `…` 提供值；洗牌函数可以接收一个切片、`n`、`k`、`*rand.Rand` 和 `func(int) int`",
            ),
            Problem::NoList => (
                "",
                "no shuffle was found; write a loop over a list that it does not declare, such as `a`, or a function that shuffles or returns a slice",
                "没有找到洗牌代码；请写一个循环，直接使用列表（例如 `a`）而不声明它，或者写一个打乱或返回切片的函数",
            ),
            Problem::TwoShuffles(first, second) => {
                return both(
                    format!("both `{first}` and `{second}` could be the shuffle; keep one of them"),
                    format!("`{first}` 和 `{second}` 都可能是洗牌函数；请只保留一个"),
                );
            }
            Problem::Count => (
                "",
                "this number of values is not supported here",
                "这里不支持这个数量的值",
            ),
            Problem::Operand => (
                "",
                "a value of this type is not supported here",
                "这里不支持这种类型的值",
            ),
            Problem::Panic(words) => (words, "the program panics: …", "程序发生 panic：…"),
            Problem::Draw(error) => return builtin_message(error),
            Problem::Endless => return endless(),
            Problem::TooLarge => return too_large(),
            Problem::TooDeep => (
                "",
                "calls or blocks are nested too deeply",
                "调用或代码块嵌套太深",
            ),
        };
        both(en.replace('…', name), zh.replace('…', name))
    }
}
