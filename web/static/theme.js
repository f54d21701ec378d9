// Before the first paint: the theme the reader chose (kept by the switch in the head), and a mark that scripts run.
document.documentElement.dataset.script = '';
// `?embed` shows a run alone, in another site's frame: see crates/shell/src/frame.rs.
if (/[?&]embed(&|=|$)/.test(location.search) && /\/(lessons\/[^/]+|play\/[^/]+|lab\/etcd)\/(index\.html)?$/.test(location.pathname)) {
  document.documentElement.dataset.embed = '';
  // A frame that is sandboxed without `allow-same-origin` gets neither styles nor program, unless the host sends CORS headers.
  addEventListener('DOMContentLoaded', () => {
    const note = document.getElementById('unstyled');
    if (!note || getComputedStyle(note).display === 'none') return;
    const link = note.querySelector('a');
    // The address is the link's text, because the sandbox may forbid new tabs too.
    link.textContent = link.href = location.origin + location.pathname + location.hash;
    note.prepend(/^zh/.test(document.documentElement.lang)
      ? '这次运行无法在当前页面中显示。请打开：' : 'This run cannot be shown inside this page. Open it here: ');
    note.style.cssText = 'font: 16px/1.5 sans-serif; overflow-wrap: anywhere; padding: 16px; color: #000; background: #fff';
    document.getElementById('app').hidden = true;
    document.body.prepend(note);
  });
} else {
  // `?review=` shows one question of a lesson: see crates/shell/src/site/review.rs.
  if (/^\?review=/.test(location.search) && /\/lessons\/[^/]+\/(index\.html)?$/.test(location.pathname)) document.documentElement.dataset.review = '';
  try {
    if (localStorage.getItem('lockstep.reading') === 'true') document.documentElement.dataset.reading = '';
    const theme = JSON.parse(localStorage.getItem('lockstep.theme'));
    if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
  } catch {
    // No storage, or not our value: the system's theme holds.
  }
}
