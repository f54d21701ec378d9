// On a small screen, tells the lesson page which of the figures in its text should be live, and
// brings a figure into sight when it answers you. The build appends this file to the page's
// program, and `lesson_page::inline` draws the figures.

import { unfold } from './digressions.js';
import { DWELL_MS, leftPlace, restoreLeftFigure, resumeFollowing, showStandIn } from './follow.js';
import { windowHeight } from './layout.js';
import { holdHeaderAway } from './small-screen.js';
import { liftVeilOver } from './veil.js';

/** Where two columns do not fit. figures.css has the same query. */
const ONE_COLUMN = matchMedia('screen and (max-width: 1099px), screen and (max-height: 479px)');
const PRINTING = matchMedia('print');
/** A picture is in sight once this share of it is on the screen. */
const IN_SIGHT = 0.75;

/** @type {((slot: string, plays: boolean) => void) | undefined} */
let wakeSlot;
let figureTimer = 0;
/** What the learner has pressed since they last scrolled, and awaits the picture of. @type {Element | undefined} */
let pressedControl;
/** The slot that the learner has last worked in. @type {Element | null | undefined} */
let touchedSlot;
/** A film starts by itself only once, and the opening's never does. */
const playedSlots = new Set(['']);

export const hasInlineFigures = () => ONE_COLUMN.matches && !('embed' in document.documentElement.dataset)
  && document.querySelector('.lesson:not(.playground)') !== null;

const gently = () => (matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth');

const liveSlot = () => document.querySelector('.figure-slot > .stage')?.parentElement;

/** @param {Element} slot */
const nameOfSlot = (slot) => slot.getAttribute('data-slot') ?? '';

/** The name under which a reload remembers a slot. @param {Element} slot */
const placeOfSlot = (slot) => `slot ${nameOfSlot(slot)}`;

export function placeOfLiveSlot() {
  const slot = liveSlot();
  return slot && placeOfSlot(slot);
}

/** @param {Element} slot */
const pictureBox = (slot) => (slot.querySelector('.pics') ?? slot).getBoundingClientRect();

/** @param {Element} slot */
function shareInSight(slot) {
  const { top, bottom, height } = pictureBox(slot);
  return (Math.min(bottom, windowHeight()) - Math.max(top, 0)) / Math.min(height, windowHeight());
}

/** The figure nearest the middle of the window, unless the one that you work in is still there. */
function slotInSight() {
  if (touchedSlot && touchedSlot === liveSlot() && shareInSight(touchedSlot) > 1 - IN_SIGHT) return touchedSlot;
  const slots = [...document.querySelectorAll('.figure-slot:not([data-veiled])')];
  const left = slots.find((slot) => placeOfSlot(slot) === leftPlace());
  if (left && shareInSight(left) > 1 - IN_SIGHT) return left;
  if (scrollY <= 0) return slots[0];
  const offCentre = (/** @type {Element} */ slot) => Math.abs(pictureBox(slot).top + pictureBox(slot).bottom - windowHeight());
  return slots.filter((slot) => shareInSight(slot) >= IN_SIGHT).sort((a, b) => offCentre(a) - offCentre(b))[0];
}

/** Waits until the page rests, so that scrolling competes with no film. */
function followFigures() {
  clearTimeout(figureTimer);
  figureTimer = setTimeout(() => {
    const slot = hasInlineFigures() && !document.querySelector('.bench.open, #failure') && slotInSight();
    if (!slot) return;
    const name = nameOfSlot(slot);
    if (!wakeSlot) return void showStandIn(name, slot, () => !wakeSlot);
    if (slot !== liveSlot()) pressedControl = undefined;
    const wasLeft = placeOfSlot(slot) === leftPlace();
    if (wasLeft) noteTouchedSlot(slot);
    wakeSlot(name, !playedSlots.has(name));
    playedSlots.add(name);
    if (wasLeft && !restoreLeftFigure()) followFigures();
  }, DWELL_MS);
}

/**
 * This runs before every other listener, and the page renders in between. So those find a live figure.
 * @param {Event} event
 */
function wakeTouchedFigure({ target, type }) {
  const slot = target instanceof Element && target.closest('.figure-slot');
  if (!slot || !hasInlineFigures() || document.getElementById('failure')) return;
  if (slot !== liveSlot()) wakeSlot?.(nameOfSlot(slot), false);
  // A finger that comes down may only be scrolling.
  if (type !== 'pointerdown') noteTouchedSlot(slot);
}

/** @param {Element} slot */
function noteTouchedSlot(slot) {
  touchedSlot = slot;
  playedSlots.add(nameOfSlot(slot));
}

/** @param {Event} event */
function notePress(event) {
  const { target } = event;
  if (!(target instanceof Element) || target.matches('.skip-question')) return;
  const runs = event instanceof KeyboardEvent && event.key === 'Enter' && (event.ctrlKey || event.metaKey);
  // The page must hold still under a caret, and under a handle.
  const holdsStill = target.closest('textarea, .handles') || target.matches(':root') || (event instanceof KeyboardEvent && event.key === 'Tab');
  pressedControl = runs || !holdsStill ? target : undefined;
}

/**
 * Takes you to the slot of a link's figure. It goes by name, because the page may not have rendered its stage there yet.
 * @param {string} name
 */
export function revealSlot(name, framesLeft = 60) {
  const slot = document.querySelector(`.figure-slot[data-slot="${CSS.escape(name)}"]`);
  // An open question may have a slot only because of the link, so that can be missing too.
  if (!slot && framesLeft > 0) return void requestAnimationFrame(() => revealSlot(name, framesLeft - 1));
  liftVeilOver(slot);
  revealFigure('instant', slot);
}

/**
 * Scrolls as little as shows a figure, or its picture if there is room for no more.
 * @param {ScrollBehavior} behavior
 * @param {Element | null | undefined} slot
 */
function revealFigure(behavior, slot = liveSlot()) {
  if (!slot) return;
  noteTouchedSlot(slot);
  unfold(slot);
  const floor = document.querySelector('.stage .drawer, .timeline-bar')?.getBoundingClientRect().top ?? windowHeight();
  const { top, bottom } = slot.getBoundingClientRect();
  const distance = Math.min(top, Math.max(0, bottom - floor));
  holdHeaderAway();
  if (Math.abs(distance) >= 1) scrollBy({ top: distance, behavior });
}

/** The stage has changed, for the learner or because the page has opened their work. */
export function holdFigure() {
  const slot = liveSlot();
  const focused = document.activeElement;
  if (!slot || !pressedControl) return void (focused?.matches('textarea, input') || followFigures());
  noteTouchedSlot(slot);
  // A slider stays under the finger, unless you would see next to nothing of what it does.
  const isSliding = pressedControl?.matches('input[type=range], select') && shareInSight(slot) > 1 - IN_SIGHT;
  // Without a film, the verdict is there at once, and comes first.
  const hasVerdict = pressedControl?.closest('.challenge .cell:is(.fresh, .bad)');
  if (isSliding || hasVerdict || document.querySelector('.popup')) return;
  revealFigure(gently());
}

/**
 * A drawer must not cover its picture, and a guided tour has its picture above all of its text.
 * @param {Event} event
 */
function revealAfterClick({ target }) {
  if (!(target instanceof Element && ONE_COLUMN.matches)) return;
  const [isInMenu, isInGuide] = ['.popup', '.onward > button'].map((selector) => target.closest(selector));
  // A link to a slider can lead far up the page, so Back returns from it.
  if (hasInlineFigures() && target.closest('.prose a[href^="#"]:has(strong)')) history.pushState(history.state, '');
  // Safari gives a button no focus, and the page looks for a verdict near the focus.
  const judge = target.closest('.challenge .cell > header button');
  if (judge instanceof HTMLElement) judge.focus({ preventScroll: true });
  setTimeout(() => {
    if (isInMenu && document.querySelector('.figure-slot .drawer')) revealFigure(gently());
    if (isInGuide) document.querySelector('.stage')?.scrollIntoView({ block: 'nearest', behavior: gently() });
  });
}

/**
 * Reports whether a slot is within a screen of the window. Returns a function that stops this.
 * @param {Element} slot
 * @param {(isNear: boolean) => void} onChange
 */
export function observeNearness(slot, onChange) {
  const observer = new IntersectionObserver((entries) => onChange(entries[entries.length - 1].isIntersecting), { rootMargin: '100% 0px' });
  observer.observe(slot);
  return () => observer.disconnect();
}

/** @type {(setInline: (isInline: boolean) => void, wake: (slot: string, plays: boolean) => void) => void} */
export function connectFigures(setInline, wake) {
  wakeSlot = wake;
  let isInline = hasInlineFigures();
  setInline(isInline);
  if (isInline) document.querySelector('.stand-in')?.remove();
  const followWindow = () => {
    if (PRINTING.matches || isInline === hasInlineFigures() || document.getElementById('failure')) return;
    isInline = !isInline;
    setInline(isInline);
    if (scrollY > 0) requestAnimationFrame(resumeFollowing);
    followFigures();
  };
  for (const query of [ONE_COLUMN, PRINTING]) query.addEventListener('change', followWindow);
}

addEventListener('click', revealAfterClick, true);
addEventListener('scroll', followFigures, { passive: true });
for (const name of ['pointerdown', 'focusin', 'click']) addEventListener(name, wakeTouchedFigure, true);
for (const name of ['pointerdown', 'click', 'keydown']) addEventListener(name, notePress, true);
for (const name of ['wheel', 'pointercancel']) addEventListener(name, () => { pressedControl = undefined; }, { passive: true });
