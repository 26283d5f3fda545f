// The state after any step of a run. It applies and undoes the checker's edits, and evaluates nothing.

/** @typedef {import("./data.js").Path} Path */
/** @typedef {import("./data.js").Edit} Edit */
/**
 * A sequence is an array, unless edits by key have made it.
 * @typedef {any[] | Map<string, any>} Mapping
 */
/** @typedef {string | Set<string> | Mapping} Value */

/** @param {import("./data.js").ValueData} data @returns {Value} */
function decode(data) {
  if (typeof data === "string") return data;
  if (data[0] === "set") return new Set(data.slice(1));
  if (data[0] === "seq") return data.slice(1).map(decode);
  const map = new Map();
  for (let i = 1; i < data.length; i += 2) map.set(data[i], decode(data[i + 1]));
  return map;
}

/**
 * An element of a set is its own value.
 * @param {Value | undefined} value
 * @param {string} key
 * @returns {Value | undefined}
 */
export function partOf(value, key) {
  if (value instanceof Map) return value.get(key);
  if (value instanceof Set) return value.has(key) ? key : undefined;
  return Array.isArray(value) ? value[Number(key) - 1] : undefined;
}

/** @param {string} a @param {string} b */
function compareKeys(a, b) {
  return Number(a) - Number(b) || (a < b ? -1 : Number(a > b));
}

/** @param {Value | undefined} value */
export function sizeOf(value) {
  return typeof value !== "object" ? 0 : Array.isArray(value) ? value.length : value.size;
}

/** @param {Value | undefined} value */
export function keysOf(value) {
  if (typeof value !== "object") return [];
  return Array.isArray(value) ? value.map((_, i) => String(i + 1)) : [...value.keys()].sort(compareKeys);
}

/**
 * TLA+ text, which ends in "…" if it is cut.
 * @param {Value | undefined} value
 * @returns {string}
 */
export function textOf(value, lengthMax = Infinity) {
  if (value === undefined) return "(absent)";
  if (typeof value === "string") return value.length > lengthMax ? value.slice(0, lengthMax) + "…" : value;
  if (sizeOf(value) > lengthMax) return `(${sizeOf(value)} ${value instanceof Set ? "elements" : "entries"})`;
  const keys = keysOf(value);
  const isList = value instanceof Set || keys.every((key, i) => key === String(i + 1));
  const isRecord = !isList && keys.every(key => key.startsWith('"'));
  const [open, close] = value instanceof Set ? ["{", "}"] : isList ? ["<<", ">>"] : isRecord ? ["[", "]"] : ["(", ")"];
  let text = open;
  for (const key of keys) {
    if (text !== open) text += isList || isRecord ? ", " : " @@ ";
    if (text.length > lengthMax) return text + "…";
    if (!isList) text += isRecord ? key.slice(1, -1) + " |-> " : key + " :> ";
    text += textOf(partOf(value, key), lengthMax);
    if (text.endsWith("…")) return text;
  }
  return text + close;
}

/** @param {Path} outer @param {Path} inner */
export function contains(outer, inner) {
  return outer.every((key, i) => key === inner[i]);
}

/**
 * Returns the function that undoes it.
 * @param {Mapping} mapping
 * @param {string} key
 * @param {Value | undefined} value
 */
function assign(mapping, key, value) {
  const old = partOf(mapping, key);
  if (Array.isArray(mapping)) mapping[Number(key) - 1] = value;
  else if (value === undefined) mapping.delete(key);
  else mapping.set(key, value);
  return () => void assign(mapping, key, old);
}

/**
 * As Array.splice, for any number of items.
 * @param {Value[]} list
 * @param {number} at
 * @param {number} count
 * @param {Value[]} items
 */
function spliceItems(list, at, count, items) {
  const removed = list.splice(at, count);
  for (let i = 0; i < items.length; i += 10000) list.splice(at + i, 0, ...items.slice(i, i + 10000));
  return removed;
}

export class StateCursor {
  /** @param {import("./data.js").ValueData[]} state @param {Edit[][]} edits by step; step 0 has none */
  constructor(state, edits) {
    this.variables = new Map(state.map((value, slot) => [String(slot), decode(value)]));
    this.edits = edits;
    /** @type {(() => unknown)[]} */
    this.undo = [];
    /**
     * The length of `undo` before each step that is applied.
     * @type {number[]}
     */
    this.marks = [];
  }

  /**
   * The result is valid until the next call.
   * @param {number} step
   * @param {Path} path
   */
  valueAt(step, path) {
    while (this.marks.length < step) {
      this.marks.push(this.undo.length);
      for (const edit of this.edits[this.marks.length]) this.apply(edit);
    }
    if (this.marks.length > step) {
      for (const undo of this.undo.splice(this.marks[step]).reverse()) undo();
      this.marks.length = step;
    }
    return this.find(path, path.length);
  }

  /** @param {number} step @param {Path} path */
  isChangedBy(step, path) {
    const edits = this.edits[step];
    if (edits.some(edit => contains(path, edit[1]))) return true;
    if (!edits.some(edit => contains(edit[1], path))) return false;
    return textOf(this.valueAt(step - 1, path)) !== textOf(this.valueAt(step, path));
  }

  /** @private @param {Path} path @param {number} length */
  find(path, length) {
    /** @type {Value | undefined} */
    let value = this.variables;
    for (let i = 0; i < length; i++) value = partOf(value, path[i]);
    return value;
  }

  /** @private @param {Edit} edit */
  apply([kind, path, data, at, count]) {
    if (kind === "set" || kind === "delete") return this.put(path, kind === "set" ? decode(data) : undefined);
    if (kind === "splice") {
      const old = this.find(path, path.length);
      const list = Array.isArray(old) ? old : /** @type {Value[]} */ (keysOf(old).map(key => partOf(old, key)));
      if (list !== old) this.put(path, list);
      const items = /** @type {Value[]} */ (decode(data));
      const removed = spliceItems(list, at - 1, count, items);
      this.undo.push(() => spliceItems(list, at - 1, items.length, removed));
      return;
    }
    const set = /** @type {Set<string>} */ (this.find(path, path.length - 1));
    const toggle = () => set.delete(path[path.length - 1]) || set.add(path[path.length - 1]);
    toggle();
    this.undo.push(toggle);
  }

  /** @private @param {Path} path @param {Value | undefined} value */
  put(path, value) {
    const key = path[path.length - 1];
    let mapping = /** @type {Mapping} */ (this.find(path, path.length - 1));
    if (Array.isArray(mapping) && (value === undefined || partOf(mapping, key) === undefined)) {
      mapping = new Map(mapping.map((item, i) => [String(i + 1), item]));
      this.put(path.slice(0, -1), mapping);
    }
    this.undo.push(assign(mapping, key, value));
  }
}
