import { store } from './storage.js';

// What a room takes is fetched only in one: by the projector's window, and by pages whose server says that one is open.
const address = document.querySelector('meta[name="room-js"]')?.content;
const at = name => new URL(name, new URL(address, document.baseURI));
const load = name => import(at(name)).catch(console.error);   // the presenter's window says what is missing
if (address && window.name === 'cutset-room') load('screen.js');
else if (address && location.protocol === 'http:') {
  addEventListener('load', async () => {
    // Who has a seat keeps asking, even if the network fails just now.
    const seat = store.get(`room.seat ${at('..').pathname}`);
    if (seat || await fetch(at('../room')).then(answer => answer.json()).then(({ room }) => room, () => {})) load('guest.js');
  });
}
document.querySelector('a[target="cutset-presenter"]')?.addEventListener('click', event => {
  const { currentTarget: { href, target }, ctrlKey, metaKey, shiftKey } = event;
  window.name = 'cutset-room';
  load('screen.js').then(screen => screen?.begin());
  // A tab would hide the page. Where no window may be opened, the link does as links do.
  if (!(ctrlKey || metaKey || shiftKey) && open(href, target, 'popup')) event.preventDefault();
});
