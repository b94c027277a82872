// @ts-check
// A worksheet: shows the decisions that its answers lead to, keeps them in the address, and prints it alone.
// An address is `#sheet=ID&answers=QUESTION.CHOICE,QUESTION.CHOICE&for=NAME`. Readers keep these, so that never changes.

/**
 * @template {Element} T
 * @param {ParentNode} within
 * @param {string} selector
 * @param {new () => T} kind
 * @returns {T[]}
 */
const all = (within, selector, kind) => [...within.querySelectorAll(selector)].flatMap(one => (one instanceof kind ? [one] : []));

/** @param {HTMLFormElement} form */
const enliven = form => {
  const questions = all(form, '[data-question]', HTMLElement);
  const [name] = all(form, '[data-for]', HTMLInputElement);
  const [link] = all(form, '.worksheet-link', HTMLElement);
  const [field] = all(link, 'input', HTMLInputElement);
  const [status] = all(form, '[role="status"]', HTMLElement);
  const usual = status.textContent;
  const answers = () => new Map(questions.flatMap(question => (
    all(question, ':checked', HTMLInputElement).map(({ value }) => [question.dataset.question ?? '', value])
  )));

  /**
   * The first decision that the answers so far don't rule out is taken, once all that it asks about is answered.
   * @param {HTMLElement} topic
   */
  const decide = topic => {
    const given = answers();
    /** @param {HTMLElement} decision */
    const asks = decision => (decision.dataset.when ?? '').split(' ').filter(Boolean).map(one => one.split(/[=,]/));
    const decisions = all(topic, '.decision', HTMLElement);
    const first = decisions.find(one => asks(one).every(([id, ...any]) => !given.has(id) || any.includes(given.get(id) ?? '')));
    const open = (first ? asks(first) : []).filter(([id]) => !given.has(id));
    const numbers = open.map(([id]) => questions.findIndex(({ dataset }) => dataset.question === id) + 1);
    const [undecided] = all(topic, '.undecided', HTMLElement);
    const waits = `Answer question${numbers.length > 1 ? 's' : ''} ${new Intl.ListFormat('en-GB').format(numbers.map(String))} next.`;
    if (undecided.textContent !== waits) undecided.textContent = waits;
    undecided.hidden = open.length === 0;
    for (const one of decisions) one.classList.toggle('is-taken', one === first && open.length === 0);
    topic.classList.toggle('is-decided', open.length === 0);
  };
  const show = () => all(form, '.topic', HTMLElement).forEach(decide);

  const address = () => {
    const given = [...answers()].map(pair => pair.join('.')).join(',');
    // Unlike encodeURIComponent, this takes any text, even half of a character.
    const named = name.value && `&${new URLSearchParams({ for: name.value })}`;
    return new URL(`#sheet=${form.id}&answers=${given}${named}`, location.href).href;
  };
  const keep = () => {
    show();
    link.hidden = true;
    status.textContent = usual;
    history.replaceState(history.state, '', address());
  };

  /** @param {string} hash */
  const fill = hash => {
    const kept = new URLSearchParams(hash.slice(1));
    if (kept.get('sheet') !== form.id) return false;
    form.reset();
    name.value = (kept.get('for') ?? '').slice(0, name.maxLength);
    const given = (kept.get('answers') ?? '').split(',').filter(Boolean);
    for (const question of questions) {
      for (const one of all(question, 'input', HTMLInputElement)) one.checked = given.includes(`${question.dataset.question}.${one.value}`);
    }
    show();
    const whole = given.length === answers().size;
    status.textContent = whole ? usual : 'A part of this link could not be read. Check the answers, or ask for the whole link.';
    return true;
  };
  const land = () => {
    if (!fill(location.hash)) return;
    // A finished sheet is opened for its decisions.
    form.scrollIntoView({ behavior: 'instant', block: answers().size === questions.length ? 'end' : 'start' });
    form.focus({ preventScroll: true });
  };

  /** @param {boolean} alone */
  const isolate = alone => {
    for (let one = form.parentElement; one; one = one.parentElement) one.classList.toggle('holds-worksheet', alone);
  };
  const [clear] = all(form, '[value="clear"]', HTMLButtonElement);
  let cleared = '';
  /** @type {Record<string, () => void | Promise<void>>} */
  const commands = {
    print() {
      isolate(true);
      addEventListener('afterprint', () => isolate(false), { once: true });
      print();
    },
    async copy() {
      const copied = 'Link copied. It holds your answers and the name.';
      try {
        await navigator.clipboard.writeText(address());
        status.textContent = copied;
      } catch {
        // Over plain http there is no `navigator.clipboard`, but what is selected can be copied.
        link.hidden = false;
        field.value = address();
        field.focus();
        field.select();
        status.textContent = document.execCommand('copy') ? copied : 'This browser does not let the page copy. The link is selected: copy it from there.';
      }
    },
    clear() {
      const before = cleared;
      cleared = before ? '' : new URL(address()).hash;
      if (before) fill(before); else form.reset();
      clear.textContent = cleared ? 'Undo' : 'Clear';
      keep();
    },
  };

  // A name is kept when it is finished: browsers limit how often a page may change its address.
  form.addEventListener('change', keep);
  form.addEventListener('input', () => {
    cleared = '';
    clear.textContent = 'Clear';
  });
  form.addEventListener('submit', event => event.preventDefault());
  for (const button of all(form, 'button', HTMLButtonElement)) button.addEventListener('click', commands[button.value]);
  for (const one of all(form, '.worksheet-do', HTMLElement)) one.hidden = false;
  form.classList.add('is-live');
  addEventListener('hashchange', land);
  show();
  land();
};

all(document, 'form.worksheet', HTMLFormElement).forEach(enliven);
