// One checked run, and the questions that the views ask about it.
import {assignLanes} from "./lanes.js";
import {joinOperations} from "./operations.js";
import {joinRows, pairOperations, readEvents} from "./rows.js";
import {StateCursor, partOf} from "./state.js";
import {Clock} from "./times.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./data.js").Path} Path */

export class Run {
  /** @param {import("./data.js").RunData} data */
  constructor(data) {
    this.data = data;
    this.steps = data.brokenStep ? [...data.steps, data.brokenStep] : data.steps;
    this.states = new StateCursor(
      data.state,
      this.steps.map(step => step[4]),
    );
    this.events = readEvents(data);
    pairOperations(this.events);
    this.clock = new Clock(data.times, this.events);
    this.lanes = assignLanes(this.events);
    const slots = joinRows(data, this.events);
    this.slotCount = slots.length;
    // Calls that the check skips belong to another specification.
    const skipsCalls = slots.some(({kind, event}) => kind === "skipped" && event && event.kind === "call");
    const {rows, operations} = skipsCalls
      ? {rows: slots, operations: []}
      : joinOperations(slots, this.events, data.hasLater);
    this.rows = rows;
    this.operations = operations;
    /**
     * From the first event on: the last row of each, or that of its operation.
     * @type {(Row | undefined)[]}
     */
    this.rowsByEvent = new Array(this.events.length);
    rows.forEach((row, position) => {
      row.position = position;
      if (row.number >= data.firstEvent && row.kind !== "hidden") this.rowsByEvent[row.number - data.firstEvent] = row;
    });
    for (const {call, end, row} of operations) {
      for (const event of end ? [call, end] : [call]) {
        if (!this.rowOf(event.number) || row.kind === "stop") this.rowsByEvent[event.number - data.firstEvent] = row;
      }
    }
    this.stop = this.rows.find(row => row.kind === "stop");
    this.stopColor = data.verdict === "violates" ? "bad" : "open";
    this.blamed = (data.stop ? data.stop.writers : []).map(writer => ({writer, row: this.findWrite(writer)}));
  }

  /** @param {number} event */
  rowOf(event) {
    return this.rowsByEvent[event - this.data.firstEvent];
  }

  /**
   * That of its event, or of the call of its operation; else NaN.
   * @param {Row} row
   */
  timeOf({operation, event}) {
    return operation ? operation.call.time : event ? event.time : NaN;
  }

  /**
   * The events that a row stands for.
   * @param {Row} row
   */
  eventsOf({operation, event}) {
    return (operation ? [operation.call, operation.end] : [event]).flatMap(one => one || []);
  }

  /**
   * The items that an edit of a sequence removes, and those that it adds.
   * @param {number} step
   * @param {import("./data.js").Edit} edit
   */
  splicedItems(step, [, path, items, at, count]) {
    return [count, items.length - 1].map((length, isAfter) => {
      const list = this.states.valueAt(step - 1 + isAfter, path);
      return Array.from({length}, (_, i) => partOf(list, String(at + i)));
    });
  }

  /** @param {Row} row @param {RegExp} pattern */
  mentions(row, pattern) {
    const {event, operation} = row;
    if (pattern.test(row.action)) return true;
    if (operation) return this.eventsOf(row).some(({text}) => pattern.test(text));
    return event !== undefined && pattern.test(event.text);
  }

  /** @param {Row} row */
  editsOf(row) {
    return row.hasStep ? this.steps[row.step][4] : [];
  }

  /** @param {Row} row */
  causesOf(row) {
    return this.eventsOf(row)
      .flatMap(({number, causes}) => causes.flatMap(distance => this.rowOf(number - distance) || []))
      .filter(cause => cause.position < row.position);
  }

  /** @param {Path} path */
  writersOf(path) {
    return this.rows.filter(row => row.hasStep && this.states.isChangedBy(row.step, path));
  }

  /**
   * The row, its blamed writers, and their nearest causes.
   * @param {Row} last
   */
  historyOf(last) {
    const CAUSES_MAX = 30;
    const rows = new Set([last, ...this.blamed.flatMap(({row}) => (last === this.stop && row) || [])]);
    const sizeMax = rows.size + CAUSES_MAX;
    for (const row of rows) {
      for (const cause of this.causesOf(row)) if (rows.size < sizeMax) rows.add(cause);
    }
    return rows;
  }

  /** @param {Path} path */
  pathText([slot, ...keys]) {
    return this.data.variables[Number(slot)] + keys.map(keyText).join("");
  }

  /**
   * A word or two that set a row apart from an ordinary step.
   * @param {Row} row
   */
  tagOf(row) {
    const {stop, verdict} = this.data;
    if (row.kind === "stop" && stop) {
      if (verdict === "violates") return stop.isRejected ? "rejected" : "property not met";
      return verdict === "evaluation" ? "error" : "undecided";
    }
    if (row.kind === "initial") return this.data.firstEvent > 1 ? "first state shown" : "initial state";
    if (row.operation) return row.kind === "unreached" ? "not reached" : "";
    if (["hidden", "effect", "lost"].includes(row.kind)) return row.kind;
    const {kind = "step", outcome = ""} = row.event || {};
    const own = `${kind === "step" ? "" : kind} ${outcome === "ok" ? "" : outcome}`.trim();
    return own || (row.kind === "step" ? "" : row.kind === "unreached" ? "not reached" : "no step");
  }

  /** What the page lacks. */
  omissions() {
    const {firstEvent, events, hasLater, expressions} = this.data;
    return [
      firstEvent > 1 && `The events before event ${firstEvent} are left out.`,
      hasLater && `The events after event ${firstEvent + events.length - 1} are left out.`,
      events.length === 0 && "The lines and nodes are missing, because the trace could not be read again.",
      ...expressions.map(({text, error}) => error && `${text} has no column: ${error.split("\n")[0]}`),
    ].filter(note => note);
  }

  /** What the reader must know to trust the page. */
  notes() {
    const {isReordered, verdict} = this.data;
    return [
      ...this.omissions(),
      isReordered &&
        (verdict === "conforms"
          ? "The steps are in an order that the search found. Others may fit too."
          : "The steps are in the order in which the search came furthest."),
      this.operations.length > 0 && "An operation's row is where it takes effect, at the dot on its bar.",
      !isReordered && this.lanes.owners.length > 1 && "If events are concurrent, this is one of their orders.",
      this.steps.some(step => !step[3] || step[3].length > 0) &&
        "The rows and columns show one behavior. Others may fit the events too.",
      this.lanes.areShared && "There are more nodes than lanes, so some share one.",
    ].filter(note => note);
  }

  /** @private @param {import("./data.js").Writer} writer */
  findWrite(writer) {
    const slot = String(this.data.variables.indexOf(writer.place.split(/[.[]/)[0]));
    const {isHidden} = writer;
    const rows = this.rows.filter(
      row => row.number === writer.event && row.step >= 0 && (row.kind === "hidden") === isHidden,
    );
    return (
      rows.filter(row => this.editsOf(row).some(edit => edit[1][0] === slot)).pop() || (isHidden ? undefined : rows[0])
    );
  }
}

/** @param {string} key */
export function keyText(key) {
  return /^"[A-Za-z]\w*"$/.test(key) ? "." + key.slice(1, -1) : `[${key}]`;
}
