// @ts-check
// Before a frame's first paint: the colours that its address asks for, and the fact that scripts run. Without `?theme=`,
// browsers give a frame the colour scheme of the page around it.
(() => {
  const root = document.documentElement;
  root.classList.add('has-script');
  root.classList.toggle('is-bare', !('CSSLayerBlockRule' in window));   // none of the styles reach such a browser
  const theme = new URLSearchParams(location.search).get('theme');
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
  // A sandbox without `allow-same-origin` runs no module: the lab stays a picture, without dead buttons.
  addEventListener('load', () => root.classList.toggle('has-script', root.hasAttribute('data-boot')));
})();
