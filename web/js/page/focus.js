// Passes the focus on when the control that had it disappears: in the picture to the picture itself,
// elsewhere on the stage to the play button, and in an exercise to Check. Otherwise the keyboard
// would start again from the top of the page. The build appends this file to the page's program.

/** @type {Element | null} */
let focusedControl = null;
/** @type {Element | null | undefined} */
let focusedBench = null;
let wasInWorkbench = false;
/** The ID of the picture's object that has the focus. @type {string | null | undefined} */
let focusedObject = null;

const focusKeeper = new MutationObserver(() => {
  // The next frame may draw the same object with another element.
  const objects = focusedObject ? [...document.querySelectorAll('#stage-panel [data-point]')] : [];
  const same = objects.find((object) => object.getAttribute('data-point') === focusedObject);
  const isInPicture = document.activeElement === document.body || document.activeElement === focusedControl;
  const isKept = focusedControl?.isConnected && focusedControl.getAttribute('data-point') === focusedObject;
  if (focusedObject && isInPicture && !isKept) {
    const next = same ?? document.getElementById('stage-panel');
    if (next instanceof HTMLElement || next instanceof SVGElement) next.focus({ preventScroll: true });
    return;
  }
  if (!focusedControl || (focusedControl.isConnected && !focusedControl.matches(':disabled'))) return;
  const isLost = document.activeElement === document.body || document.activeElement === focusedControl;
  // The page moves the focus itself when the workbench opens or closes.
  if (!isLost || (focusedBench && focusedBench.matches('.open') !== wasInWorkbench)) return;
  // An item of the menu of runs may have turned into a field. The menu would close if the focus left it.
  const onStage = document.querySelector('.runs[open] input') ?? document.getElementById('play-button');
  const heir = focusedBench ? focusedBench.querySelector('.check') : onStage;
  if (heir instanceof HTMLElement) heir.focus({ preventScroll: true });
});

addEventListener('focusin', () => {
  focusKeeper.disconnect();
  focusedControl = document.activeElement;
  // An object that a film hides gets the focus back from the picture.
  if (focusedControl?.id !== 'stage-panel') focusedObject = focusedControl?.getAttribute('data-point');
  // While you step through a run, one more Enter must not start a check.
  focusedBench = focusedControl?.closest('.bench-data, .bench-player') ? null : focusedControl?.closest('.bench');
  wasInWorkbench = focusedBench?.matches('.open') ?? false;
  const area = focusedBench ?? focusedControl?.closest('.stage');
  if (area) focusKeeper.observe(area, { childList: true, subtree: true, attributeFilter: ['disabled', 'data-point'] });
});
