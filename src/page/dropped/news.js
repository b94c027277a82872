// @ts-check
// What the worker tells the page. `src/dropped/src/news.rs` says what each field means. No page fetches this file.

/** @typedef {'holds' | 'fails' | 'unknown' | 'not judged'} Verdict */
/** @typedef {{ word: string, verdict: Verdict, why: string }} Level */
/** @typedef {{ places: number, lanes: [number, number][][][] }} Strip */
/**
 * @typedef {{ who: string, what: string, key: string | null, line: number, from: number, to: number, open: boolean,
 *   writes: boolean, role: 'core' | 'cause' | 'near' }} Bar
 */
/** @typedef {{ name: string, transactions: string[], explanation: string[] }} Anomaly */
/** @typedef {{ code: string, lanes: [string, string][] }} Board */
/**
 * @typedef {{ transactions: boolean, size: string, model: string, levels: Level[], why: string, advice: string,
 *   notes: string[], strip: Strip, bars: Bar[], core: number, anomalies: Anomaly[], board: Board | null }} Judged
 */
/**
 * The scripts add `failed`: the file, or the code that reads it, can't be had.
 * @typedef {{ is: 'reading', bytes: number } | { is: 'judging', size: string } | { is: 'partly' } & Judged
 *   | { is: 'judged' } & Judged | { is: 'scenario', code: string, places: string } | { is: 'unreadable', problems: string[] }
 *   | { is: 'too-long', why: string } | { is: 'failed', why: string }} News
 */
/** @typedef {{ initial: string, model: string, pairs: string }} Given */

export {};
