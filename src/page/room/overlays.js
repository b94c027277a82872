// @ts-check
// What a room lays over the lesson on the projector: its address, and the question that is open.
import { hasRoom, lead, way } from './lead.js';
import { counted, letter, make, put, qr, rings, settingOf, sum, written } from './marks.js';

const sheet = make('main', { class: 'room-wall', hidden: '' });
const corner = make('aside', { class: 'room-corner', 'aria-label': 'The room’s address', hidden: '' });
document.body.append(sheet, corner);

/** An address as it is typed. @param {string} address */
const typed = address => address.replace(/^http:\/\/|\/$/g, '');

const invitation = () => {
  const { wifi, password } = lead.desk;
  const here = lead.view?.here ?? [0, 0, 0];
  const found = way();
  const address = found && make('b', { class: 'room-address' }, typed(found.address));
  address?.style.setProperty('--letters', String(address.textContent?.length));
  return make('div', { class: 'room-invite' },
    found && qr(found.code, 'The address as a QR code'),
    make('div', {},
      make('h1', {}, 'Join the room'),
      found
        ? make('ol', {},
          make('li', {}, ...wifi ? ['Join the Wi-Fi ', make('b', {}, wifi)] : ['Join this room’s Wi-Fi'],
            ' (mobile data won’t work)', ...password ? [make('br'), 'Password: ', make('code', {}, password)] : []),
          make('li', {}, 'Scan the code, or open ', address),
          make('li', {}, 'Press ', make('b', {}, 'Follow'), '.'))
        : make('p', {}, 'Nobody else can reach this server yet. Start it again with ', make('code', {}, '--bind 0.0.0.0'), ' added, on the room’s network.'),
      make('p', { class: 'room-rings' }, ...rings(here)),
      make('p', {}, `${counted(sum(here), 'is', 'are')} here`)));
};

/** @param {import('./state.js').Ask} ask */
const question = ask => make('div', { class: 'room-posed' },
  make('h1', {}, ask.again ? 'Talk to your neighbour, then answer again' : 'Question for everyone'),
  settingOf(ask),
  make('div', {},
    make('p', { class: 'room-question' }, ...written(ask.question)),
    make('ol', { class: 'room-options' }, ...ask.options.map((option, nth) => make('li', {}, make('b', {}, letter(nth)), make('span', {}, ...written(option))))),
    make('p', { class: 'room-answered' }, `${lead.view?.answered ?? 0} of ${Math.max(sum(lead.view?.here ?? []), lead.view?.answered ?? 0)} have answered`)));

/** The classes that hide what is dispensable, each with the least type size, in percent, that is tried before the next. */
const FITS = /** @type {const} */ ([['', 84], ['is-brief', 68], ['is-brief is-clipped', 50]]);

/** Makes type smaller, and hides what its styles mark as dispensable, until all is on the screen. @param {HTMLElement} box */
export const fit = box => {
  for (const [classes, least] of FITS) {
    for (const name of ['is-brief', 'is-clipped']) box.classList.toggle(name, classes.includes(name));
    for (let size = 100; size >= least; size -= 4) {
      box.style.setProperty('--fit', String(size / 100));
      if (box.scrollHeight <= box.clientHeight + 1) return;
    }
  }
};

export const draw = () => {
  const { invites, ask, said } = lead.desk;
  const shown = hasRoom() && (invites ? invitation() : ask && !said && question(ask));
  // Nothing is seen beside a lab that has the browser's full screen.
  if (shown && document.fullscreenElement?.matches('.plate')) document.dispatchEvent(new Event('unfill'));
  sheet.hidden = !shown;
  put(sheet, shown || undefined);
  if (shown) fit(sheet);
  corner.textContent = typed(way()?.address ?? '');
  corner.hidden = !hasRoom() || Boolean(invites) || !way() || (!shown && document.querySelector('.plate-aside') !== null);
  document.documentElement.classList.toggle('is-asked', Boolean(shown));
  document.documentElement.classList.toggle('has-corner', !corner.hidden);
};
addEventListener('resize', draw);
sheet.addEventListener('load', () => fit(sheet), { capture: true });   // a picture has arrived
