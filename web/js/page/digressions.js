// Opens a folded digression for whatever leads into it: a link, find-in-page or printing. The build
// appends this file to the page's program.
//
// A digression with `data-fold` has no text of its own. callout.css hides the blocks that follow it, up to its `.fold-end`.

/** What the learner has left in a block, besides the changes that the article lists. */
const WORK = '.my-note, .predict > [role=status] > .why, .challenge > .tag .chip.ok';

/**
 * The fold that a block of the article, or an element inside one, is in.
 * @param {Element | null | undefined} element
 */
export function foldOf(element) {
  let block = element?.closest('.prose > *')?.previousElementSibling;
  while (block && !block.hasAttribute('data-fold')) block = block.previousElementSibling;
  return block?.matches('.digression') ? block : undefined;
}

/** @param {Element | null | undefined} element */
export function unfold(element) {
  for (const digression of [element?.closest('.digression'), foldOf(element)]) {
    digression?.setAttribute('open', '');
    digression?.setAttribute('data-wanted', '');
  }
}

/** Work is stored with its block, so a fold that has some opens. It does so once, and the learner can close it again. */
function unfoldWork() {
  const waiting = new Set(document.querySelectorAll('.digression[data-fold]'));
  const article = [...waiting][0]?.parentElement;
  if (!article) return;
  const check = () => {
    const changed = article.getAttribute('data-changed')?.split(' ') ?? [];
    for (const work of [...article.querySelectorAll(WORK), ...changed.map((id) => document.getElementById(id))]) {
      const fold = foldOf(work);
      if (fold && waiting.delete(fold)) unfold(work);
    }
  };
  let timer = 0;
  new MutationObserver(() => {
    timer ||= setTimeout(() => { timer = 0; check(); }, 100);
  }).observe(article, { childList: true, subtree: true, attributeFilter: ['data-changed'] });
  check();
}

const foldedDigressions = () => [...document.querySelectorAll('.digression:not([open], .superseded)')];

/** @param {string} hash */
function openDigressionAt(hash) {
  const target = document.getElementById(hash.slice(1));
  const wasHidden = foldOf(target)?.hasAttribute('open') === false;
  unfold(target);
  if (wasHidden) target?.scrollIntoView();
}

// A link to the address that is already shown fires no `hashchange`, but it fires `popstate`.
for (const name of ['lockstep-answers', 'hashchange', 'popstate']) addEventListener(name, () => openDigressionAt(location.hash));
openDigressionAt(location.hash);
addEventListener('lockstep-answers', unfoldWork);
addEventListener('lockstep-reveal', ({ target }) => target instanceof Element && unfold(target), true);

addEventListener('beforeprint', () => {
  for (const digression of [...foldedDigressions(), ...document.querySelectorAll('.chapter:not([open])')]) {
    digression.setAttribute('open', '');
    addEventListener('afterprint', () => digression.removeAttribute('open'), { once: true });
  }
});

addEventListener('keydown', (event) => {
  const opensFind = event.key === 'F3' || ((event.ctrlKey || event.metaKey) && event.key === 'f');
  if (!opensFind) return;
  // A browser with `beforematch` searches a digression's own text, and opens it by itself.
  const isSearched = (/** @type {Element} */ digression) => 'onbeforematch' in document.body && !digression.hasAttribute('data-fold');
  for (const digression of foldedDigressions().filter((it) => !isSearched(it))) digression.setAttribute('open', '');
});
