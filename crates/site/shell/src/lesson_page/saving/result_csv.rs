//! Saves all rows of the latest query as CSV. It belongs to the optional part `export`, so call it only through
//! [`super::export`].

use charts::{csv_line, csv_start, grouped};
use gloo::timers::future::TimeoutFuture;
use lesson::say;
use page_model::shortened;
use wasm_bindgen_futures::spawn_local;

use crate::components::{download, show_notice};
use crate::lesson_page::host::{SLICE_MS, now};
use stage_kit::QueryResult;

/// Saves the file in the background, and then says what it holds.
pub(crate) fn save(name: String, result: Option<QueryResult>) {
    let Some(result) = result else {
        return show_notice(|lang| {
            lang.say(
                "There is no result to export yet. Run a query first.",
                "还没有可导出的结果。请先运行一条查询。",
            )
        });
    };
    spawn_local(async move {
        let statement = shortened(result.statement().to_owned());
        let saved = text(result).await.and_then(|(csv, rows)| {
            let saved = download::save(&name, "text/csv", &csv);
            saved.map(|()| rows).map_err(|it| format!("{it:?}"))
        });
        show_notice(|lang| match &saved {
            Ok(rows) => {
                let (count, noun) = (grouped(*rows), if *rows == 1 { "row" } else { "rows" });
                say!(
                    lang,
                    "Exported the whole result, {count} {noun}, of: {statement}",
                    "已导出完整结果，共 {count} 行：{statement}",
                )
            }
            Err(why) => say!(
                lang,
                "The result was not exported: {why}",
                "结果没有导出：{why}",
            ),
        });
    });
}

/// The file's text and its number of rows.
async fn text(mut result: QueryResult) -> Result<(String, u64), String> {
    let mut slice = now();
    let (columns, rows) = loop {
        match result.step()? {
            Some(rows) => break rows,
            None => yield_if_due(&mut slice).await,
        }
    };
    let (mut csv, mut count) = (csv_start(&columns), 0);
    for row in rows {
        csv.push_str(&csv_line(&row));
        count += 1;
        if count % 256 == 0 {
            yield_if_due(&mut slice).await;
        }
    }
    Ok((csv, count))
}

async fn yield_if_due(slice: &mut f64) {
    if now() - *slice > SLICE_MS {
        TimeoutFuture::new(0).await;
        *slice = now();
    }
}
