// @ts-check
// The home page's lab changes with the course. A link to a run of a lab that is no longer there opens in the playground.

const LAB = /([#&;]lab(?:=|%3D))([a-z0-9-]+)/i;

const forward = () => {
  const id = LAB.exec(location.hash)?.[2];
  if (!id || !/[#&;]run(=|%3D)/i.test(location.hash) || document.querySelector(`[data-plate="${id}"]`)) return;
  location.replace(`playground/${location.hash.replace(LAB, '$1playground')}`);
};
addEventListener('hashchange', forward);
forward();
