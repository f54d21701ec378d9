//! Lists of tables, and their joins.

use super::literal::integer;
use super::{Outcome, Parser, unsupported};
use crate::statement::{IndexHint, IndexHintKind};
use crate::transactional::{Join, Origin, ParseError, Relation};

const MAX_RELATIONS: usize = 8;

const HINTS: [(&str, IndexHintKind); 3] = [
    ("USE", IndexHintKind::Use),
    ("FORCE", IndexHintKind::Force),
    ("IGNORE", IndexHintKind::Ignore),
];

impl Parser<'_> {
    pub(super) fn relations(&mut self) -> Outcome<Vec<Relation>> {
        let mut all = Vec::new();
        loop {
            self.joined(&mut all)?;
            if !self.eat(",") {
                return Ok(all);
            }
            self.mark_composite("joins");
        }
    }

    /// All up to the next comma. Joins group from the left, so parentheses at the start change
    /// nothing.
    fn joined(&mut self, all: &mut Vec<Relation>) -> Outcome<()> {
        let mut open = 0;
        let mut next = loop {
            match self.relation()? {
                Some(relation) => break relation,
                None if open < MAX_RELATIONS && self.eat("(") => open += 1,
                None => return Err(nested_joins()),
            }
        };
        loop {
            if all.len() == MAX_RELATIONS {
                let what = format!("more than {MAX_RELATIONS} tables in a join");
                return Err(unsupported(&what));
            }
            all.push(next);
            while open > 0 && self.eat(")") {
                open -= 1;
            }
            match self.join()? {
                Some(relation) => next = relation,
                None if open > 0 && self.at_symbol(",") => return Err(nested_joins()),
                None if open > 0 => return Err(self.unexpected()),
                None if self.at_join_condition() => return Err(nested_joins()),
                None => return Ok(()),
            }
        }
    }

    fn join(&mut self) -> Outcome<Option<Relation>> {
        let is_natural = self.eat("NATURAL");
        let is_cross = self.eat("CROSS JOIN");
        let join = if is_cross || self.eat("JOIN") || self.eat("INNER JOIN") {
            Join::Inner
        } else if self.eat("LEFT JOIN") || self.eat("LEFT OUTER JOIN") {
            Join::Left
        } else if self.eat("RIGHT JOIN") || self.eat("RIGHT OUTER JOIN") {
            Join::Right
        } else if self.eat("STRAIGHT_JOIN") {
            Join::Straight
        } else if self.at(&["FULL"]) {
            return Err(unsupported("FULL JOIN"));
        } else if self.eat_one_of(&["CROSS", "INNER", "LEFT", "RIGHT"]) || is_natural {
            self.eat("OUTER");
            return Err(self.unexpected());
        } else {
            return Ok(None);
        };
        self.mark_composite("joins");
        let mut relation = self.relation()?.ok_or_else(nested_joins)?;
        relation.join = join;
        if is_natural {
            relation.using = Some(Vec::new());
        } else if self.at_join_condition() {
            relation.on = self.condition("ON")?;
        } else if self.eat("USING") {
            relation.using = Some(self.tuple(Self::name)?);
        } else if matches!(join, Join::Left | Join::Right) || self.is_postgres() && !is_cross {
            let is_nested = self.at(&["CROSS", "INNER", "JOIN", "LEFT", "RIGHT"]);
            return Err(if is_nested {
                nested_joins()
            } else {
                self.unexpected()
            });
        }
        Ok(Some(relation))
    }

    /// `None` at the parenthesis of a nested join.
    pub(super) fn relation(&mut self) -> Outcome<Option<Relation>> {
        self.refuse(&["LATERAL"], "")?;
        let mut relation = if self.at_symbol("(") {
            self.mark_composite("joins");
            match self.query_in_parentheses(false)? {
                Some(number) => Relation::new(Origin::Query(number)),
                None => return Ok(None),
            }
        } else {
            self.named_relation()?
        };
        self.refuse(&["PARTITION", "WITH"], "FROM .. ")?;
        if self.eat("AS") || self.at_alias() && !self.at(&["TABLESAMPLE"]) {
            relation.alias = Some(self.word()?);
            if self.at_symbol("(") {
                relation.columns = self.optional_names()?;
                self.mark_composite("names for a table's columns");
            }
        }
        if !self.is_postgres() {
            relation.hints = self.index_hints()?;
        }
        Ok(Some(relation))
    }

    /// A table, or a function that gives rows.
    fn named_relation(&mut self) -> Outcome<Relation> {
        // No table has children here.
        let is_only = self.is_postgres() && self.eat("ONLY");
        if is_only {
            self.mark_composite("ONLY");
        }
        let has_parenthesis = is_only && self.eat("(");
        if self.is_postgres() && self.eat("pg_catalog . generate_series") {
            self.mark_extended("the schema pg_catalog");
            self.next -= 1;
        }
        let name = self.table_name()?;
        if has_parenthesis {
            self.expect(")")?;
        }
        if self.at_symbol("(") {
            if self.previous().is("CAST") {
                return Err(unsupported("a cast in this place"));
            } else if !name.eq_ignore_ascii_case("generate_series") {
                let what = format!("the function {} in FROM", name.to_ascii_uppercase());
                return Err(unsupported(&what));
            }
            self.mark_composite("generate_series");
            return Ok(Relation::new(Origin::Series(self.optional_expressions()?)));
        }
        let Some(series) = sequence(&name).filter(|_| !self.is_postgres()) else {
            return Ok(Relation::new(Origin::Table(name)));
        };
        self.mark_composite("sequences as tables");
        Ok(Relation {
            alias: Some(name),
            columns: vec!["seq".to_owned()],
            ..Relation::new(series)
        })
    }

    fn index_hints(&mut self) -> Outcome<Vec<IndexHint>> {
        let mut hints = Vec::new();
        while let Some(&(_, kind)) = HINTS.iter().find(|(word, _)| self.eat(word)) {
            if !self.eat("KEY") {
                self.expect("INDEX")?;
            }
            if self.at(&["FOR"]) {
                return Err(unsupported("FOR in an index hint"));
            }
            let indexes = if self.eat("( )") {
                Vec::new()
            } else {
                self.tuple(Self::word)?
            };
            hints.push(IndexHint { kind, indexes });
        }
        Ok(hints)
    }

    /// Whether the ON of a join comes next, and not that of an upsert.
    fn at_join_condition(&self) -> bool {
        let is_upsert = self.at_phrase("ON DUPLICATE KEY")
            || self.at_phrase("ON CONFLICT") && self.peek(2).is_in(&["(", "DO", "ON"]);
        self.at(&["ON"]) && !is_upsert
    }
}

fn nested_joins() -> ParseError {
    unsupported("nested joins")
}

/// MariaDB's tables `seq_1_to_9` and `seq_1_to_9_step_2`.
fn sequence(name: &str) -> Option<Origin> {
    let (first, rest) = name.strip_prefix("seq_")?.split_once("_to_")?;
    let (last, step) = rest.split_once("_step_").unwrap_or((rest, "1"));
    let number = |digits: &str| digits.parse::<u32>().ok().map(i64::from);
    let bounds = [number(first)?, number(last)?, number(step)?];
    (bounds[0] <= bounds[1] && bounds[2] > 0).then(|| Origin::Series(bounds.map(integer).into()))
}
