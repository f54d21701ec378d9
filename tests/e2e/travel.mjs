// Finds an object in mid-travel, in any browser. `objectOnItsWay` runs in the page, so it uses nothing from outside.

// Scrubs through the film of the current step, and returns the key of the first object that is drawn between its two places.
export async function objectOnItsWay() {
  const slider = document.querySelector('.film input');
  const drawn = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const scrub = (value) => {
    slider.value = value;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    return drawn();
  };
  // The first move builds the film.
  do await scrub(0); while (slider.value !== '0');
  const point = (text) => text.match(/-?[\d.]+/g).map(Number);
  const distance = ([x1, y1], [x2, y2]) => Math.hypot(x2 - x1, y2 - y1);
  for (let value = 10; value < 1000; value += 15) {
    await scrub(value);
    for (const object of document.querySelectorAll('.previous-frame g[data-key]:not([data-transient])')) {
      const target = document.querySelector(`.pic > .scenes [data-key="${CSS.escape(object.dataset.key)}"]`);
      if (!target || target.dataset.via) continue;
      const [own, to] = [object, target].map((element) => point(element.getAttribute('transform')));
      const from = distance(own, to) === 0 && target.dataset.from ? point(target.dataset.from) : own;
      const { e, f } = new DOMMatrix(getComputedStyle(object).transform);
      const [gone, left] = [distance(from, [e, f]), distance([e, f], to)];
      if (gone > 3 && left > 3 && gone + left < distance(from, to) + 1) return object.dataset.key;
    }
  }
  return null;
}
