export const root = document.documentElement;
export const here = document.body.dataset.lesson;
export const stable = id => here ? `${here}/${id}` : id;

/** What helps when something could not be fetched. */
export const CURE = 'Check the connection, or allow this site in your ad blocker, and reload the page.';

/** A note in a lab or above the text. With a `role`, screen readers announce it. */
export const plateNote = (textContent, role) => {
  const note = document.createElement('p');
  note.className = 'plate-note';
  note.textContent = textContent;
  if (role) note.setAttribute('role', role);
  return note;
};
