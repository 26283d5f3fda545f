// Makes one row of each operation, whose call, effect and return are three rows of the behavior.
import {actionName, argumentsOf} from "./actions.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./rows.js").TraceEvent} TraceEvent */

/**
 * @typedef {object} Operation
 * @property {TraceEvent} call
 * @property {TraceEvent | undefined} end its return
 * @property {Row} row the rejected one, or that of its effect, or else that of its call
 * @property {number} first the slot of its call
 * @property {number} last the slot of its return or effect
 * @property {number} effect the slot of its effect, or -1
 */

/**
 * The rows of an operation, by how well they stand for it.
 * @param {Row} row
 */
function rankOf(row) {
  return ["observe", "step", "effect", "stop"].indexOf(row.kind);
}

/** @param {Row[]} rows @param {TraceEvent[]} events */
export function joinOperations(rows, events) {
  /** @type {Map<TraceEvent, Operation>} */
  const byCall = new Map();
  /** @param {number} number */
  const eventOf = number => events[number - events[0].number];
  for (const row of rows) {
    const {event, slot} = row;
    const call = event && (event.kind === "call" ? event : event.kind === "return" && eventOf(event.partner));
    if (!call) continue;
    const operation = byCall.get(call) || {call, end: eventOf(call.partner), row, first: slot, last: slot, effect: -1};
    byCall.set(call, operation);
    if (rankOf(row) > rankOf(operation.row)) operation.row = row;
    if (row.kind === "effect") operation.effect = slot;
    operation.last = slot;
    row.operation = operation;
  }
  return {
    operations: [...byCall.values()],
    rows: rows.filter(row => !row.operation || row.operation.row === row || rankOf(row) >= 0),
  };
}

/**
 * What the return adds to the call, as "name = value", or else the outcome.
 * @param {Operation} operation
 * @param {boolean} hasLater events follow that the page leaves out
 */
export function resultOf({call, end, row}, hasLater) {
  if (!end) return [hasLater ? "no return on this page" : "no return"];
  if (end.outcome && end.outcome !== "ok") return [end.outcome];
  const isOneLine = call.line > 0 && call.line === end.line && call.log === end.log;
  // One line for both has the request too, which the action shows.
  const shown = [`"${actionName(row)}"`.toLowerCase(), ...argumentsOf(row.action).map(({value}) => value)];
  const isShown = (/** @type {string} */ value) => shown.includes(value) || shown[0] === value.toLowerCase();
  const fields = end.fields.filter(field =>
    isOneLine && row.action ? !isShown(valueOf(field)) : !call.fields.includes(field),
  );
  return fields.length > 0 ? fields : ["ok"];
}

/** @param {string} field */
function valueOf(field) {
  return field.replace(/^.*? = /, "");
}

/**
 * The request and the result without the names of their parts: Read("x") → 4.
 * @param {Operation} operation
 * @param {boolean} hasLater
 */
export function labelOf(operation, hasLater) {
  const {row, call} = operation;
  const values = argumentsOf(row.action).map(({value}) => value);
  const request = values.length > 0 ? `${actionName(row)}(${values.join(", ")})` : row.action;
  const result = resultOf(operation, hasLater);
  return {
    request: request || call.fields.map(valueOf).join(" ") || `event ${call.number}`,
    result: result.length > 1 ? result.join(", ") : valueOf(result[0]),
  };
}
