// Moves the objects of a picture from one frame to the next. The build appends this file to the page's program, which calls it
// from `crates/shell/src/travel.rs`.
//
// The page draws the new frame, and the previous one over it as an opaque overlay. `travel` moves the overlay's objects to their
// new places and then fades the overlay out, so counts, labels and colours change when the traveller arrives. It uses the Web
// Animations API, which writes no `style` attribute and so obeys the content security policy. `stage_kit::shapes` writes the
// `data-` attributes that it reads.

/** The overlay's fade after a travel, in milliseconds. `stage_kit::Reel` has the same value. */
const FADE_MS = 100;
/** With more animations than this, the picture only cross-fades. */
const ANIMATIONS_MAX = 240;
const EASE = 'cubic-bezier(.4, 0, .3, 1)';

/**
 * @typedef {object} Move
 * @property {Element} element
 * @property {Keyframe[]} keyframes
 * @property {number[]} span Its start and end, as shares of the travel time.
 * @property {string} [easing]
 */

/** @type {Animation[]} */
let travelling = [];

/**
 * Prepares the travel from `overlay` to `picture`, paused at its start. Call it once for each overlay.
 * @param {Element} overlay
 * @param {Element} picture
 * @param {number} ms
 */
export function travel(overlay, picture, ms) {
  for (const animation of travelling) animation.cancel();
  const [before, after] = [overlay, picture].map((root) => [...root.querySelectorAll('svg.scene')]);
  let moves = after.flatMap((scene, index) => (before[index] ? movesOf(before[index], scene) : []));
  if (moves.length > ANIMATIONS_MAX) moves = [];
  travelling = moves.map(({ element, keyframes, span: [start, end], easing }) =>
    element.animate(keyframes, { delay: start * ms, duration: Math.max(1, (end - start) * ms), easing, fill: 'both' }));
  // If nothing travels, the new frame appears at once. A slow fade would print one text over the other.
  const delay = moves.length > 0 ? ms : 0;
  travelling.push(overlay.animate({ opacity: [1, 0] }, { delay, duration: FADE_MS, fill: 'both' }));
  for (const animation of travelling) animation.pause();
  if (after.length === 0) copyScrolling(picture, overlay);
}

/**
 * Shows the travel as it is this long after its start. One clock drives playing and scrubbing alike.
 * @param {number} ms
 */
export function setTravelTime(ms) {
  for (const animation of travelling) animation.currentTime = ms;
}

/**
 * @param {Element} old The previous frame, which receives a copy of each new object.
 * @param {Element} scene
 * @returns {Move[]}
 */
function movesOf(old, scene) {
  const [before, after] = [objectsOf(old, '[data-key]:not([data-transient])'), objectsOf(scene, '[data-key]')];
  /** @type {Move[]} */
  const moves = [];
  for (const [key, target] of after) {
    const known = before.get(key);
    const element = known ?? addCopy(target, old, before);
    if (element) moves.push(...(known ? movesOfKnown : movesOfNew)(element, target));
  }
  for (const [key, element] of before) {
    if (!after.has(key)) moves.push({ element, keyframes: [{ opacity: 0 }], span: [0, 0.3] });
  }
  return moves;
}

/**
 * @param {SVGElement} element
 * @param {SVGElement} target
 * @returns {Move[]}
 */
function movesOfKnown(element, target) {
  if (target.dataset.draw === 'bar') return morph(element, target, ['x', 'y', 'width', 'height'], EASE);
  if (target.dataset.draw) return morph(element, target, ['stroke-dashoffset'], 'linear');
  // An object that keeps its place and its route has already made that journey.
  const isSettled = ['transform', 'data-via', 'data-transient'].every((name) => element.getAttribute(name) === target.getAttribute(name));
  return isSettled ? [] : journey(element, numbersIn(element.getAttribute('transform')), target);
}

/**
 * @param {SVGElement} element
 * @param {SVGElement} target
 * @returns {Move[]}
 */
function movesOfNew(element, target) {
  const { draw, from } = target.dataset;
  const span = spanOf(target);
  const appears = from || draw === 'line' ? [span[0], span[0] + 0.06] : span;
  /** @type {Move[]} */
  const moves = [{ element, keyframes: [{ opacity: 0, offset: 0 }], span: appears }];
  if (draw === 'line') moves.push({ element, keyframes: [{ strokeDashoffset: '100px' }, { strokeDashoffset: '0px' }], span, easing: EASE });
  else if (!draw) moves.push(...journey(element, numbersIn(from ?? target.getAttribute('transform')), target));
  return moves;
}

/**
 * The movement from `start` along the target's route. A transient object vanishes when it arrives.
 * @param {SVGElement} element
 * @param {number[]} start
 * @param {SVGElement} target
 * @returns {Move[]}
 */
function journey(element, start, target) {
  const route = [...start, ...numbersIn(target.dataset.via), ...numbersIn(target.getAttribute('transform'))];
  const span = spanOf(target);
  const stops = [];
  let length = 0;
  for (let at = 0; at < route.length; at += 2) {
    if (at > 0) length += Math.hypot(route[at] - route[at - 2], route[at + 1] - route[at - 1]);
    stops.push({ transform: `translate(${route[at]}px, ${route[at + 1]}px)`, reached: length });
  }
  const keyframes = stops.map(({ transform, reached }) => ({ transform, offset: reached / length }));
  /** @type {Move[]} */
  const moves = length > 0 ? [{ element, keyframes, span, easing: EASE }] : [];
  if (target.dataset.transient) moves.push({ element, keyframes: [{ opacity: 0 }], span: [span[1], span[1] + 0.06] });
  return moves;
}

/**
 * The change of these attributes, which are all lengths. A browser that cannot animate them shows it on arrival.
 * @param {SVGElement} element
 * @param {SVGElement} target
 * @param {string[]} names
 * @param {string} easing
 * @returns {Move[]}
 */
function morph(element, target, names, easing) {
  const changed = names.filter((name) => element.getAttribute(name) !== target.getAttribute(name));
  const keyframes = [element, target].map((end) =>
    Object.fromEntries(changed.map((name) => [name.replace('-d', 'D'), `${end.getAttribute(name)}px`])));
  return changed.length > 0 ? [{ element, keyframes, span: spanOf(target), easing }] : [];
}

/**
 * Copies a new object into the previous frame, with the groups that position and colour it. An object inside another new one
 * needs no copy of its own.
 * @param {SVGElement} target
 * @param {Element} old
 * @param {Map<string, SVGElement>} before
 */
function addCopy(target, old, before) {
  const copy = /** @type {SVGElement} */ (target.cloneNode(true));
  copy.removeAttribute('data-transient');
  /** @type {Node} */
  let wrapped = copy;
  /** @type {Element} */
  let original = target;
  let parent = /** @type {Element} */ (target.parentNode);
  for (; !parent.matches('[data-key], .scene'); parent = /** @type {Element} */ (parent.parentNode)) {
    const group = parent.cloneNode();
    group.appendChild(wrapped);
    [wrapped, original] = [group, parent];
  }
  const counterpart = (/** @type {Element} */ element) => before.get(element.getAttribute('data-key') ?? '');
  const home = parent.matches('.scene') ? old : counterpart(parent);
  // It goes below the objects that will cover it.
  let above = original.nextElementSibling;
  while (above && counterpart(above)?.parentNode !== home) above = above.nextElementSibling;
  return home?.insertBefore(wrapped, (above && counterpart(above)) ?? null) && copy;
}

/**
 * The complete drawing may have parts that scroll sideways.
 * @param {Element} picture
 * @param {Element} overlay
 */
function copyScrolling(picture, overlay) {
  const figures = picture.querySelectorAll('figure');
  overlay.querySelectorAll('figure').forEach((figure, index) => { figure.scrollLeft = figures[index]?.scrollLeft ?? 0; });
}

/**
 * @param {Element} scene
 * @param {string} selector
 */
function objectsOf(scene, selector) {
  const objects = /** @type {NodeListOf<SVGElement>} */ (scene.querySelectorAll(selector));
  return new Map([...objects].map((object) => [object.dataset.key ?? '', object]));
}

/** @param {SVGElement} object */
function spanOf(object) {
  return numbersIn(object.dataset.span ?? '0 100').map((percent) => percent / 100);
}

/** @param {string | null | undefined} text */
function numbersIn(text) {
  return (text?.match(/-?[\d.]+/g) ?? []).map(Number);
}

/**
 * Calls `onResize` with an element's size, now and whenever it changes. Returns a function that stops this.
 * @param {Element} element
 * @param {(width: number, height: number) => void} onResize
 */
export function observeSize(element, onResize) {
  let request = 0;
  // Reacting within the callback could resize the element again, which browsers report as an error.
  const observer = new ResizeObserver(() => {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(report);
  });
  const report = () => {
    const { width, height } = element.getBoundingClientRect();
    onResize(width, height);
  };
  observer.observe(element);
  report();
  return () => {
    cancelAnimationFrame(request);
    observer.disconnect();
  };
}
