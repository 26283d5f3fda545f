// Joins the events of a trace and the steps of a behavior into the rows of the timeline.
import {actionName} from "./actions.js";

/** @typedef {import("./data.js").RunData} RunData */
/** @typedef {ReturnType<typeof readEvents>[number]} TraceEvent */

/**
 * @typedef {object} Row
 * @property {number} position among all rows
 * @property {number} slot its position while calls and returns still have rows
 * @property {string} kind that of its step, or "skipped", "stop" or "unreached"
 * @property {number} number of its event; of a hidden step: of the next event; 0 for the first state
 * @property {TraceEvent | undefined} event
 * @property {string} action with its arguments; may be empty
 * @property {number} step the last one up to this row; -1: the check has no state here
 * @property {boolean} hasStep that step is the row's own
 * @property {import("./operations.js").Operation | null} operation
 * @property {import("./table.js").Entry | null} entry a table of two runs has only their steps
 */

/** @param {RunData} data */
export function readEvents(data) {
  /** @type {Map<string, number>} */
  const incarnations = new Map();
  return data.events.map(
    ([node, incarnation, log, kind, seq, lineDelta, causes, claim, operation, outcome, client, ...fields], i) => {
      const isRestart = incarnations.has(node) && incarnations.get(node) !== incarnation;
      incarnations.set(node, incarnation);
      return {
        number: data.firstEvent + i,
        node,
        incarnation,
        seq,
        kind,
        causes,
        claim,
        operation,
        outcome,
        client,
        fields,
        isRestart,
        log: data.logs[log],
        line: lineDelta === null ? 0 : seq + lineDelta,
        text: "…", // until the lines are read
        time: NaN,
        partner: 0, // the return of a call, or the call of a return
        lane: 0,
        color: "",
      };
    },
  );
}

/**
 * Pairs calls and returns.
 * @param {TraceEvent[]} events
 */
export function pairOperations(events) {
  /** @type {Map<string | undefined, TraceEvent>} */
  const open = new Map();
  for (const event of events) {
    if (event.kind === "call") open.set(event.operation, event);
    const call = event.kind === "return" && open.get(event.operation);
    if (!call) continue;
    [call.partner, event.partner] = [event.number, call.number];
    event.claim = event.claim || call.claim;
    event.client = call.client;
    open.delete(event.operation);
  }
}

/** @param {RunData} data @param {TraceEvent[]} events @returns {Row[]} */
export function joinRows(data, events) {
  /** @type {Row[]} */
  const rows = [];
  /**
   * @param {string} kind
   * @param {number} number
   * @param {number} step
   * @param {boolean} hasStep
   */
  const add = (kind, number, step, hasStep, action = "") => {
    const event = kind === "hidden" ? undefined : events[number - data.firstEvent];
    action = action || (event ? event.claim : "");
    rows.push({position: 0, slot: 0, kind, number, event, action, step, hasStep, operation: null, entry: null});
  };
  let sum = 0;
  const numbers = data.steps.map(step => (sum += step[1]));
  const stop = data.stop;
  const placed = new Set(numbers.filter((_, i) => !["hidden", "effect"].includes(data.steps[i][0])));
  if (stop) placed.add(stop.event);
  const isReordered = data.isReordered || data.steps.some(step => step[0] === "place");
  const others = events.filter(event => !placed.has(event.number)).reverse();
  /**
   * Adds the events without a step that come before an event.
   * @param {number} end
   * @param {number} step
   */
  const addSkipped = (end, step) => {
    for (; others.length > 0 && others[others.length - 1].number < end; others.pop())
      add("skipped", others[others.length - 1].number, step, false);
  };

  const init = others.findIndex(event => event.kind === "init");
  add("initial", init < 0 ? 0 : others.splice(init, 1)[0].number, 0, true);
  const last = data.steps.length - 1;
  for (let step = 1; step <= last; step++) {
    if (!isReordered) addSkipped(numbers[step], step - 1);
    add(data.steps[step][0], numbers[step], step, true, data.steps[step][2]);
  }
  // At a limit the search may lag behind its input, so an event without a step proves nothing.
  if (!isReordered && (data.verdict === "conforms" || data.verdict === "violates" || !stop || stop.isRejected))
    addSkipped(stop ? stop.event : Infinity, last);
  if (stop) {
    // A refusal, a death or an end is no step, and has a row before it is rejected.
    const own = rows.find(row => row.number === stop.event && (row.kind === "observe" || row.kind === "place"));
    if (own) Object.assign(own, {kind: "stop", hasStep: false, action: stop.action || own.action});
    else add("stop", stop.event, data.brokenStep ? last + 1 : last, Boolean(data.brokenStep), stop.action);
  }
  for (const event of others.reverse()) add("unreached", event.number, -1, false);
  if (isReordered) raiseIdleRows(rows);
  rows.forEach((row, slot) => (row.slot = slot));
  return rows;
}

/**
 * A search over orders takes a line that is no step as late as it can. This moves the line back to its place in time,
 * but never above a row of its own node or a cause.
 * @param {Row[]} rows
 */
function raiseIdleRows(rows) {
  const DISTANCE_MAX = 200;
  rows.forEach((row, from) => {
    const {event} = row;
    if (row.kind !== "place" || !event || event.kind !== "step") return;
    let at = from;
    for (let i = from - 1; i > 0 && i >= from - DISTANCE_MAX && rows[i].kind !== "stop"; i--) {
      const other = rows[i].event;
      if (other && (other.node === event.node || event.causes.includes(row.number - other.number))) break;
      if (rows[i].number > row.number) at = i;
    }
    if (at === from) return;
    rows.copyWithin(at + 1, at, from)[at] = Object.assign(row, {step: rows[at - 1].step, hasStep: false});
  });
}

/**
 * A trace has no field for faults, so this guesses from names too. Returns the reason, or "".
 * @param {Row} row
 */
export function faultOf(row) {
  const event = row.event;
  const end = row.operation && row.operation.end;
  if (end && end.outcome === "unknown") return "The outcome of the call is unknown.";
  if (row.operation && row.operation.call.isRestart) return "The node has restarted.";
  if (event && row.kind !== "effect") {
    if (event.isRestart) return "The node has restarted.";
    if (event.kind === "lost") return "The node lost events here.";
    if (event.kind === "end" && event.outcome === "failed") return "The system died.";
    if (event.outcome === "unknown") return "The outcome of the call is unknown.";
    if (/\bnemesis\b/.test(row.action ? event.node : event.text)) return "The line names the nemesis.";
  }
  const word = /(Crash|Kill|Restart|Reboot|Partition|Heal|Drop|Lose|Duplicate|Corrupt|Fault)(?![a-z])/.exec(
    actionName(row),
  );
  return word ? `The name of the action suggests a fault: ${word[0]}.` : "";
}
