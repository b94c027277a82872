// @ts-check
// A worksheet: shows the decisions that its answers lead to, keeps them, and prints it alone.
// An address is `#sheet=ID&answers=QUESTION.CHOICE,QUESTION.CHOICE&for=NAME`. Readers keep these, so that never changes.
// The reader's own sheet is also stored, from `answers=` on, by `modules/worksheets.js`.

const MESSAGES = {
  copied: 'Link copied. It holds your answers and the name.',
  notCopied: 'This browser does not let the page copy. The link is selected: copy it from there.',
  damaged: 'A part of this link could not be read. Check the answers, or ask for the whole link.',
  linked: 'This sheet is from a link. Yours is still kept in this browser.',
};

/**
 * @template {Element} T
 * @param {ParentNode} within
 * @param {string} selector
 * @param {new () => T} kind
 * @returns {T[]}
 */
const all = (within, selector, kind) =>
  [...within.querySelectorAll(selector)].flatMap((element) => (element instanceof kind ? [element] : []));

/** Returns the questions that a decision asks about, each with the choices that lead to it. @param {HTMLElement} decision */
const conditionsOf = (decision) =>
  (decision.dataset.when ?? '')
    .split(' ')
    .filter(Boolean)
    .map((condition) => {
      const [question, ...choices] = condition.split(/[=,]/);
      return { question, choices };
    });

class Worksheet {
  /** Whether the sheet is from a link, and mustn't replace the one that the reader has stored. */
  isBorrowed = false;
  /** The answers that *Undo* brings back. @type {string | undefined} */
  cleared;

  /** @param {HTMLFormElement} form */
  constructor(form) {
    this.form = form;
    this.questions = all(form, '[data-question]', HTMLElement);
    this.name = all(form, '[data-for]', HTMLInputElement)[0];
    this.decisions = all(form, '.decisions', HTMLElement)[0];
    this.link = all(form, '.worksheet-link', HTMLElement)[0];
    this.status = all(form, '[role="status"]', HTMLElement)[0];
    this.usualStatus = this.status.textContent;
  }

  start() {
    const { form } = this;
    /** @type {Record<string, () => void>} */
    const commands = {
      print: () => this.print(),
      copy: () => this.copyLink(),
      clear: () => this.clearOrUndo(),
      own: () => this.adopt(form.dataset.saved ?? ''),
      adopt: () => this.adopt(this.encode()),
    };
    for (const button of all(form, 'button', HTMLButtonElement)) {
      button.addEventListener('click', commands[button.value]);
    }
    form.addEventListener('input', () => {
      this.cleared = undefined;
      this.save();
    });
    // Not on each input, because browsers limit how often a page may change its address.
    form.addEventListener('change', () => this.updateAddress());
    form.addEventListener('submit', (event) => event.preventDefault());
    addEventListener('hashchange', () => this.openLink());
    all(form, '.worksheet-do', HTMLElement)[0].hidden = false;
    form.classList.add('is-live');
    this.fill(form.dataset.saved ?? '');
    this.show();
    this.openLink();
  }

  /** Returns the chosen value by each answered question's id. */
  answers() {
    const chosen = this.questions.flatMap((question) =>
      all(question, ':checked', HTMLInputElement).map(({ value }) => ({ id: question.dataset.question ?? '', value })),
    );
    return new Map(chosen.map(({ id, value }) => [id, value]));
  }

  encode() {
    const answers = [...this.answers()].map((pair) => pair.join('.')).join(',');
    // Unlike encodeURIComponent, this takes any text, even half of a character.
    const name = this.name.value && `&${new URLSearchParams({ for: this.name.value })}`;
    return `answers=${answers}${name}`;
  }

  address() {
    return new URL(`#sheet=${this.form.id}&${this.encode()}`, location.href).href;
  }

  /** Returns whether all of the answers could be read. @param {string} encoded */
  fill(encoded) {
    const fields = new URLSearchParams(encoded);
    const answers = (fields.get('answers') ?? '').split(',').filter(Boolean);
    this.name.value = (fields.get('for') ?? '').slice(0, this.name.maxLength);
    for (const question of this.questions) {
      for (const input of all(question, 'input', HTMLInputElement)) {
        input.checked = answers.includes(`${question.dataset.question}.${input.value}`);
      }
    }
    return answers.length === this.answers().size;
  }

  /** Takes the first decision that the answers don't rule out, once all that it asks about is answered. @param {HTMLElement} topic */
  decide(topic) {
    const answers = this.answers();
    const decisions = all(topic, '.decision', HTMLElement);
    const first = decisions.find((decision) =>
      conditionsOf(decision).every(
        ({ question, choices }) => !answers.has(question) || choices.includes(answers.get(question) ?? ''),
      ),
    );
    const open = (first ? conditionsOf(first) : []).filter(({ question }) => !answers.has(question));
    const ids = this.questions.map(({ dataset }) => dataset.question);
    const numbers = new Intl.ListFormat('en-GB').format(open.map(({ question }) => `${ids.indexOf(question) + 1}`));
    const prompt = `Answer question${open.length > 1 ? 's' : ''} ${numbers} next.`;
    const [undecided] = all(topic, '.undecided', HTMLElement);
    // Screen readers announce each change.
    if (undecided.textContent !== prompt) undecided.textContent = prompt;
    undecided.hidden = open.length === 0;
    for (const decision of decisions) decision.classList.toggle('is-taken', decision === first && open.length === 0);
    topic.classList.toggle('is-decided', open.length === 0);
  }

  show() {
    const { form } = this;
    for (const topic of all(form, '.topic', HTMLElement)) this.decide(topic);
    all(form, '[data-name]', HTMLElement)[0].textContent = this.name.value;
    all(form, '[value="clear"]', HTMLElement)[0].textContent = this.cleared ? 'Undo' : 'Clear';
    for (const button of all(form, '[value="own"], [value="adopt"]', HTMLElement)) button.hidden = !this.isBorrowed;
    this.link.hidden = true;
    const status = this.isBorrowed ? MESSAGES.linked : this.usualStatus;
    if (this.status.textContent !== status) this.status.textContent = status;
  }

  save() {
    const isBlank = this.answers().size === 0 && !this.name.value;
    if (!this.isBorrowed) this.form.dispatchEvent(new CustomEvent('save', { detail: isBlank ? '' : this.encode() }));
    this.show();
  }

  updateAddress() {
    history.replaceState(history.state, '', this.address());
  }

  /** Makes these answers the reader's own. @param {string} encoded */
  adopt(encoded) {
    this.isBorrowed = false;
    this.cleared = undefined;
    this.fill(encoded);
    this.save();
    this.updateAddress();
    // The button that was pressed is gone.
    this.form.focus({ preventScroll: true });
  }

  clearOrUndo() {
    const restored = this.cleared;
    this.cleared = restored ? undefined : this.encode();
    this.fill(restored ?? '');
    this.save();
    this.updateAddress();
  }

  openLink() {
    const { form } = this;
    const fragment = location.hash.slice(1);
    if (new URLSearchParams(fragment).get('sheet') !== form.id) return;
    const isWhole = this.fill(fragment);
    this.isBorrowed = Boolean(form.dataset.saved) && form.dataset.saved !== this.encode();
    this.cleared = undefined;
    this.show();
    if (!isWhole) this.status.textContent = MESSAGES.damaged;
    // A finished sheet is opened for its decisions.
    (this.answers().size === this.questions.length ? this.decisions : form).scrollIntoView({ behavior: 'instant' });
    form.focus({ preventScroll: true });
  }

  print() {
    /** @param {boolean} isAlone */
    const isolate = (isAlone) => {
      for (let outer = this.form.parentElement; outer; outer = outer.parentElement) {
        outer.classList.toggle('holds-worksheet', isAlone);
      }
    };
    isolate(true);
    addEventListener('afterprint', () => isolate(false), { once: true });
    print();
  }

  async copyLink() {
    try {
      await navigator.clipboard.writeText(this.address());
      this.status.textContent = MESSAGES.copied;
    } catch {
      // Over plain http there is no `navigator.clipboard`, but what is selected can be copied.
      const [field] = all(this.link, 'input', HTMLInputElement);
      this.link.hidden = false;
      field.value = this.address();
      field.focus();
      field.select();
      this.status.textContent = document.execCommand('copy') ? MESSAGES.copied : MESSAGES.notCopied;
    }
  }
}

for (const form of all(document, 'form.worksheet', HTMLFormElement)) new Worksheet(form).start();
