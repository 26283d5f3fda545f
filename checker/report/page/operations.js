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
 * @property {string[]} result as "name = value", or the outcome
 */

/**
 * The rows of an operation, by how well they stand for it.
 * @param {Row} row
 */
function rankOf(row) {
  return ["observe", "step", "effect", "stop"].indexOf(row.kind);
}

/** @param {Row[]} rows @param {TraceEvent[]} events @param {boolean} hasLater events follow the page's last */
export function joinOperations(rows, events, hasLater) {
  /** @type {Map<TraceEvent, Operation>} */
  const byCall = new Map();
  /** @param {number} number */
  const eventOf = number => events[number - events[0].number];
  for (const row of rows) {
    const {event, slot} = row;
    const call = event && (event.kind === "call" ? event : event.kind === "return" && eventOf(event.partner));
    if (!call) continue;
    const end = eventOf(call.partner);
    const operation = byCall.get(call) || {call, end, row, first: slot, last: slot, effect: -1, result: []};
    byCall.set(call, operation);
    if (rankOf(row) > rankOf(operation.row)) operation.row = row;
    if (row.kind === "effect") operation.effect = slot;
    operation.last = slot;
    row.operation = operation;
  }
  const operations = [...byCall.values()];
  findResults(operations, hasLater);
  return {operations, rows: rows.filter(row => !row.operation || row.operation.row === row || rankOf(row) >= 0)};
}

/**
 * Sets what each return adds to its call, or else its outcome.
 * @param {Operation[]} operations
 * @param {boolean} hasLater events follow that the page leaves out
 */
function findResults(operations, hasLater) {
  const isOneLine = (/** @type {Operation} */ {call, end}) =>
    end !== undefined && call.line > 0 && call.line === end.line && call.log === end.log;
  const isResult = findResultFields(operations.filter(one => isOneLine(one) && one.row.action));
  for (const operation of operations) {
    const {call, end, row} = operation;
    const isNew = (/** @type {string} */ field) =>
      isOneLine(operation) ? isResult(row, field) : !call.fields.includes(field);
    const isOk = end && (!end.outcome || end.outcome === "ok");
    const fields = end && isOk ? end.fields.filter(isNew) : [];
    const outcome = end ? end.outcome || "ok" : hasLater ? "no return on this page" : "no return";
    operation.result = fields.length > 0 ? fields : [outcome];
  }
}

/**
 * One line for a call and its return has the request too. A field belongs to the request if it is always an argument
 * of the action, or if it is a word that only names the action.
 * @param {Operation[]} operations
 * @returns {(row: Row, field: string) => boolean}
 */
function findResultFields(operations) {
  /** @param {Row} row @param {string} field */
  const keyOf = (row, field) => `${actionName(row)} ${nameOf(field)}`;
  const [notArguments, notWords, firstValues] = [new Set(), new Set(), new Map()];
  for (const {row, call} of operations) {
    const values = argumentsOf(row.action).map(({value}) => value);
    for (const field of call.fields) {
      const [key, value] = [keyOf(row, field), valueOf(field)];
      if (!firstValues.has(key)) firstValues.set(key, value);
      if (!values.includes(value)) notArguments.add(key);
      if (!value.startsWith('"') || firstValues.get(key) !== value) notWords.add(nameOf(field));
    }
  }
  return (row, field) => notArguments.has(keyOf(row, field)) && notWords.has(nameOf(field));
}

/** @param {string} field */
function nameOf(field) {
  return field.slice(0, field.indexOf(" = "));
}

/** @param {string} field */
function valueOf(field) {
  return field.includes(" = ") ? field.slice(field.indexOf(" = ") + 3) : field;
}

/**
 * The request and the result without the names of their parts: Read("x") → 4.
 * @param {Operation} operation
 */
export function labelOf({row, call, result}) {
  const values = argumentsOf(row.action).map(({value}) => value);
  const request = values.length > 0 ? `${actionName(row)}(${values.join(", ")})` : row.action;
  return {
    request: request || call.fields.map(valueOf).join(" ") || `event ${call.number}`,
    result: result.length > 1 ? result.join(", ") : valueOf(result[0]),
  };
}
