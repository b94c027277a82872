import { root } from './common.js';
import { store } from './storage.js';

// What a room takes is fetched only in one: by the projector's window, and by pages whose server says that one is open.
const scripts = document.querySelector('meta[name="room-js"]')?.content;
const at = name => new URL(name, new URL(scripts, document.baseURI));
const fetchRoom = name => import(at(name)).catch(console.error);   // the presenter's window says what is missing
if (scripts && window.name === 'cutset-room') fetchRoom('screen.js');
else if (scripts && location.protocol === 'http:') {
  // Who has a seat keeps asking, even if the network fails just now.
  addEventListener('load', () => store.get(`room.seat ${at('..').pathname}`) ? fetchRoom('guest.js')
    : fetch(at('../room')).then(answer => answer.json()).then(({ room }) => room && fetchRoom('guest.js'), () => {}));
}
document.querySelector('a[target="cutset-presenter"]')?.addEventListener('click', event => {
  const { currentTarget: { href, target }, ctrlKey, metaKey, shiftKey } = event;
  if (window.name !== 'cutset-room') root.dataset.read = '';
  window.name = 'cutset-room';
  dispatchEvent(new Event('presenting'));
  fetchRoom('screen.js');
  // A tab would hide the page. Where no window may be opened, the link does as links do.
  if (!(ctrlKey || metaKey || shiftKey) && open(href, target, 'popup')) event.preventDefault();
});
