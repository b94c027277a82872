// @ts-check
// A lesson's questions. One is settled when its lab reaches the answer (`data-met`), or when its veil lifts.
//
// Its lab listens to the events `settled`, `unsettled` and `reopened`, and follows the last question with `data-read-past`.
import { stable } from './common.js';
import { progress } from './progress.js';
import { attachVeil, isInRoom } from './veil.js';
import { goToAnswer, isInSight, showVerdictBar } from './verdict-bar.js';

/**
 * @param {string | undefined} guess The letter that the reader chose.
 * @param {string | undefined} answer
 * @param {object} facts
 * @param {boolean} facts.isRunChanged Something else may have happened in a run that the reader has changed.
 * @param {boolean} facts.wasSeen The reader had seen the answer before.
 */
const verdictOn = (guess, answer, { isRunChanged, wasSeen }) => {
  if (!answer) return '';
  if (guess && wasSeen) return `You chose ${guess} after seeing the answer, ${answer}.`;
  if (!guess) return isRunChanged ? `Without your changes, the answer is ${answer}.` : `The answer is ${answer}.`;
  if (guess === answer)
    return `You guessed ${guess}, ${isRunChanged ? 'the lesson’s answer' : 'and that’s what happened'}.`;
  return `You guessed ${guess}; ${isRunChanged ? 'the lesson’s answer is' : 'it was'} ${answer}.`;
};

class Question {
  /** @param {HTMLElement} form */
  constructor(form) {
    this.form = form;
    this.key = stable(form.id);
    this.inputs = [...form.querySelectorAll('input')];
    this.status = /** @type {HTMLElement} */ (form.querySelector('output'));
    this.plate = document.getElementById(form.dataset.evidence ?? '');
    /** Whether the reader has set the lab going, which commits them to their choice. */
    this.isPlayed = false;
    /** Whether the stored guess was made here, and not in another tab. */
    this.isStoredHere = false;
    const play = /** @type {HTMLElement} */ (form.querySelector('.is-main'));
    this.veil = attachVeil(form.id, {
      prompt: /** @type {HTMLElement} */ (form.querySelector('.choices')),
      plate: this.plate,
      onLift: (how) => this.pass(how),
      onSeen: () => this.markSeen(),
      onReturn: () => this.reopen('unsettled'),
    });
    const answer = this.veil?.element.querySelector('[data-answer]')?.getAttribute('data-answer');
    this.answer = this.inputs.find((input) => input.value === answer);
    this.statusWhenOpen = this.status.textContent;
    this.playLabel = play.textContent;
  }

  guess() {
    return this.inputs.find((input) => input.checked);
  }

  /** Whether the reader has seen the answer on an earlier visit, or in another tab. */
  wasSeen() {
    return !this.isStoredHere && (progress.get('seen', this.key) ?? progress.get('predicted', this.key)) !== undefined;
  }

  /** Remembers that the reader has scrolled on and read the answer, and says why they can no longer choose. */
  markSeen() {
    progress.put('seen', this.key, true);
    this.form.setAttribute('data-seen', '');
    this.status.textContent = `You read on, and saw that the answer is ${this.answer?.dataset.letter}.`;
  }

  /** Stores the guess, or that there was none. A choice that was made after seeing the answer is no guess. */
  store() {
    const wasSeen = this.wasSeen();
    const value = wasSeen ? (progress.get('predicted', this.key) ?? '') : (this.guess()?.value ?? '');
    progress.put('predicted', this.key, value);
    this.isStoredHere = !wasSeen;
  }

  /** Stores a guess as soon as the lab plays, because the reader may leave before it gets to the answer. */
  commit() {
    this.isPlayed = true;
    if (this.guess() && !this.form.dataset.state) this.store();
  }

  /** Shows the question as it was left on an earlier visit, or else as open. */
  restore() {
    const stored = progress.get('predicted', this.key);
    if (stored === undefined) return this.reopen();
    this.isStoredHere = true;
    for (const input of this.inputs) input.checked = input.value === stored;
    this.status.setAttribute('aria-live', 'off');
    this.veil?.lift();
    this.showVerdict();
  }

  listen() {
    const { form, plate } = this;
    new MutationObserver(() => form.hasAttribute('data-met') && this.settle()).observe(form, {
      attributeFilter: ['data-met'],
    });
    form.addEventListener('change', () => {
      if (this.isPlayed) this.commit();
      else this.status.textContent = `Now press “${this.playLabel}”.`;
    });
    plate?.addEventListener('click', ({ target }) => {
      const isPlay = target instanceof Element && target.closest('[data-do="play"]');
      if (isPlay && !form.hasAttribute('data-unread')) this.commit();
    });
    form.addEventListener('click', ({ target }) => {
      form.removeAttribute('data-unread');
      const button = target instanceof Element && target.closest('button');
      if (!button) return;
      if (button.value === 'again') return this.askAgain();
      this.commit();
      if (button.value === 'keep') this.keep(button);
      else if (!form.dataset.state) this.status.textContent = 'Watch the lab.';
    });
  }

  /** Settles a question that no playback answers, but an attack or a history's verdicts. @param {HTMLElement} button */
  keep(button) {
    const { plate, veil } = this;
    const isAttack = button.dataset.do === 'attack';
    this.openVerdictsOfHistory();
    plate?.querySelector('.board-judge')?.scrollIntoView({ block: 'nearest' });
    this.settle(isAttack);
    if (!isAttack || !plate || !veil) return;
    new MutationObserver((_, observer) => {
      if (plate.hasAttribute('data-closer')) return;
      observer.disconnect();
      goToAnswer(veil.element, plate);
    }).observe(plate, { attributeFilter: ['data-closer'] });
  }

  /** @param {'press' | 'scroll'} how */
  pass(how) {
    const { form } = this;
    if (!form.dataset.state && (how === 'press' || this.guess())) return this.settle();
    // Scrolling past is no guess, so it isn't announced, and the question is open again on the next visit.
    if (!form.dataset.state) {
      this.status.setAttribute('aria-live', 'off');
      this.showVerdict();
    }
    form.setAttribute('data-read-past', '');
    form.dispatchEvent(new Event('settled'));
  }

  /** Stores the guess, and gives the verdict. @param {boolean} [isAboutToBeCovered] */
  settle(isAboutToBeCovered = false) {
    const { form, plate, veil } = this;
    if (form.dataset.state) return;
    this.store();
    veil?.lift();
    const { verdict, answerText } = this.showVerdict();
    // A room gives the verdict in a line of its own.
    const isSeen = isInRoom() || (!isAboutToBeCovered && isInSight(this.status));
    if (this.guess() && !isSeen && veil && plate) showVerdictBar({ verdict, answerText }, veil.element, plate);
    // After a poll, the presenter's run shows the answer, and the reader's own lab stays where they left it.
    if (form.dataset.met !== 'room') form.setAttribute('data-read-past', '');
    form.dispatchEvent(new Event('settled'));
  }

  /** Marks the guess and the answer, and returns the verdict with the right choice's words. */
  showVerdict() {
    const { form, answer } = this;
    const guess = this.guess();
    const isRunChanged = form.dataset.met === 'changed';
    const hadFocus = this.inputs.some((input) => input === document.activeElement);
    form.dataset.state = guess ? 'kept' : 'skipped';
    for (const input of this.inputs) {
      const outcome = isRunChanged ? 'the lesson’s answer' : 'what happened';
      this.mark(input, true, [input === guess && 'your guess', input === answer && outcome].filter(Boolean).join(', '));
    }
    if (hadFocus) form.focus({ preventScroll: true });
    this.openVerdictsOfHistory();
    const verdict = verdictOn(guess?.dataset.letter, answer?.dataset.letter, { isRunChanged, wasSeen: this.wasSeen() });
    const answerText = answer?.parentElement?.querySelector('span')?.textContent ?? '';
    // A listener can't glance at the choices to see what the letter stands for.
    const spoken = Object.assign(document.createElement('span'), { className: 'vh', textContent: ` ${answerText}` });
    this.status.replaceChildren(verdict, spoken);
    return { verdict, answerText };
  }

  /** @param {HTMLInputElement} input @param {boolean} isSettled @param {string} note */
  mark(input, isSettled, note) {
    input.disabled = isSettled;
    input.parentElement?.classList.toggle('is-so', isSettled && input === this.answer);
    input.parentElement?.classList.toggle('is-wrong', isSettled && input.checked && (this.answer ?? input) !== input);
    input.parentElement?.querySelector('[data-note]')?.replaceChildren(note);
  }

  openVerdictsOfHistory(isOpen = true) {
    this.plate?.querySelector(`[data-asked="${this.form.id}"]`)?.toggleAttribute('open', isOpen);
  }

  /** @param {'unsettled' | 'reopened'} [event] The second also takes back the reader's changes to the lab. */
  reopen(event) {
    const { form, plate } = this;
    for (const name of ['data-state', 'data-met', 'data-read-past', 'data-seen']) form.removeAttribute(name);
    // A lab that is left playing must not answer a question further down the page.
    const isAfterLab = Boolean(form.closest('.is-after'));
    form.toggleAttribute('data-unread', isAfterLab);
    for (const input of this.inputs) this.mark(input, false, '');
    if (!event) return;
    this.status.textContent = this.statusWhenOpen;
    this.status.removeAttribute('aria-live');
    this.openVerdictsOfHistory(false);
    form.dispatchEvent(new Event(event));
    if (event === 'reopened' && !isAfterLab) plate?.removeAttribute('data-awake');
  }

  /** Forgets the guess. */
  forget() {
    progress.remove('predicted', this.key);
    progress.remove('seen', this.key);
    for (const input of this.inputs) input.checked = false;
    this.isPlayed = this.isStoredHere = false;
    this.veil?.lower();
    this.reopen('reopened');
  }

  askAgain() {
    this.form.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    this.forget();
    this.form.focus({ preventScroll: true });
  }
}

// The page with the whole course has the questions without their buttons.
const forms = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('body:not(.whole) .predict[id]'));
const questions = [...forms].map((form) => new Question(form));
for (const question of questions) {
  question.restore();
  question.listen();
}

document.querySelector('[data-ask-all]')?.addEventListener('click', () => {
  for (const question of questions.slice(1).reverse()) question.forget();
  questions[0].askAgain();
});
