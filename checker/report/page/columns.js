// The columns of values in the timeline: those of --eval, and that of the followed value.
import {counted} from "./dom.js";
import {keyText} from "./run.js";
import {contains, sizeOf, textOf} from "./state.js";

/** @typedef {import("./data.js").Path} Path */
/** @typedef {import("./run.js").Run} Run */
/**
 * @typedef {object} Column
 * @property {string} title
 * @property {(step: number, isOwn: boolean) => string} text `isOwn`: the step is that of the row, and no earlier one
 * @property {(step: number) => boolean} isChanged
 */

/** @param {Run} run @returns {Column[]} */
export function expressionColumns(run) {
  return run.data.expressions
    .filter(({error}) => !error)
    .map(({text: title}, i) => {
      const text = (/** @type {number} */ step) => run.steps[step][5][i];
      return {title, text, isChanged: step => text(step) !== text(step - 1)};
    });
}

/**
 * A collection that does not fit a cell is shown by what each step adds and removes.
 * @param {Run} run
 * @param {{path: Path, isElement: boolean, title: string}} followed
 * @returns {Column}
 */
export function followedColumn(run, {path, isElement, title}) {
  const WHOLE_LENGTH_MAX = 24;
  const EDITS_MAX = 5;
  /** @param {number} step @param {boolean} isOwn */
  const text = (step, isOwn) => {
    const value = run.states.valueAt(step, path);
    if (isElement) return String(value !== undefined).toUpperCase();
    const [whole, size] = [textOf(value, 200), sizeOf(value)];
    if (size === 0 || (size <= WHOLE_LENGTH_MAX && whole.length <= WHOLE_LENGTH_MAX)) return whole;
    const sizeText = value instanceof Set ? counted(size, "element") : `${size} ${size === 1 ? "entry" : "entries"}`;
    const edits = isOwn ? run.steps[step][4].filter(edit => contains(path, edit[1])) : [];
    const texts = edits.slice(0, EDITS_MAX).map(edit => editText(run, step, edit, path.length));
    return texts.join(", ") + (edits.length > EDITS_MAX ? ", …" : "") || sizeText;
  };
  return {title, text, isChanged: step => run.states.isChangedBy(step, path)};
}

/** @param {Run} run @param {number} step @param {import("./data.js").Edit} edit @param {number} depth of the column */
function editText(run, step, edit, depth) {
  const [kind, path] = edit;
  const isElement = kind === "add" || kind === "remove";
  const place = path.slice(depth, isElement ? -1 : undefined).map(keyText).join("");
  if (isElement) return `${place} ${kind === "add" ? "+" : "−"} ${textOf(path[path.length - 1], 200)}`.trim();
  if (kind === "delete") return "− " + place;
  if (kind === "set") return (place && place + " = ") + textOf(run.states.valueAt(step, path), 200);
  const [removed, added] = run.splicedItems(step, edit).map(items => items.length > 0 && textOf(items, 200));
  return [place, removed && "− " + removed, added && "+ " + added].filter(part => part).join(" ");
}
