// Paper.
document.addEventListener('click', ({ target }) => { if (target.closest?.('[data-print]')) print(); });
// Not every browser's styles can open what is shut, as print.css does.
let shut = [];
let folded = [];   // what stands beside a live lab: its words
addEventListener('beforeprint', () => {
  shut = [...document.querySelectorAll(':is(.aims, details.recall, .hint details, .html-block details, li > details:not([class]), .alt, .board-judge):not([open])')];
  for (const one of shut) one.open = true;
  folded = [...document.querySelectorAll(':is(.closer, [data-sheet="words"])')].filter(one => one.hidden);
  for (const one of folded) one.hidden = false;
});
addEventListener('afterprint', () => {
  for (const one of shut) one.open = false;
  for (const one of folded) one.hidden = true;
});
