// Runs axe-core on a page.
//
// Half of a run would be spent on the contrast of text that earlier pages had too. So the contrast rule skips a text if one with the
// same appearance has passed in this process: the same classes, colour and font, inside the same painted or positioned elements. The
// suite `matrix` skips nothing, and takes none of the shortcuts.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { takeShortcuts } from './axe-shortcuts.mjs';
import { devtools } from './windows.mjs';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const SCRIPT = `${AXE};${process.env.MATRIX ? 0 : `(${takeShortcuts})()`}`;

// The hashes of the appearances that have passed.
const proved = new Set();

// Describes each violation of `rules`, or of any rule.
export async function violationsOf(page, rules) {
  // DevTools is exempt from the page's content security policy. Unlike `page.evaluate`, it lets V8 reuse the compiled script.
  if (!(await page.evaluate(() => 'axe' in window))) await (await devtools(page)).send('Runtime.evaluate', { expression: SCRIPT });
  // As JSON, because Playwright is slow to serialise a long array.
  const { violations, passed } = await page.evaluate(runAxe, { rules, provedJson: JSON.stringify([...proved]) });
  if (!process.env.MATRIX) for (const appearance of passed) proved.add(appearance);
  return violations;
}

// Runs in the page.
async function runAxe({ rules, provedJson }) {
  const { axe } = window;
  const proved = new Set(JSON.parse(provedJson));

  // FNV-1a, continued from `start`.
  const hash = (start, text) => {
    let sum = start;
    for (let at = 0; at < text.length; at += 1) sum = Math.imul(sum ^ text.charCodeAt(at), 0x01000193);
    return sum;
  };
  const styles = (node, names) => names.map((name) => node.getComputedStylePropertyValue(name)).join(';');
  const nameOf = (node) => `<${node.props.nodeName} ${node.attr('class')}`;
  const backdrops = new Map();
  const backdropOf = (node) => {
    if (!node) return 0x811c9dc5;
    if (!backdrops.has(node)) {
      const own = styles(node, ['background-color', 'background-image', 'opacity', 'mix-blend-mode', 'position']);
      const isPlain = own === 'rgba(0, 0, 0, 0);none;1;normal;static';
      backdrops.set(node, hash(backdropOf(node.parent), isPlain ? '' : `${nameOf(node)} ${own}`));
    }
    return backdrops.get(node);
  };
  const appearanceOf = (node) =>
    hash(backdropOf(node), nameOf(node) + styles(node, ['color', '-webkit-text-fill-color', 'font-size', 'font-weight', 'text-shadow']));
  const hasText = (element) => element.matches('input, select, textarea')
    || [...element.childNodes].some((child) => child instanceof Text && /\S/.test(child.data));
  const isTransparent = (node) => node.getComputedStylePropertyValue('-webkit-text-fill-color') === 'rgba(0, 0, 0, 0)';

  const contrast = axe.utils.getRule('color-contrast');
  const { matches } = contrast;
  const measured = new Map();
  contrast.matches = (element, node, context) => {
    // axe takes a drawing for an image, and never decides the contrast of its labels.
    if (element instanceof SVGElement) return false;
    if (!hasText(element)) return false;
    const appearance = appearanceOf(node);
    if (proved.has(appearance)) return false;
    // axe passes a hidden text, and cannot decide a transparent one, such as a cell's field above its highlighted copy. Either
    // would make it index the whole page, again on every page.
    if (isTransparent(node) || !axe.commons.dom.isVisibleOnScreen(node) || !matches(element, node, context)) return false;
    measured.set(element, appearance);
    return true;
  };
  const options = { resultTypes: ['violations', 'incomplete'], elementRef: true, ...(rules && { runOnly: { type: 'rule', values: rules } }) };
  axe.configure({ noHtml: true });
  const { violations, incomplete } = await axe.run(document, options).finally(() => { contrast.matches = matches; });

  // An appearance has passed if none of its texts failed, and axe could decide at least one.
  const elementsOf = (results) => results.find(({ id }) => id === contrast.id)?.nodes.map(({ element }) => element) ?? [];
  const failed = new Set(elementsOf(violations).map((element) => measured.get(element)));
  for (const element of elementsOf(incomplete)) measured.delete(element);
  return {
    violations: violations.flatMap(({ id, help, nodes }) => nodes.map((node) => `${id}: ${help}: ${node.target.join(' ')}: ${node.failureSummary}`)),
    passed: [...new Set(measured.values())].filter((appearance) => !failed.has(appearance)),
  };
}
