// The format of a run in a page, and its reader. checker/driver/page writes it. A page carries its own reader, so the
// format has no version.
import {unpack} from "./unpack.js";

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
 * `lineDelta` is added to `seq`. `causes` are distances back from this event. `fields` are "name = value": of a mapped
 * line those that the rules read, and of another return its results.
 * @typedef {[node: string, incarnation: number, log: number, kind: string, seq: number, lineDelta: number | null,
 *     causes: number[], claim: string, operation?: string, outcome?: string, client?: string,
 *     ...fields: string[]]} EventData
 *
 * @typedef {[source: number, first: number, last: number]} LineRange
 *
 * `deed` is "added" or "removed" if it concerns the element in question, and else "wrote".
 * @typedef {{place: string, event: number, action: string, isHidden: boolean, deed: string}} Writer
 */

/**
 * @typedef {object} StopData
 * @property {number} event
 * @property {boolean} isRejected
 * @property {string} action
 * @property {LineRange[]} falseLines
 * @property {Writer[]} writers
 * @property {{path: Path, isItem: boolean, isPresent: boolean, isInitial: boolean}[]} elements those in question
 * @property {{text: string, events: number[]}} [entity] an argument, and the last earlier events that have it
 */

/**
 * @typedef {object} PairingData what `diff` has found for two runs
 * @property {string[]} names
 * @property {number} equalCount
 * @property {number[]} pairs the left and the right event of equal steps, each less that of the pair before
 * @property {{events: number[], fields: [name: string, left: string, right: string][]}} [divergence] event 0: no step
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
 * @property {(number | null)[]} times microseconds since the last event that has a time; none if no event has one
 * @property {boolean} hasLater more events follow in the trace
 * @property {string[]} logs
 * @property {StopData} [stop]
 * @property {StepData} [brokenStep] the rejected step, if it only breaks a property
 * @property {boolean} [explainsOtherState] the explanation is not about the state after `steps`
 * @property {{text: string, error: string}[]} expressions those without an error have cells
 * @property {[string, LineRange][]} actions
 * @property {{name: string, lines: string[]}[]} sources
 */

/**
 * One for each event.
 * @param {Element} holder
 */
export async function readLines(holder) {
  const PIECES_PER_TASK = 16; // keys and frames get their turn between tasks
  const lines = [""];
  let count = 0;
  for await (const piece of unpack(holder)) {
    const [rest, ...others] = piece.split("\n");
    lines[lines.length - 1] += rest;
    for (const line of others) lines.push(line);
    if (++count % PIECES_PER_TASK === 0) await new Promise(resolve => setTimeout(resolve));
  }
  return lines;
}
