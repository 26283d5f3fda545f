// The text of a row: its action with arguments, the result of its operation, and its tags.
import {actionName, argumentsOf} from "./actions.js";
import {element, titled} from "./dom.js";
import {findIds} from "./ids.js";
import {faultOf} from "./rows.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./explorer.js").Explorer} Explorer */

const LEADING_STAMP = /^\[?\d[\d\-/:.,TZ+ ]{6,}\d+Z?\]? +/;
const JSON_PAIR = /"([\w.@-]{1,64})": ?("(?:[^"\\]|\\.)*"|[^\s,{}[\]"]+)/g;
const MESSAGE_KEY = /^(msg|message)$/;
const ENVELOPE_KEY = /^(@?(ts|time|timestamp)|level|logger|pid|hostname)$/;

/**
 * A JSON line that has a message, as that message and then its own fields. Other lines stay as they are. Parsing the
 * line would round its large numbers.
 * @param {string} line
 */
function messageFirst(line) {
  const pairs = line.startsWith("{") ? [...line.slice(0, 2000).matchAll(JSON_PAIR)] : [];
  const message = pairs.find(([, key]) => MESSAGE_KEY.test(key));
  if (!message) return line;
  const fields = pairs.filter(pair => pair !== message && !ENVELOPE_KEY.test(pair[1]));
  return [message[2], ...fields.map(([, key, value]) => `${key}=${value}`)].join(" ");
}

/**
 * What follows the name of the action.
 * @param {Explorer} explorer
 * @param {number} side
 * @param {Row} row
 * @param {boolean} linksAll each argument that could name something leads to its history, not only an id
 */
export function drawArguments({ids, differences}, side, row, linksAll) {
  const own = row.entry && row.entry.match === "differs" ? differences.filter(field => field[side + 1]) : [];
  const args = argumentsOf(row.action);
  /** @param {string} value */
  const drawValue = value => {
    const [, quote, word] = /^("?)([\w.:/@-]+)\1$/.exec(value) || [];
    const isName = linksAll && word && !/^(-?\d{1,3}|TRUE|FALSE)$/.test(value) && findIds(value).length === 0;
    return isName ? [quote, ids.drawId(word), quote] : ids.draw(value);
  };
  const list = args.flatMap(({label, value}, i) => [
    i > 0 ? ", " : "(",
    element("span", "label", label),
    element(own.some(([name]) => name + " = " === label) ? "mark" : "span", "", ...drawValue(value)),
  ]);
  const others = own.filter(([name]) => !args.some(({label}) => name + " = " === label));
  const request = row.operation && !row.action ? row.operation.call.fields.join(", ") : "";
  const result = row.operation ? row.operation.result.join(", ") : "";
  return [
    ...list,
    args.length > 0 ? ")" : row.action.slice(actionName(row).length),
    ...ids.draw(request),
    result && element("span", "result", " → ", ...ids.draw(result)),
    ...others.flatMap(field => [" ", element("mark", "", ...ids.draw(`${field[0]} = ${field[side + 1]}`))]),
  ];
}

/** @param {Explorer} explorer @param {number} side @param {Row} row */
export function drawWhat(explorer, side, row) {
  const run = explorer.runs[side];
  const [name, tag, fault] = [actionName(row), run.tagOf(row), faultOf(row)];
  const deeds = run.blamed.filter(blamed => blamed.row === row && row !== run.stop).map(({writer}) => deedOf(writer));
  // A line without an action stands for itself, but its time has a column.
  const isBare = !name && !(row.operation && row.operation.call.fields.length > 0);
  const line = isBare && row.event ? row.event.text : "";
  const shownLine = messageFirst(run.clock.text(run.timeOf(row)) ? line.replace(LEADING_STAMP, "") : line);
  const rest = element("span", "rest", ...explorer.ids.draw(shownLine), ...drawArguments(explorer, side, row, false));
  return element(
    "span",
    "what",
    element("b", "", name),
    titled(row.action || line, rest),
    tag && element("i", row === run.stop ? "tag " + run.stopColor : "tag", tag),
    row === explorer.divergingRow && element("i", "tag bad", "differs"),
    fault && titled(fault, element("i", "tag open", "fault")),
    deeds.length > 0 && titled(deeds.join(", "), element("i", "tag bad", ...explorer.ids.draw(deeds.join(", ")))),
  );
}

/** @param {import("./data.js").Writer} writer */
function deedOf({place, deed}) {
  return `${deed === "added" ? "added to" : deed === "removed" ? "removed from" : "wrote"} ${place}`;
}
