// @ts-check
// Marks the heading that is being read in a document's sidebar, and keeps it in sight there.

const sidebar = /** @type {HTMLElement} */ (document.querySelector('.sidebar'));
const entries = [...sidebar.querySelectorAll('a')].map((link) => ({
  link,
  heading: document.getElementById(link.getAttribute('href')?.slice(1) ?? ''),
}));
/** @type {HTMLElement | undefined} */
let current;

const update = () => {
  if (!sidebar.offsetParent) return;
  const link = entries.findLast(
    ({ heading }) => heading?.offsetParent && heading.getBoundingClientRect().top < innerHeight / 5,
  )?.link;
  if (link === current) return;
  current?.removeAttribute('aria-current');
  link?.setAttribute('aria-current', 'location');
  current = link;
  // The list must not move under the pointer.
  if (!sidebar.matches(':hover')) sidebar.scrollTop = (link?.offsetTop ?? 0) - sidebar.clientHeight / 2;
};
// The header's menu then keeps its plain label, because it moves on to the next heading sooner than this list does.
const label = document.querySelector('[data-here]');
if (label && sidebar.offsetParent) {
  label.removeAttribute('data-here');
  label.textContent = 'On this page';
}
addEventListener('scroll', update, { passive: true });
update();
