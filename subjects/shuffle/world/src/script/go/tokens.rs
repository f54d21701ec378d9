//! Splits Go into tokens. It never fails: the parser refuses a token that it does not know.

/// A 1-based line and column.
pub(super) type Position = (usize, usize);

/// The text of a semicolon that Go implies at the end of a line.
pub(super) const LINE_END: &str = "\n";

/// A token. A qualified name, such as `rand.Intn`, is one token. The last token of a text is empty.
#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub text: &'a str,
    pub at: Position,
}

const KEYWORDS: &str = "break case chan const continue default defer else fallthrough for func go goto if import \
    interface map package range return select struct switch type var";

/// The operators of several characters, longest first.
const OPERATORS: &str =
    "... <<= >>= .. := ++ -- += -= *= /= %= &= |= ^= == != <= >= && || << >> &^ <-";

/// Whether `word` is in a list that is separated by spaces.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

impl Token<'_> {
    pub(super) fn is_name(self) -> bool {
        self.text.starts_with(starts_name) && !is_among(self.text, KEYWORDS)
    }

    pub(super) fn is_semicolon(self) -> bool {
        matches!(self.text, ";" | LINE_END)
    }

    pub(super) fn ends_line(self) -> bool {
        matches!(self.text, "" | LINE_END)
    }

    fn may_end_statement(self) -> bool {
        let starts_literal = |letter: char| letter.is_ascii_digit() || "\"'`".contains(letter);
        self.is_name()
            || self.text.starts_with(starts_literal)
            || is_among(self.text, "break continue return ++ -- ) ] }")
    }
}

fn starts_name(letter: char) -> bool {
    letter.is_alphabetic() || letter == '_'
}

pub(super) fn split(text: &str) -> Vec<Token<'_>> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut rest = text.trim_start_matches('\u{feff}');
    let mut at = (1, 1);
    loop {
        let (text, after) = rest.split_at(length_of_first(rest));
        let is_blank = text.trim().is_empty() || text.starts_with("//") || text.starts_with("/*");
        let ends_line = text.is_empty() || text.contains('\n');
        if !is_blank {
            tokens.push(Token { text, at });
        } else if ends_line && tokens.last().is_some_and(|last| last.may_end_statement()) {
            tokens.push(Token { text: LINE_END, at });
        }
        if text.is_empty() {
            // The end belongs to the last line that has code.
            let at = tokens.last().map_or(at, |last| last.at);
            tokens.push(Token { text, at });
            return tokens;
        }
        for letter in text.chars() {
            at = match letter {
                '\n' => (at.0 + 1, 1),
                _ => (at.0, at.1 + 1),
            };
        }
        rest = after;
    }
}

/// The length in bytes of the token, comment or white space that `text` starts with.
fn length_of_first(text: &str) -> usize {
    let Some(first) = text.chars().next() else {
        return 0;
    };
    if text.starts_with("//") {
        return text.find('\n').unwrap_or(text.len());
    }
    if let Some(comment) = text.strip_prefix("/*") {
        return comment
            .find("*/")
            .map_or(text.len(), |end| end + "/**/".len());
    }
    if "\"'`".contains(first) {
        let mut is_escaped = false;
        for (index, letter) in text.char_indices().skip(1) {
            if letter == first && !is_escaped {
                return index + 1;
            }
            is_escaped = letter == '\\' && first != '`' && !is_escaped;
        }
        return text.len();
    }
    let is_of_word = |letter: char| starts_name(letter) || letter.is_ascii_digit();
    if is_of_word(first) {
        let ends_word = |&(index, letter): &(usize, char)| match letter {
            '.' => text[index..].starts_with(".."),
            _ => !is_of_word(letter),
        };
        let end = text.char_indices().find(ends_word);
        return end.map_or(text.len(), |(index, _)| index);
    }
    let mut operators = OPERATORS.split(' ');
    let operator = operators.find(|operator| text.starts_with(operator));
    operator.map_or(first.len_utf8(), str::len)
}

/// Whether the tokens are better read as Go than as a faulty program of the script language.
pub(super) fn look_like_go(tokens: &[Token]) -> bool {
    let has = |list: &str| tokens.iter().any(|token| is_among(token.text, list));
    let is_sign = |three: &[Token]| match [three[0].text, three[1].text, three[2].text] {
        ["range", next, _] => next != "(",
        // A tuple assignment, as in `a[i], a[j] = `.
        ["]", ",", _] => three[2].is_name() && has("="),
        [name, ..] => {
            name.starts_with("rand.") || name.ends_with(".Intn") || name.ends_with(".Shuffle")
        }
    };
    has(":= func package")
        || !has("while loop fn") && (has("var ++ --") || tokens.windows(3).any(is_sign))
}
