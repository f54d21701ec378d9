//! A notebook in the hash of a link, which no server sees.
//!
//! ```text
//!   #notebook=eJxTVnAvSk0syS9S.1
//!             |                version of this format
//!             its text, compressed with zlib, in Base64 for URLs
//! ```
//!
//! Later releases must read this too. The checksum of zlib finds a link that was cut or changed.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lesson::format::notebook::TEXT_MAX;
use lesson::{Sentence, say};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};

/// How such a hash begins.
pub const PREFIX: &str = "#notebook=";

const VERSION: u32 = 1;

/// The longest link that is offered for sharing. Mail programs and browsers take this many characters.
pub const LINK_MAX: usize = 32_000;

/// The hash that holds a text.
#[must_use]
pub fn encode(text: &str) -> String {
    let compressed = URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(text.as_bytes(), 6));
    format!("{PREFIX}{compressed}.{VERSION}")
}

/// The text in a hash.
///
/// # Errors
/// The hash is damaged, is of a later version, or holds more than a notebook may have.
pub fn decode(hash: &str) -> Result<String, Sentence> {
    let damaged = || {
        Sentence::from([
            "this link is incomplete or damaged. Chat programs cut long links, so ask its author for the file",
            "这个链接不完整或已损坏。聊天软件会截断长链接，请向作者索要文件",
        ])
    };
    let fields = hash.strip_prefix(PREFIX).and_then(|it| it.rsplit_once('.'));
    let (compressed, version) = fields.ok_or_else(damaged)?;
    match version.parse() {
        Ok(VERSION) => {}
        Ok(later) if later > VERSION => {
            return Err([
                "this link is from a later release; reload the page to update it",
                "这个链接来自更新的版本；请重新载入页面以完成更新",
            ]
            .into());
        }
        _ => return Err(damaged()),
    }
    let compressed = URL_SAFE_NO_PAD.decode(compressed).map_err(|_| damaged())?;
    let bytes = decompress_to_vec_zlib_with_limit(&compressed, TEXT_MAX + 1).map_err(|error| {
        let most = TEXT_MAX / 1000;
        match error.status {
            TINFLStatus::HasMoreOutput => say!(
                "a notebook may have {most} KB, and this link holds more",
                "笔记本最多 {most} KB，这个链接里的内容超过了"
            ),
            _ => damaged(),
        }
    })?;
    lesson::text::read(&bytes).map_err(|_| damaged())
}
