// Whether a panel fits its box. `layoutFaults` runs in the page, so it uses nothing from outside.

// The faults of the panels at rest under `root`: shapes that leave the box; labels that are too small, come within 4 px of
// each other, lie on a line or outgrow their shape; and controls that are too small to press.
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
        if (overlap('x', 'width') > -4 && overlap('y', 'height') > 1) faults.push(`${name(a)} touches ${name(b)}`);
      }
    });
    const holds = (box, x, y) => x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
    const follows = (a, b) => b.element.compareDocumentPosition(a.element) & Node.DOCUMENT_POSITION_FOLLOWING;
    const covers = shown('.solid, .hollow, .paper, .sunk');
    const lines = shown('path.line:not(.faint)');
    const isNear = (a, b) => a.x < b.x + b.width + 2 && b.x < a.x + a.width + 2 && a.y < b.y + b.height + 2 && b.y < a.y + a.height + 2;
    const meets = (label, line) => {
      const from = Math.max(label.x + 1, line.x - 2);
      const to = Math.min(label.x + label.width - 1, line.x + line.width + 2);
      const rows = [0.15, 0.38, 0.62, 0.85].map((share) => label.y + label.height * share);
      const toLine = line.element.getScreenCTM().inverse();
      for (let x = from; x < to; x += 2) {
        for (const y of rows) {
          if (line.element.isPointInStroke(new DOMPoint(x * scale + left, y * scale + top).matrixTransform(toLine))) return true;
        }
      }
      return false;
    };
    for (const label of labels) {
      const under = covers.filter((cover) => holds(cover, label.x + label.width / 2, label.y + label.height / 2) && follows(label, cover)).at(-1);
      if (label.element.matches('.on') && under?.element.matches('.solid') && label.width > under.width + 1) faults.push(`${name(label)} is wider than its shape`);
      // A halo, or a shape under the label, hides the lines that were drawn before it. `struck` says that a line crosses it out.
      const isHidden = (line) => label.element.matches('.halo') ? follows(label, line) : under && follows(under, line);
      if (!label.element.matches('.struck') && lines.some((line) => isNear(label, line) && !isHidden(line) && meets(label, line))) faults.push(`${name(label)} lies on a line`);
    }
    // The box shrinks to 82% on the narrowest phone, where a target must still measure 24 px.
    for (const box of shown('.selectable')) {
      if (Math.min(box.width, box.height) < 29.5) faults.push(`${box.element.dataset.point} is selectable, but smaller than 30 px`);
    }
  }
  return faults;
}

// Runs in the page: the median size of a panel's labels on the screen, in px.
export function medianLabel(scene) {
  const sizes = [...scene.querySelectorAll('text')].filter((label) => !label.closest('[data-transient]'))
    .map((label) => parseFloat(getComputedStyle(label).fontSize) * scene.getScreenCTM().a);
  return sizes.sort((a, b) => a - b)[sizes.length >> 1];
}
