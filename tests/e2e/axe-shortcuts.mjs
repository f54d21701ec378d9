// Spares axe-core work that cannot change its verdict. harness.test.mjs plants a fault for each shortcut.

/** Runs in the page, once axe has loaded. */
export function takeShortcuts() {
  const { axe } = window;
  /** @type {(id: string, canFail: (element: Element) => boolean) => void} */
  const narrow = (id, canFail) => {
    const rule = axe.utils.getRule(id);
    const { matches } = rule;
    rule.matches = (element, ...rest) => canFail(element) && matches(element, ...rest);
  };

  // A link passes by its style or by its colours. axe always tries both, and for the colours it
  // indexes every box of the page.
  const style = axe._audit.checks['link-in-text-block-style'];
  narrow('link-in-text-block', (link) => style.runSync(axe.utils.getNodeFromTree(link), {}, {}).result !== true);
  // Whatever is inside a landmark passes. A frame hands that result on to its content.
  narrow('region', (element) => !element.matches('main:not([role]) :not(iframe)'));
  narrow('label-content-name-mismatch', (element) => element.matches('[aria-label], [aria-labelledby]'));
  // These have no implicit role that hides its children.
  narrow('nested-interactive', (element) => element.hasAttribute('role') || !element.matches('div, span, p, code, td, g, path, rect, circle, text'));

  // These rules compute whether each element of the page is hidden, and then keep a few. The other order is cheaper.
  for (const rule of axe._audit.rules.filter(({ selector, excludeHidden }) => excludeHidden && /^(body )?\*/.test(selector))) {
    const { matches } = rule;
    rule.excludeHidden = false;
    rule.matches = (element, node, context) => matches(element, node, context) && axe.commons.dom.isVisibleToScreenReaders(node);
  }
}
