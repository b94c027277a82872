import { stable } from './common.js';
import { progress } from './progress.js';

// Predict first: the text that gives the answer away follows when the lab has
// played past it (the lab says so by `data-met`), or when the reader would rather read on.
// From the last to the first: where the text stops for a later question is a part of what an earlier one holds back.
for (const form of [...document.querySelectorAll('.predict[id]')].reverse()) {
  const recall = document.querySelector(`.recall[data-predict="${form.id}"]`);
  const inputs = [...form.querySelectorAll('input')];
  const chosen = () => inputs.find(input => input.checked)?.value ?? '';
  const region = form.closest('.beside');
  const after = region?.querySelector('.is-after');
  const later = [];
  for (let next = form.nextElementSibling; next; next = next.nextElementSibling) if (next !== recall) later.push(next);
  if (after && !after.contains(form)) later.push(...after.children);
  const waits = document.createElement('p');
  waits.className = 'text-waits';
  // A setting under the picture may hint at the answer, so it waits for the guess.
  const hints = after?.contains(form) ? [] : [...region?.querySelectorAll('.row [data-key]') ?? []].map(one => one.parentElement);
  const hold = held => { for (const one of hints) one.classList.toggle('is-held', held); };
  hold(true);
  form.addEventListener('change', () => hold(false));
  const settle = choice => {
    hold(false);
    form.dataset.state = choice ? 'kept' : 'skipped';
    // In a run that the reader has changed, something else may have happened.
    const outcome = form.dataset.met === 'changed' ? 'the lesson’s answer' : 'what happened';
    for (const input of inputs) {
      input.checked = input.value === choice;
      input.disabled = true;
      const notes = [input.value === choice && 'your guess', input.value === recall?.dataset.answer && outcome];
      input.parentElement.querySelector('[data-note]').textContent = notes.filter(Boolean).join(', ');
      input.parentElement.classList.toggle('is-so', input.value === recall?.dataset.answer);
    }
    form.querySelector('.predict-do').hidden = true;
    // `data-later` counts the open questions that a piece of text waits for.
    for (const one of waits.isConnected ? later : []) if (--one.dataset.later === 0) one.removeAttribute('data-later');
    waits.remove();
    if (recall) { recall.open = true; recall.removeAttribute('data-wait'); }
    // On a phone the lab stands between the choices and the answer.
    const yours = choice && recall?.querySelector('[data-yours]');
    if (yours) Object.assign(yours, { hidden: false, textContent: `You guessed ${inputs.find(input => input.checked).dataset.letter}, ${choice === recall.dataset.answer ? 'and that is' : 'but that is not'} ${outcome}.` });
    document.querySelector(`[data-asked="${form.id}"]`)?.setAttribute('open', '');
  };
  const kept = progress.get('predicted', stable(form.id));
  if (kept !== undefined) { settle(inputs.some(input => input.value === kept) ? kept : ''); continue; }
  const end = choice => {
    if (form.dataset.state) return;
    progress.put('predicted', stable(form.id), choice);
    settle(choice);
    form.dispatchEvent(new Event('settled'));
  };
  // Where the text stops, it says why. On a phone the lab stands between the question and that place.
  const readOn = document.createElement('button');
  Object.assign(readOn, { className: 'btn is-quiet', type: 'button', textContent: 'Read on without playing' });
  readOn.addEventListener('click', () => end(''));
  waits.append('The text continues once you have seen the answer. ', readOn);
  if (after && !after.contains(form)) after.prepend(waits); else later[0]?.before(waits);
  const lands = () => later.some(one => one.querySelector(':target') || one.matches(':target'));
  for (const one of later) one.dataset.later = Number(one.dataset.later ?? 0) + 1;
  form.toggleAttribute('data-unread', Boolean(after?.contains(form)));
  if (recall) recall.dataset.wait = '';
  if (lands()) end('');
  addEventListener('hashchange', () => {
    const { hash } = location;
    const target = hash.length > 1 && document.getElementById(decodeURIComponent(hash.slice(1)));
    if (!target || !later.some(one => one.contains(target))) return;
    end('');
    target.scrollIntoView();
  });
  document.addEventListener('reveal', ({ target }) => { if (later.some(one => one.contains(target))) end(''); });
  addEventListener('pageshow', () => inputs.find(input => input.checked)?.click());   // the browser has kept the choice
  new MutationObserver(() => {
    const focused = form.contains(document.activeElement);
    end(chosen());
    if (focused) form.focus({ preventScroll: true });   // its button is gone: the answer comes next
  }).observe(form, { attributeFilter: ['data-met'] });
  form.addEventListener('click', event => {
    form.removeAttribute('data-unread');
    if (event.target.closest('[data-do="play-on"]')) form.querySelector('output').textContent = 'Watch the lab. The answer appears when the run reaches it.';
    const button = event.target.closest('button[value]');
    if (!button) return;
    if (button.value === 'keep' && !chosen()) { form.querySelector('output').textContent = 'Choose one first, or read on.'; return; }
    end(button.value === 'keep' ? chosen() : '');
    form.focus({ preventScroll: true });
    if (button.value === 'keep') region?.querySelector('.board-judge')?.scrollIntoView({ block: 'nearest' });
  });
}
