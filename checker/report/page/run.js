// One checked run, and the questions that the views ask about it.
import {assignLanes} from "./lanes.js";
import {joinRows, pairOperations, readEvents} from "./rows.js";
import {StateCursor} from "./state.js";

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
    this.rows = joinRows(data, this.events);
    // Calls that the check skips belong to another specification.
    this.showsCalls = !this.rows.some(({kind, event}) => kind === "skipped" && event && event.kind === "call");
    this.lanes = assignLanes(this.events, this.showsCalls);
    /**
     * The last row of each event, but an operation's effect only if it has no other.
     * @type {Map<number, Row>}
     */
    this.rowsByEvent = new Map();
    for (const row of this.rows) {
      if (row.number > 0 && row.kind !== "hidden" && (row.kind !== "effect" || !this.rowsByEvent.has(row.number)))
        this.rowsByEvent.set(row.number, row);
    }
    this.stop = this.rows.find(row => row.kind === "stop");
    this.stopColor = data.verdict === "violates" ? "bad" : "open";
    this.nameOperations();
    this.blamed = (data.stop ? data.stop.writers : []).map(writer => ({writer, row: this.findWrite(writer)}));
  }

  /** @param {number} event */
  rowOf(event) {
    return this.rowsByEvent.get(event);
  }

  /** @param {Row} row */
  editsOf(row) {
    return row.hasStep ? this.steps[row.step][4] : [];
  }

  /** @param {Row} row */
  causesOf(row) {
    if (!row.event || row.kind === "effect") return [];
    return row.event.causes.flatMap(distance => this.rowOf(row.number - distance) || []);
  }

  /** @param {Path} path */
  writersOf(path) {
    return this.rows.filter(row => row.hasStep && this.states.isChangedBy(row.step, path));
  }

  /**
   * The row, its blamed writers, the calls of both, and its nearest causes.
   * @param {Row} last
   */
  historyOf(last) {
    const CAUSES_MAX = 30;
    const rows = new Set([last, ...this.blamed.flatMap(({row}) => (last === this.stop && row) || [])]);
    const sizeMax = rows.size + CAUSES_MAX;
    for (const row of rows) {
      const operation = row.event && row.event.operation ? [row.number, row.event.partner] : [];
      for (const other of [...operation.flatMap(event => this.rowOf(event) || []), ...this.causesOf(row)]) {
        if (rows.size < sizeMax) rows.add(other);
      }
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
    if (["hidden", "effect", "lost"].includes(row.kind)) return row.kind;
    const {kind = "step", outcome = ""} = row.event || {};
    const own = `${kind === "step" ? "" : kind} ${outcome === "ok" ? "" : outcome}`.trim();
    return own || (row.kind === "step" ? "" : row.kind === "unreached" ? "not reached" : "no step");
  }

  /** What the reader must know to trust the page. */
  notes() {
    const {firstEvent, events, hasLater, isReordered, verdict, expressions} = this.data;
    return [
      firstEvent > 1 && `The events before event ${firstEvent} are left out.`,
      hasLater && `The events after event ${firstEvent + events.length - 1} are left out.`,
      events.length === 0 && "The lines and nodes are missing, because the trace could not be read again.",
      isReordered &&
        (verdict === "conforms"
          ? "The steps are in an order that the search found. Others may fit too."
          : "The steps are in the order in which the search came furthest."),
      !isReordered && this.lanes.owners.length > 1 && "If events are concurrent, this is one of their orders.",
      this.steps.some(step => !step[3] || step[3].length > 0) &&
        "The rows and columns show one behavior. Others may fit the events too.",
      this.lanes.areShared && "There are more nodes than lanes, so some share one.",
      ...expressions.map(({text, error}) => error && `${text} has no column: ${error.split("\n")[0]}`),
    ].filter(note => note);
  }

  /**
   * Under a mapping only the effect of an operation knows its action.
   * @private
   */
  nameOperations() {
    for (const {kind, event, action} of this.rows) {
      if ((kind !== "effect" && kind !== "stop") || !event) continue;
      for (const row of [this.rowOf(event.number), this.rowOf(event.partner)])
        if (row && !row.action) row.action = action;
    }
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
