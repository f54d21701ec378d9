// The tools of the Raft playground: real bugs, comparing runs that differ by a setting, a thousand seeds, and trace files.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { visit } from './site.mjs';

const TRACE = `# a cluster of our own
add-nodes 3 voters=(1,2,3) index=2
----
INFO 1 switched to configuration voters=(1 2 3)

campaign 1
----
INFO 1 is starting a new election at term 0

stabilize log-level=none
----
ok
`;

const tab = (page, name) => page.locator('.runs summary', { hasText: name });

test('a run is compared with one that differs by one setting', () =>
  visit('play/raft/', { details: true }, async (page) => {
    await page.locator('.workshop > summary').click();
    await page.locator('.scrubber').press('End');
    await page.locator('.workshop button', { hasText: 'seed=' }).first().click();
    await tab(page, 'seed=').waitFor();
    assert.equal(await page.locator('.pics.two .pic').count(), 2);
    const differs = await page.locator('.differs').innerText();
    assert.match(differs, /First difference: command \d+/);
  }));

test('a bug from a real project is replayed, and compared with the fixed run', () =>
  visit('zh/play/raft/', { details: true }, async (page) => {
    await page.locator('.workshop > summary').click();
    const ghost = page.locator('#case-not-applied');
    await ghost.getByRole('button', { name: '重放' }).click();
    await page.locator('.stage .description', { hasText: '违反了领导者完备性' }).waitFor();
    await ghost.getByRole('button', { name: '并排对照' }).click();
    await tab(page, 'not-applied fixed').waitFor();
    assert.equal(await page.locator('.pics.two .pic').count(), 2);
    // The rule differs in the second command. Its first effect is that node 2 may not campaign.
    assert.match(await page.locator('.differs').innerText(), /命令 2[^0-9][^]*第一处结果不同：命令 24/);
  }));

test("a thousand seeds are an experiment on the playground's cluster", () =>
  visit('play/raft/', { patience: 60_000, details: true }, async (page) => {
    await page.locator('.workshop > summary').click();
    await page.getByRole('link', { name: 'Run 1,000 seeds' }).click();
    const block = page.locator('#experiment');
    await block.getByRole('button', { name: '1,000 done' }).waitFor();
    assert.match(await block.textContent(), /start 5[^]*Time without a leader, ticks/);
  }));

test('an etcd-raft trace plays on the stage, and an invalid file is reported with its line', () =>
  visit('zh/play/raft/', { details: true }, async (page) => {
    await page.locator('.workshop > summary').click();
    const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    const input = page.locator('.workshop input[type=file]');
    await input.setInputFiles(file('own.txt', TRACE));
    await page.locator('.scrubber[aria-valuemax="3"]').waitFor();
    await page.locator('.workshop', { hasText: 'own.txt 第 2 行' }).waitFor();
    await page.locator('.scrubber').press('End');
    await page.waitForFunction(() => /n1/.test(document.querySelector('.stage .description [role=status]').innerText));
    await input.setInputFiles(file('none.txt', 'add-nodes 3\n'));
    await page.locator('.workshop .refusal', { hasText: 'none.txt 第 1 行' }).waitFor();
  }));
