import { CURE, plateNote, root } from './common.js';

// The labs' script never ran: browsers take modules from a server only, and only under the right type.
addEventListener('load', async () => {
  const [first] = document.querySelectorAll('[data-lab], [data-board]');
  if (!first || root.hasAttribute('data-boot')) return;
  const note = plateNote('', 'status');
  first.prepend(note);
  const still = 'The labs on this page are drawings here, ';
  if (location.protocol === 'file:') {
    note.textContent = `${still}because browsers run their code only from a server. Any will do, on this machine too: “python3 -m http.server” in the site’s folder is one.`;
    return;
  }
  const answer = await fetch(document.querySelector('script[type="module"]').src).catch(() => null);
  const type = answer?.headers.get('content-type') ?? 'nothing';
  note.textContent = !answer?.ok
    ? `${still}because their code could not be fetched. ${CURE}`
    : /javascript/.test(type)
      ? `${still}because this browser did not run their code. Update it, or take another.`
      : `${still}because the server sends their code as “${type}”. Whoever runs it has to send .js files as “text/javascript”.`;
});

// A lab that does not run: boot.js gives it up, the page says why.
const cure = error => {
  if (typeof WebAssembly !== 'object') return 'It needs WebAssembly, which this browser has switched off or does not have: switch it on, or take another browser.';
  if (error instanceof WebAssembly.CompileError) return 'It needs a newer WebAssembly than this browser has: update the browser, or take another.';
  return CURE;
};
const retryButton = (plate, note) => {
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'btn', textContent: 'Try again' });
  button.addEventListener('click', () => {
    note.remove();
    delete plate.dataset.failed;
    plate.tabIndex = -1;
    plate.focus({ preventScroll: true });
    plate.dispatchEvent(new Event('mount', { bubbles: true }));
  });
  return button;
};
document.addEventListener('excuse', ({ target, detail: error }) => {
  const why = error ?? 'it ran into a bug. Reload the page to start it again.';
  const text = typeof why === 'string'
    ? `This lab could not be started: ${why}`
    : `This lab could not be started. What you see is a still picture, and the account in words is complete. ${cure(why)}`;
  const note = plateNote(text, 'alert');
  if (text.endsWith(CURE)) note.append(' ', retryButton(target, note));
  target.prepend(note);
});
