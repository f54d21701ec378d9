// The transactions playground: a terminal for each session, and the switch that replays their statements.

import { test } from "node:test";
import assert from "node:assert/strict";
import { shareLink } from "../compat/open.mjs";
import { LANGUAGES, assertAccessible, drawn, settled, visit } from "./site.mjs";

const PLAYGROUND = { en: "play/transactions/", zh: "zh/play/transactions/" };
const OPEN = { en: "Open the sessions side by side", zh: "并排打开各个会话" };
const WAITS = { en: "waiting for A", zh: "正在等待 A" };
const [A, B, C] = [0, 1, 2];

// During a film the page also holds a hidden copy of the previous frame.
const PICTURE = ".pic > .txn-picture";
const terminal = (page, session) => page.locator(`${PICTURE} .txn-terminal`).nth(session);
const field = (page, session) => terminal(page, session).locator("textarea");
const shows = (page, session, text) =>
  terminal(page, session).locator(".txn-step").last().filter({ hasText: text }).waitFor();

async function send(page, session, sql) {
  await field(page, session).fill(sql);
  await page.keyboard.press("Enter");
  await shows(page, session, sql);
}

const withTerminals = (language, body) =>
  visit(PLAYGROUND[language], {}, async (page) => {
    await page.getByRole("button", { name: OPEN[language] }).click();
    await send(page, A, "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT);");
    await send(page, A, "INSERT INTO accounts VALUES (1, 400), (2, 600);");
    await body(page);
  });

async function blockB(page) {
  await send(page, A, "BEGIN;");
  await send(page, A, "UPDATE accounts SET balance = 1 WHERE id = 1;");
  await send(page, B, "UPDATE accounts SET balance = 2 WHERE id = 1;");
}

for (const language of LANGUAGES) {
  test(`a statement waits in one terminal until the other commits, ${language}`, () =>
    withTerminals(language, async (page) => {
      await blockB(page);
      await shows(page, B, WAITS[language]);
      await assertAccessible(page);
      await send(page, A, "COMMIT;");
      await shows(page, B, "UPDATE 1");
    }));
}

test("a field is cleared and keeps the focus, also during a film", () =>
  withTerminals("en", async (page) => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await send(page, B, "SELECT 41 + 1;");
    await page.keyboard.type("SELECT", { delay: 30 });
    await shows(page, B, "42");
    await drawn(page);
    assert.equal(await field(page, B).inputValue(), "SELECT");
    assert.ok(await field(page, B).evaluate((input) => input === document.activeElement));
  }));

test("a field keeps a paste's line breaks, keeps what it cannot send, and refuses an oversized paste", () =>
  withTerminals("en", async (page) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const paste = async (text) => {
      await page.evaluate((text) => navigator.clipboard.writeText(text), text);
      await field(page, A).press("Control+V");
    };
    const state = () => field(page, A).evaluate(({ value, validationMessage }) => `${value} | ${validationMessage}`);
    await paste("DELETE FROM accounts -- one row\nWHERE id = 1;");
    await page.keyboard.press("Enter");
    await shows(page, A, "DELETE 1");
    await paste("SELECT 'O'Brien';");
    await page.keyboard.press("Enter");
    assert.match(await state(), /^SELECT 'O'Brien'; \| .*not closed/);
    await paste("x".repeat(300_000));
    assert.match(await state(), /^SELECT 'O'Brien'; \| That is too long to paste: 301 KB/);
  }));

test("the switch replays the statements at another level and on the other database", () =>
  withTerminals("en", async (page) => {
    await blockB(page);
    await send(page, A, "COMMIT;");
    const list = page.locator(`${PICTURE} select`);
    await list.selectOption({ label: "PostgreSQL, REPEATABLE READ" });
    await shows(page, B, "could not serialize access");
    await page.locator(`${PICTURE} .txn-differs`).waitFor();
    await list.selectOption({ label: "MariaDB, REPEATABLE READ" });
    await shows(page, B, "Query OK");
  }));

test("a third session can be added", () =>
  withTerminals("en", async (page) => {
    await page.locator(PICTURE).getByRole("button", { name: "Add a session" }).click();
    await send(page, C, "SELECT balance FROM accounts WHERE id = 2;");
    await shows(page, C, "600");
  }));

const EVERY_ORDER = { en: "Try every order of your own transactions", zh: "穷举你自己的事务的所有顺序" };
const dialog = (page) => page.locator(".orders dialog");
const status = (page, hasText) => dialog(page).getByRole("status").filter({ hasText }).waitFor({ timeout: 60_000 });
const runAll = (page) => dialog(page).locator(".btn.solid").click();

async function assertInWindow(locator) {
  const [top, bottom, height] = await locator.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return [top, bottom, innerHeight];
  });
  assert.ok(top >= 0 && bottom <= height, `${top} to ${bottom} of ${height}`);
}

test("a worker tries every order, and a count replays the shortest", () =>
  visit(PLAYGROUND.en, {}, async (page) => {
    await page.getByRole("button", { name: EVERY_ORDER.en }).click();
    await runAll(page);
    await status(page, "On PostgreSQL, READ COMMITTED, an invariant is broken");
    await dialog(page).getByText("Assumed: PostgreSQL 15").waitFor();
    assert.equal(await dialog(page).locator("tbody tr").count(), 8);
    await assertAccessible(page);
    await page.getByRole("button", { name: "Invariant broken, MariaDB, REPEATABLE READ" }).click();
    await dialog(page).waitFor({ state: "hidden" });
    await page.getByText("invariant broken: SELECT").first().waitFor();
  }));

test("your scenario is back after a reload, and from a link", () =>
  visit(PLAYGROUND.en, {}, async (page) => {
    const program = "program A, B {\n  SELECT v FROM mine;\n}";
    const scenario = `-- nothing conflicts\nCREATE TABLE mine (v INT);\n${program}`;
    const open = async () => {
      await page.getByRole("button", { name: EVERY_ORDER.en }).click();
      return dialog(page).getByRole("textbox");
    };
    await (await open()).fill(scenario);
    await runAll(page);
    await status(page, "Correctness was not checked");
    assert.equal(await dialog(page).getByRole("cell", { name: "not checked" }).count(), 8);
    const link = await shareLink(page);
    await page.reload();
    await settled(page);
    assert.equal(await (await open()).inputValue(), scenario);

    const address = new URL(link, page.url()).href;
    await page.goto(new URL("../../404.html", address).href);
    await page.evaluate(() => localStorage.clear());
    await page.goto(address);
    await page.locator("#terminal-screen", { hasText: "FROM mine" }).waitFor();
    assert.equal(await (await open()).inputValue(), `database postgres\nCREATE TABLE mine (v INT);\n${program}\n`);
  }));

test("a long search shows its progress and can be stopped, and a longer one is refused", () =>
  visit(PLAYGROUND.en, {}, async (page) => {
    const scenario = (reads) => `CREATE TABLE t (v INT);\nprogram A, B, C { ${"SELECT v FROM t; ".repeat(reads)}}`;
    await page.getByRole("button", { name: EVERY_ORDER.en }).click();
    await dialog(page).getByRole("textbox").fill(scenario(9));
    await runAll(page);
    await status(page, "200");
    await dialog(page).getByRole("textbox").fill(scenario(3));
    await runAll(page);
    await dialog(page).getByRole("progressbar").waitFor();
    await dialog(page).getByRole("button", { name: "Stop" }).click();
    await status(page, "Stopped");
    await dialog(page).getByRole("textbox").fill(scenario(1));
    await status(page, "You have edited the scenario");
  }));

test("the table of orders fits a small dark screen in Chinese", () =>
  visit(PLAYGROUND.zh, { width: 320, height: 640, theme: "dark" }, async (page) => {
    await page.getByRole("button", { name: EVERY_ORDER.zh }).click();
    await runAll(page);
    await status(page, "共运行");
    await assertInWindow(dialog(page).getByRole("status"));
    assert.ok(await dialog(page).evaluate((it) => it.scrollWidth <= it.clientWidth));
    await assertAccessible(page);
  }));

const REPORT = { en: "Explain a deadlock report", zh: "解读死锁报告" };
const POSTGRES_REPORT = `ERROR:  deadlock detected
DETAIL:  Process 11 waits for ShareLock on transaction 802; blocked by process 12.
	Process 12 waits for ShareLock on transaction 801; blocked by process 11.
	Process 11: UPDATE private_table SET note = '<b>' WHERE id = 2
	Process 12: UPDATE private_table SET note = '<b>' WHERE id = 1
HINT:  See server log for query details.`;
const stored = (page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location.href]));

test("a deadlock report is explained without being saved, and starts a scenario only on request", () =>
  visit(PLAYGROUND.en, {}, async (page) => {
    const text = dialog(page).getByRole("textbox");
    await page.getByRole("button", { name: EVERY_ORDER.en }).click();
    await text.fill("-- mine");
    await page.keyboard.press("Escape");
    await page.locator("#prompt-line").fill(`SELECT 41 + 1;\n\n${POSTGRES_REPORT}`);
    await page.locator("#prompt-line").press("Enter");
    await page.locator("#terminal-screen", { hasText: /42.*Process 11 waits for Process 12/s }).waitFor();

    await page.getByRole("button", { name: REPORT.en }).click();
    await text.fill("no report");
    await dialog(page).getByRole("button", { name: "Explain", exact: true }).click();
    await status(page, "SHOW ENGINE INNODB STATUS");
    await text.fill(POSTGRES_REPORT);
    await status(page, "rolled back Process 11");
    await dialog(page).getByRole("img", { name: "Process 11 waits for Process 12" }).waitFor();
    await dialog(page).locator("pre", { hasText: "note = '<b>' WHERE id = 2" }).waitFor();
    await assertAccessible(page);
    assert.doesNotMatch(await stored(page), /private_table/);

    await dialog(page).getByRole("button", { name: "Start a scenario" }).click();
    const restore = dialog(page).getByRole("button", { name: "Bring back your previous scenario" });
    await restore.waitFor();
    assert.match(await text.inputValue(), /^database postgres.*program B \{.*private_table/s);
    await restore.click();
    await restore.waitFor({ state: "hidden" });
    assert.equal(await text.inputValue(), "-- mine");

    // A report in the wrong field moves, and two replacements and a reload later the scenario is still there.
    for (const table of ["second_table", "third_table"]) {
      page.once("dialog", (question) => question.accept());
      await text.fill(POSTGRES_REPORT.replaceAll("private_table", table));
      await dialog(page).getByText("so it was moved here").waitFor();
      await page.evaluate(() => dispatchEvent(new Event("pagehide")));
      assert.doesNotMatch(await stored(page), new RegExp(table));
      await dialog(page).getByRole("button", { name: "Start a scenario" }).click();
    }
    page.once("dialog", (question) => question.accept());
    await page.reload();
    await settled(page);
    await page.getByRole("button", { name: EVERY_ORDER.en }).click();
    await restore.click();
    await page.waitForFunction(() => document.querySelector(".orders textarea").value === "-- mine");
  }));

test("the cycle of a report fits a small dark screen in Chinese", () =>
  visit(PLAYGROUND.zh, { width: 320, theme: "dark" }, async (page) => {
    await assertInWindow(page.getByRole("button", { name: REPORT.zh }));
    await page.getByRole("button", { name: REPORT.zh }).click();
    await dialog(page).getByRole("button", { name: "使用示例" }).click();
    await dialog(page).locator("svg", { hasText: "被回滚" }).waitFor();
    await assertInWindow(dialog(page).getByRole("heading", { name: "怎么办" }));
    assert.ok(await dialog(page).evaluate((it) => it.scrollWidth <= it.clientWidth));
    await assertAccessible(page);
  }));

test("a phone's first screen has the prompt", () =>
  visit(PLAYGROUND.en, { width: 390, height: 664 }, (page) => assertInWindow(page.locator("#prompt-line"))));
