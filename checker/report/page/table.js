// The entries of the timeline. An entry has a row of one run, or the rows of two runs that `diff` has paired.

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./run.js").Run} Run */

/**
 * @typedef {object} Entry
 * @property {number} position among all entries
 * @property {(Row | undefined)[]} rows one for each run
 * @property {"" | "equal" | "differs" | "later"} match "later" steps were not compared
 * @property {number[]} [events] of a pair, also if a run's page has no row for its event; 0: the run has no step
 */

/** @param {Run} run @returns {Entry[]} */
export function tableOfRun(run) {
  return run.rows.map(row => (row.entry = {position: row.position, rows: [row], match: ""}));
}

/**
 * The equal steps in the order in which they were paired, the difference, and then the later steps of each run.
 * @param {Run[]} runs
 * @param {import("./data.js").PairingData} pairing
 */
export function tableOfPair(runs, {pairs, divergence}) {
  /** @type {Entry[]} */
  const table = [];
  /** @param {Entry["match"]} match @param {(Row | undefined)[]} rows @param {number[]} [events] */
  const add = (match, rows, events) => {
    const entry = {position: table.length, rows, match, events};
    for (const row of rows) if (row) row.entry = entry;
    table.push(entry);
  };
  /** @param {number[]} events */
  const rowsOf = events => runs.map((run, side) => run.rowOf(events[side]));
  add("", [runs[0].rows[0], runs[1].rows[0]]);
  for (let i = 0, events = [0, 0]; i < pairs.length; i += 2) {
    events = [events[0] + pairs[i], events[1] + pairs[i + 1]];
    const rows = rowsOf(events);
    if (rows[0] || rows[1]) add("equal", rows, events);
  }
  if (!divergence) return table;
  add("differs", rowsOf(divergence.events), divergence.events);
  // A step before the first pair of its run is equal to one that the page leaves out.
  const [left, right] = runs.map(run => {
    const first = run.data.firstEvent > 1 ? run.rows.findIndex(row => row.entry && row.position > 0) : 0;
    const isStep = (/** @type {Row} */ row) => row.operation || ["step", "stop", "unreached"].includes(row.kind);
    return first < 0 ? [] : run.rows.slice(first).filter(row => !row.entry && isStep(row));
  });
  for (let i = 0; i < Math.max(left.length, right.length); i++) add("later", [left[i], right[i]]);
  return table;
}
