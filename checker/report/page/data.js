// The format of a run in a page, and its reader. checker/driver/page writes it. A page carries its own reader, so the
// format has no version.

/**
 * TLA+ text, or a collection: ["set", text...], ["seq", value...] or ["map", key as text, value, ...].
 * @typedef {string | any[]} ValueData
 *
 * The number of a variable, then keys as TLA+ text. The last one may be an element of a set.
 * @typedef {string[]} Path
 *
 * As refine::StateEdit.
 * @typedef {[kind: string, path: Path, value: ValueData, at: number, count: number]} Edit
 *
 * `eventDelta` is added to the event of the step before. `open` has the variables in which the possible states differ,
 * and is null if the search did not list them. A cell of --eval that begins with "!" is an error.
 * @typedef {[kind: string, eventDelta: number, action: string, open: number[] | null, edits: Edit[],
 *     cells: string[]]} StepData
 *
 * `lineDelta` is added to `seq`. `causes` are distances back from this event.
 * @typedef {[node: string, incarnation: number, log: number, kind: string, seq: number, lineDelta: number | null,
 *     causes: number[], claim: string, operation?: string, outcome?: string, client?: string]} EventData
 *
 * @typedef {[source: number, first: number, last: number]} LineRange
 * @typedef {{place: string, event: number, action: string}} Writer
 */

/**
 * @typedef {object} RunData
 * @property {string} verdict
 * @property {boolean} isReordered the steps are those of a search over orders
 * @property {string[]} variables
 * @property {ValueData[]} state before the steps
 * @property {StepData[]} steps the first one stands for `state`
 * @property {number} firstEvent the number of events[0]
 * @property {EventData[]} events none if the trace was a pipe
 * @property {string[]} lines one for each event
 * @property {boolean} hasLater more events follow in the trace
 * @property {string[]} logs
 * @property {{event: number, isRejected: boolean, action: string, falseLines: LineRange[], writers: Writer[]}} [stop]
 * @property {StepData} [brokenStep] the rejected step, if it only breaks a property
 * @property {boolean} [explainsOtherState] the explanation is not about the state after `steps`
 * @property {{text: string, error: string}[]} expressions those without an error have cells
 * @property {[string, LineRange][]} actions
 * @property {{name: string, lines: string[]}[]} sources
 */

/** @param {Element} holder of a text of report::PackText */
function unpack(holder) {
  const binary = atob(holder.textContent || "");
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  // The declarations of Debian's TypeScript lack this class.
  const inflate = new /** @type {any} */ (window).DecompressionStream("deflate");
  return new Response(new Blob([bytes]).stream().pipeThrough(inflate)).text();
}

/** @param {Element} root @returns {Promise<RunData>} */
export async function readRunData(root) {
  const [tables, lines] = await Promise.all([...root.querySelectorAll("script")].map(unpack));
  return {...JSON.parse(tables), lines: lines.split("\n")};
}
