// @ts-check
// Everything is kept in this browser only, under "cutset.…", and nothing depends on it being kept.
export const store = {
  /** @param {string} key */
  get(key) { try { return localStorage.getItem(`cutset.${key}`); } catch { return null; } },
  /** @param {string} key @param {string | null} value */
  set(key, value) {
    try { value === null ? localStorage.removeItem(`cutset.${key}`) : localStorage.setItem(`cutset.${key}`, value); return true; } catch { return false; /* storage is off */ }
  },
};

/** Returns `null` if the text isn't JSON. @param {string} text @returns {any} */
export const parseJson = text => {
  try { return JSON.parse(text); } catch { return null; }
};
