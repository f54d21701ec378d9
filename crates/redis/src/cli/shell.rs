//! `redis-cli` as a command of a shell: options, a command, and what it exits with.

use std::collections::BTreeMap;

use super::{Cli, Printed, Style};
use crate::network::Network;
use crate::{Bytes, Reply};

/// The options before the command.
struct Options {
    port: u16,
    database: i64,
    times: i64,
    style: Style,
    fails: bool,
    takes_stdin: bool,
    script: Option<String>,
}

impl Cli {
    /// Runs `redis-cli` with its words from a shell, with what stands on its standard input and the files around it. `is_piped`: its
    /// output goes to another program.
    pub fn run(
        network: &mut Network,
        words: &[String],
        stdin: Option<&str>,
        files: &BTreeMap<String, String>,
        is_piped: bool,
    ) -> Printed {
        let (options, words) = match read(words, is_piped) {
            Ok(read) => read,
            Err(wrong) => return failed(wrong),
        };
        let mut cli = Cli::new(options.port);
        cli.database = options.database;
        let mut command: Vec<Bytes> = words.iter().map(|word| word.as_bytes().to_vec()).collect();
        if options.takes_stdin {
            command.push(stdin.unwrap_or_default().as_bytes().to_vec());
        }
        if let Some(file) = &options.script {
            let Some(text) = files.get(file) else {
                return failed(format!(
                    "Can't open file '{file}': No such file or directory\n"
                ));
            };
            command = script(text, &words);
        }
        let mut printed = Printed::default();
        if command.is_empty() {
            for line in stdin.unwrap_or_default().lines() {
                let line = cli.typed(network, line, options.style);
                printed.stdout += &line.stdout;
                printed.hangs |= line.hangs;
                if line.exit.is_some() {
                    break;
                }
            }
            printed.exit = Some(0);
            return printed;
        }
        for _ in 0..options.times {
            let before = printed.stdout.len();
            let reply = cli.send(network, &command, options.style, &mut printed);
            match reply {
                None => {
                    printed.stderr = printed.stdout.split_off(before);
                    printed.exit = Some(1);
                    return printed;
                }
                Some(Reply::Error(text)) if options.fails => {
                    printed.stdout.truncate(before);
                    printed.stderr = format!("{text}\n");
                    printed.exit = Some(1);
                    return printed;
                }
                Some(_) => {}
            }
        }
        printed.exit = Some(0);
        printed
    }
}

fn failed(stderr: String) -> Printed {
    Printed {
        stderr,
        exit: Some(1),
        ..Printed::default()
    }
}

fn read(words: &[String], is_piped: bool) -> Result<(Options, Vec<String>), String> {
    let mut options = Options {
        port: 6379,
        database: 0,
        times: 1,
        style: if is_piped {
            Style::Raw
        } else {
            Style::Terminal
        },
        fails: false,
        takes_stdin: false,
        script: None,
    };
    let mut words = words.iter();
    let mut rest = Vec::new();
    while let Some(word) = words.next() {
        let wrong = || format!("Unrecognized option or bad number of args for: '{word}'\n");
        let number = |words: &mut std::slice::Iter<String>| {
            let number = words.next().ok_or_else(wrong)?;
            // As `atoi` reads it.
            Ok::<i64, String>(number.parse().unwrap_or(0))
        };
        match word.as_str() {
            "-h" | "-i" | "-a" | "--user" | "--pass" => {
                words.next().ok_or_else(wrong)?;
            }
            "-p" => options.port = u16::try_from(number(&mut words)?).unwrap_or(0),
            "-n" => options.database = number(&mut words)?,
            "-r" => options.times = number(&mut words)?.clamp(0, super::REPEAT_MAX),
            "-x" => options.takes_stdin = true,
            "-e" => options.fails = true,
            "--raw" => options.style = Style::Raw,
            "--no-raw" => options.style = Style::Terminal,
            "--csv" => options.style = Style::Csv,
            "--json" => options.style = Style::Json,
            "--no-auth-warning" => {}
            "--eval" => options.script = Some(words.next().ok_or_else(wrong)?.clone()),
            option if option.starts_with('-') && option.len() > 1 => return Err(wrong()),
            _ => {
                rest.push(word.clone());
                rest.extend(words.by_ref().cloned());
            }
        }
    }
    Ok((options, rest))
}

/// `--eval FILE k1 k2 , a1 a2`: the comma is a word of its own.
fn script(text: &str, words: &[String]) -> Vec<Bytes> {
    let keys = words.iter().take_while(|word| *word != ",").count();
    let others = words.iter().filter(|word| *word != ",");
    let begin = ["EVAL", text, &keys.to_string()].map(|word| word.as_bytes().to_vec());
    begin
        .into_iter()
        .chain(others.map(|word| word.as_bytes().to_vec()))
        .collect()
}
