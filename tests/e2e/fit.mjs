// Whether a panel fits its box. `layoutFaults` runs in the page, so it uses nothing from outside.

// The faults of the panels at rest under `root`: shapes that leave the box, labels that overlap or are too small, and controls
// that are too small to press.
export function layoutFaults(root) {
  const faults = [];
  for (const scene of root.querySelectorAll('svg.scene')) {
    const { width, height } = scene.viewBox.baseVal;
    const { a: scale, e: left, f: top } = scene.getScreenCTM();
    const boxOf = (element) => {
      const box = element.getBoundingClientRect();
      return { x: (box.left - left) / scale, y: (box.top - top) / scale, width: box.width / scale, height: box.height / scale };
    };
    const shown = (selector) => [...scene.querySelectorAll(selector)].filter((element) => !element.closest('[data-transient]'))
      .map((element) => ({ element, ...boxOf(element) })).filter((box) => box.width + box.height > 0);
    const name = ({ element }) => (element.textContent ? `"${element.textContent}"` : element.outerHTML.slice(0, 90));
    for (const box of shown('text, rect, circle, path')) {
      if (box.x < -1 || box.y < -1 || box.x + box.width > width + 1 || box.y + box.height > height + 1) faults.push(`${name(box)} leaves the box`);
    }
    // A text's box includes the space between lines, so only its middle counts.
    const labels = shown('text').map((box) => ({ ...box, y: box.y + box.height * 0.22, height: box.height * 0.56 }));
    labels.forEach((a, index) => {
      if (parseFloat(getComputedStyle(a.element).fontSize) < 12) faults.push(`${name(a)} is smaller than 12 px`);
      for (const b of labels.slice(0, index)) {
        const overlap = (at, size) => Math.min(a[at] + a[size], b[at] + b[size]) - Math.max(a[at], b[at]);
        if (overlap('x', 'width') > 1 && overlap('y', 'height') > 1) faults.push(`${name(a)} overlaps ${name(b)}`);
      }
    });
    // The box shrinks to 82% on the narrowest phone, where a target must still measure 24 px.
    for (const box of shown('.selectable')) {
      if (Math.min(box.width, box.height) < 29.5) faults.push(`${box.element.dataset.point} is selectable, but smaller than 30 px`);
    }
  }
  return faults;
}
