// @ts-check
// British and American spellings, so that the search finds a word however the reader or the author writes it.

/** Each rule matches either spelling, and captures the letters before those that differ. */
const RULES = [
  { pattern: /^(\p{L}{3,}[iy])[sz](?=[aei]|$)/iu, spellings: ['s', 'z'] },
  { pattern: /^(behavi|col|fav|flav|harb|hon|hum|lab|neighb|rum)ou?r/i, spellings: ['our', 'or'] },
  { pattern: /^((?:data)?cent|fib|lit|(?:kilo)?met)(?:re|er)(?=s?$)/i, spellings: ['re', 'er'] },
  { pattern: /^(defen|licen|offen|practi)[cs]/i, spellings: ['c', 's'] },
  { pattern: /^(anal|catal|dial)og(?:ue)?(?=s?$)/i, spellings: ['ogue', 'og'] },
  { pattern: /^(cance|channe|due|labe|leve|marsha|mode|signa|trave|tunne)ll?(?=e[dr]|ing)/i, spellings: ['ll', 'l'] },
  { pattern: /^(acknowledg|judg)e?(?=ment)/i, spellings: ['e', ''] },
  { pattern: /^(ag|queu)e?(?=ing)/i, spellings: ['e', ''] },
  { pattern: /^(art)[ei](?=fact)/i, spellings: ['e', 'i'] },
  { pattern: /^(gr)[ea](?=y)/i, spellings: ['e', 'a'] },
];

/** Returns a word, followed by its other spellings. Not all of those need to exist. @param {string} word */
export const spellingsOf = (word) => {
  const others = RULES.flatMap(({ pattern, spellings }) =>
    spellings.map((letters) => word.replace(pattern, `$1${letters}`)),
  );
  return [...new Set([word, ...others])];
};
