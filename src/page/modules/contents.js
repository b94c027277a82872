// The page's own contents: the last heading above the middle of the window is where the reader is.
const contents = [...document.querySelectorAll('.toc a[href^="#"]')].map(link => [link, document.getElementById(decodeURIComponent(link.hash.slice(1)))]);
if (contents.length > 0 && 'IntersectionObserver' in window) {
  const above = new Set();
  const observer = new IntersectionObserver(entries => {
    for (const { isIntersecting, target } of entries) above[isIntersecting ? 'add' : 'delete'](target);
    const last = contents.findLast(([, heading]) => above.has(heading));
    const here = document.querySelector('[data-here]');
    if (here) here.textContent = last?.[0].textContent ?? 'On this page';
    for (const one of contents) {
      if (one === last) one[0].setAttribute('aria-current', 'location'); else one[0].removeAttribute('aria-current');
    }
  }, { rootMargin: '1000000px 0px -50%' });
  for (const [, heading] of contents) observer.observe(heading);
}

// The bar's menus shut when an entry has been chosen, or something else is pressed.
for (const menu of document.querySelectorAll('.bar-menu')) {
  document.addEventListener('click', ({ target }) => { if (menu.open && (!menu.contains(target) || target.closest('a'))) menu.open = false; });
  document.addEventListener('keydown', ({ key }) => { if (menu.open && key === 'Escape') { menu.open = false; menu.querySelector('summary').focus(); } });
}
