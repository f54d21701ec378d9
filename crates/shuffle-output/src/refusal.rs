//! Why a text gets no verdict, and the lines that can be skipped without one.

use lesson::{Lang, say};

use crate::records::Record;
use crate::wording::{grouped, shown};
use crate::{MAX_ELEMENTS, MAX_RECORD};

/// The most lines of a header, and of a footer.
const MAX_STRAYS: usize = 10;

/// The letters of a line that a message quotes.
const QUOTED: usize = 60;

/// Each number is a line.
#[derive(Debug)]
pub(crate) enum Refusal {
    Empty,
    NotText,
    TooLong(u64),
    TooManyElements(u64),
    TooManyTrials(u64),
    Elided(u64),
    Unknown(u64, String),
    Stray(u64, String),
    Surplus(u64, String),
    Decorated(u64, String),
    Labels(u64, u64),
    /// Whole lists, with one element in each line.
    Vertical,
}

impl Refusal {
    pub(crate) fn unknown((line, record): &Record) -> Refusal {
        Refusal::Unknown(*line, shown(record, QUOTED))
    }

    pub(crate) fn surplus((line, record): &Record) -> Refusal {
        Refusal::Surplus(*line, shown(record, QUOTED))
    }

    pub(crate) fn decorated((line, record): &Record) -> Refusal {
        Refusal::Decorated(*line, shown(record, QUOTED))
    }

    pub(crate) fn words(&self, lang: Lang) -> String {
        let [elements, bytes] = [MAX_ELEMENTS, MAX_RECORD].map(|it| grouped(it as u64));
        match self {
            Refusal::Empty => say!(
                lang,
                "The input is empty. Check that your program ran, and that it prints to standard output.",
                "输入是空的。请确认程序已经运行，并且结果写到了标准输出。"
            ),
            Refusal::NotText => say!(
                lang,
                "This is not plain text. Unpack an archive first, and save a spreadsheet as CSV.",
                "这不是纯文本。压缩文件请先解压，电子表格请另存为 CSV。"
            ),
            Refusal::TooLong(line) => say!(
                lang,
                "Line {line}, or the list that it opens, is longer than the limit of {bytes} bytes. Print one order per line.",
                "第 {line} 行（或从它开始的列表）超过了 {bytes} 字节的上限。请每行输出一个顺序。"
            ),
            Refusal::TooManyElements(line) => say!(
                lang,
                "Line {line} exceeds the limit of {elements} different elements. Shuffle a shorter list.",
                "第 {line} 行超过了 {elements} 个不同元素的上限。请改用较短的列表。"
            ),
            Refusal::TooManyTrials(line) => say!(
                lang,
                "At line {line}, the counts exceed the limit of a trillion shuffles.",
                "到第 {line} 行为止，计数之和超过了一万亿次洗牌的上限。"
            ),
            Refusal::Elided(line) => say!(
                lang,
                "In line {line}, the printer has left out a part of the list. Join the elements with commas yourself, and print that.",
                "第 {line} 行的列表在输出时被省略了一部分。请自己用逗号连接各个元素再输出。"
            ),
            Refusal::Unknown(line, text) => say!(
                lang,
                "Line {line} is neither an order nor a count: `{text}`. Print one order per line, with all elements and commas between them. Or print one name and one count per line, such as `s0: 1667`. Percentages and rows of several counts are not read.",
                "第 {line} 行既不是一个顺序，也不是一个计数：`{text}`。请每行输出一个顺序，包含全部元素，并用逗号分隔；也可以每行输出一个名字和一个次数，例如 `s0: 1667`。不支持百分比，也不支持一行有多个次数。"
            ),
            Refusal::Stray(line, text) => say!(
                lang,
                "Line {line} is unlike the others: `{text}`. Remove such lines, or print them to standard error.",
                "第 {line} 行与其他行的格式不同：`{text}`。请删掉这类行，或者把它们输出到标准错误。"
            ),
            Refusal::Surplus(line, text) => say!(
                lang,
                "Line {line}, like nearly all others, has an element twice or a field that is no element: `{text}`. Give each element a name of its own, such as its index, and print nothing else.",
                "第 {line} 行和几乎所有其他行一样，含有重复的元素或不是元素的字段：`{text}`。请给每个元素一个不同的名字（例如它的下标），不要输出其他内容。"
            ),
            Refusal::Decorated(line, text) => say!(
                lang,
                "In line {line} and the others, every second field stays in its place or with the one before, so it may be no element: `{text}`. Print only the elements, with commas between them.",
                "在第 {line} 行和其他各行中，每隔一个字段就有一个位置固定，或者总是跟着前一个字段，它们可能不是元素：`{text}`。请只输出元素，并用逗号分隔。"
            ),
            Refusal::Labels(one, other) => say!(
                lang,
                "Lines {one} and {other} differ before their last list, so they may not both be results of one shuffle. Print one list per line, and only shuffled ones.",
                "第 {one} 行和第 {other} 行在最后一个列表之前的内容不同，它们未必是同一个洗牌的结果。请每行只输出一个列表，并且只输出洗过的。"
            ),
            Refusal::Vertical => say!(
                lang,
                "From line 1 on, each element occurs once before any occurs again, as in whole lists with one element per line. Print each list on one line.",
                "从第 1 行起，每个元素都出现过一次之后才有元素再次出现，像是把整个列表按每行一个元素输出了。请把每个列表输出在一行里。"
            ),
        }
    }
}

/// The lines that are no data. They may stand before and after it, but not within it.
#[derive(Default)]
pub(crate) struct Strays {
    header: Vec<Record>,
    footer: Vec<Record>,
    pub has_data: bool,
}

impl Strays {
    pub(crate) fn skip(&mut self, line: u64, record: &[u8]) -> Result<(), Refusal> {
        // Files that were joined repeat their header.
        if self.header.iter().any(|(_, known)| known == record) {
            return Ok(());
        }
        let skipped = if self.has_data {
            &mut self.footer
        } else {
            &mut self.header
        };
        skipped.push((line, record.to_vec()));
        match skipped.len() > MAX_STRAYS {
            true => Err(stray(&skipped[0])),
            false => Ok(()),
        }
    }

    pub(crate) fn on_data(&mut self) -> Result<(), Refusal> {
        self.has_data = true;
        self.footer.first().map_or(Ok(()), |it| Err(stray(it)))
    }

    pub(crate) fn notes(&self, lang: Lang) -> impl Iterator<Item = String> {
        self.header
            .iter()
            .chain(&self.footer)
            .map(move |(line, record)| {
                let text = shown(record, QUOTED);
                say!(
                    lang,
                    "Skipped line {line}: `{text}`.",
                    "跳过了第 {line} 行：`{text}`。"
                )
            })
    }
}

fn stray((line, record): &Record) -> Refusal {
    Refusal::Stray(*line, shown(record, QUOTED))
}
