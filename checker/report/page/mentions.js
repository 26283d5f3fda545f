// Finds the parts of a state that the arguments of a step name, so that they can stand before a large state.
import {argumentsOf} from "./actions.js";
import {findIds, idPattern} from "./ids.js";
import {sizeOf} from "./state.js";

/** @typedef {import("./data.js").Path} Path */
/** @typedef {import("./state.js").Value} Value */

const VISITS_MAX = 5000; // of values and elements, for each variable and argument
const FOUND_MAX = 3; // the same, of parts

/**
 * The values of the arguments as TLA+ text, and the ids inside them.
 * @param {string} action
 */
export function wordsOf(action) {
  const values = argumentsOf(action).map(({value}) => value);
  const ids = findIds(action).map(({id, at}) => (action[at - 1] === '"' ? `"${id}"` : id));
  return [...new Set([...ids, ...values])].map(text => ({text, isId: ids.includes(text)}));
}

/**
 * `found` has the entries that have the word as their key, and the values and elements that contain an id.
 * A word that is no id is looked up only in collections that do not fit a line.
 * @param {Value | undefined} variable
 * @param {string} slot
 * @param {{text: string, isId: boolean}} word
 */
export function findMentions(variable, slot, {text, isId}) {
  const SMALL_SIZE = 4;
  const pattern = idPattern(text);
  /** @type {Path[]} */
  const found = [];
  let visits = 0;
  const isOver = () => found.length >= FOUND_MAX || ++visits > VISITS_MAX;
  /** @param {Value | undefined} value @param {Path} path */
  const visit = (value, path) => {
    if (typeof value !== "object") {
      if (isId && value === text && path.length > 1) found.push(path.length > 2 ? path.slice(0, -1) : path);
    } else if (!Array.isArray(value) && value.has(text)) {
      if (isId || sizeOf(value) > SMALL_SIZE) found.push([...path, text]);
    } else if (value instanceof Set) {
      for (const item of isId ? value : []) {
        if (isOver()) return;
        if (item.length > text.length && pattern.test(item)) found.push([...path, item]);
      }
    } else {
      for (const [key, part] of value.entries()) {
        if (isOver()) return;
        visit(part, [...path, typeof key === "number" ? String(key + 1) : key]);
      }
    }
  };
  visit(variable, [slot]);
  const [sample = '"'] = variable instanceof Set ? variable : [""];
  return {found, isLacking: isId && found.length === 0 && sample.startsWith('"') && text.startsWith('"')};
}
