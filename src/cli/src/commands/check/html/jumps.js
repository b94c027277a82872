'use strict';
// Without this the page lacks only its keys, and a picture may open a little before the failure.
const failures = [...document.querySelectorAll('.failure')];
document.documentElement.classList.add('scripted');

for (const picture of document.querySelectorAll('.picture')) {
  const last = picture.querySelector('.last rect');
  if (!last) continue;
  const names = picture.querySelector('.names').getBoundingClientRect();
  const at = last.getBoundingClientRect();
  const room = picture.clientWidth - names.width;
  // The whole window if it fits, else the operation that fails at its end, from its start on.
  const start = picture.querySelector('.window').getBoundingClientRect().left - names.right;
  const end = at.right - names.right;
  picture.scrollLeft = end - start < room - 48 ? start - 24 : Math.min(end - room, at.left - names.right - 48) + 24;
}

addEventListener('keydown', (event) => {
  const step = { n: 1, j: 1, p: -1, k: -1 }[event.key];
  if (!step || event.ctrlKey || event.metaKey || event.altKey) return;
  // The one in view: the last that begins above the middle.
  const seen = failures.findLastIndex((failure) => failure.getBoundingClientRect().top < innerHeight / 2);
  const next = failures[Math.max(seen, 0) + step];
  if (!next) return;
  event.preventDefault();
  location.hash = next.id;
  next.focus({ preventScroll: true });
});
