// @ts-check
// On a route, which the address names, the bar says where the reader is, and Next leads to the route's next stop.
const route = new URLSearchParams(location.search).get('route');
for (const part of document.querySelectorAll('[data-route]')) part.classList.toggle('is-on', part.getAttribute('data-route') === route);
if (document.querySelector('.turn > .route-next.is-on')) document.querySelector('.turn > .next')?.setAttribute('hidden', '');
