// @ts-check
// The room on the presenter's desk: who is here, how they come in, and what to do when the server is away.
import { decide, hasRoom, lead, way } from './lead.js';
import { all, counted, make, one, put, qr, rings, sum } from './marks.js';

const TROUBLES = {
  none: '',
  open: '',
  quiet: 'The server doesn’t answer. Check the Wi-Fi, and that it still runs: this window keeps trying.',
  closed: 'The room is closed. The server keeps nothing of it.',
  stopped: 'The server has stopped. To carry on, start it again and open the address that it prints.',
  refused: 'The server was started again. Open the address that its terminal shows, and the room carries on.',
};

/** @param {string} name */
const part = name => one(`.desk [data-${name}]`);
const fields = /** @type {HTMLInputElement[]} */ (all('.desk [data-keeps]'));
for (const field of fields) field.addEventListener('input', () => decide({ [field.dataset.keeps ?? '']: field.value }));

export const drawPeople = () => {
  const { standing, view, desk, ways } = lead;
  const here = view?.here ?? [0, 0, 0];
  const [follow, own, quiet] = here;
  part('people').hidden = standing === 'none' || standing === 'refused';
  part('no-room').hidden = standing !== 'none' || Boolean(lead.key);
  for (const element of all('.desk [data-in-room]')) element.hidden = !hasRoom();
  part('desk="open"').hidden = standing !== 'closed';
  put(part('trouble'), TROUBLES[standing] || (ways?.length === 0 && 'Only this machine can reach the server. For a room, start it with --bind 0.0.0.0, on the room’s network.'));
  put(part('here'), `${counted(sum(here), 'is', 'are')} here`);
  put(part('who'), sum(here) === 0 ? 'A page that was opened before the room needs a reload.' : `${[
    counted(follow, 'follows', 'follow') + ' you', own && counted(own, 'is', 'are') + ' on their own', quiet && counted(quiet, 'has', 'have') + ' gone quiet',
  ].filter(Boolean).join(', ')}.`);
  put(part('rings'), ...rings(here));
  part('desk="invite"').textContent = desk.invites ? 'Hide the address' : 'Show the address';

  const [crowded] = view?.crowded ?? [];
  part('crowded').hidden = !hasRoom() || !crowded;
  put(one('span', part('crowded')), `More than four pages come from ${crowded}, and only four count. A router can hide a whole room behind one address.`);

  part('ways').hidden = (ways?.length ?? 0) < 2;
  put(one('select', part('ways')), ...(ways ?? []).map(({ address, name }) => make('option', { value: address }, `${address} (${name})`)));
  const values = { wifi: desk.wifi, password: desk.password, way: way()?.address, track: desk.track };
  for (const field of fields) {
    if (field !== document.activeElement) field.value = values[/** @type {keyof values} */ (field.dataset.keeps)] ?? '';
  }
  const rows = way()?.lead;
  part('remote').hidden = !rows;
  put(part('remote-code'), rows && part('remote').hasAttribute('open') && qr(rows, 'This window’s address and the room’s key, as a QR code'));
};
for (const details of all('.desk details')) {
  details.addEventListener('toggle', () => {
    drawPeople();
    if (details.hasAttribute('open')) details.scrollIntoView({ block: 'nearest' });
  });
}
