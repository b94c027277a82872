// Line numbers for a plain <textarea> whose lines don't wrap.

/** @param {HTMLTextAreaElement} field */
export function addLineNumbers(field) {
  const gutter = document.createElement('div');
  gutter.className = 'line-numbers';
  gutter.setAttribute('aria-hidden', 'true');
  field.before(gutter);

  const followScroll = () => {
    gutter.scrollTop = field.scrollTop;
  };
  const renumber = () => {
    gutter.textContent = Array.from(field.value.split('\n'), (_, index) => index + 1).join('\n');
    followScroll();
  };
  field.addEventListener('input', renumber);
  field.addEventListener('scroll', followScroll);
  renumber();
}
