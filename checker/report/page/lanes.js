// The lanes of the timeline: one for each node or client, with calls as bars and causes as arrows.
import {shape} from "./dom.js";
import {faultOf} from "./rows.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./rows.js").TraceEvent} TraceEvent */

export const ROW_HEIGHT = 26;
const LANES_MAX = 16;
const COLOR_COUNT = 6;

/** @param {TraceEvent | undefined} event */
export function ownerOf(event) {
  return !event ? "" : event.node || (event.client ? "client " + event.client : "");
}

/**
 * Sets the lane of each event. Overlapping calls of one owner get a lane each, if all lanes fit.
 * @param {TraceEvent[]} events
 * @param {boolean} showsCalls
 */
export function assignLanes(events, showsCalls) {
  /**
   * By owner: the event until which each of its lanes has a call.
   * @type {Map<string, number[]>}
   */
  const busy = new Map();
  for (const event of events) {
    const lanes = busy.get(ownerOf(event)) || [0];
    busy.set(ownerOf(event), lanes);
    if (event.kind !== "call" || !showsCalls) continue;
    const free = lanes.findIndex(end => end < event.number);
    event.lane = free >= 0 ? free : Math.min(lanes.length, LANES_MAX - 1);
    lanes[event.lane] = event.partner || Infinity;
    if (event.partner) events[event.partner - events[0].number].lane = event.lane;
  }
  const owners = [...busy.keys()].sort(new Intl.Collator("en", {numeric: true}).compare);
  const firstLanes = new Map();
  let count = 0;
  for (const owner of owners) {
    firstLanes.set(owner, count);
    count += (busy.get(owner) || []).length;
  }
  const numbers = new Map(owners.map((owner, number) => [owner, number]));
  const hasOneEach = count > LANES_MAX;
  if (hasOneEach) count = owners.length;
  for (const event of events) {
    const number = numbers.get(ownerOf(event)) || 0;
    event.color = "color" + ((owners.length > 1 ? number : event.lane) % COLOR_COUNT);
    event.lane = hasOneEach ? number % LANES_MAX : event.lane + firstLanes.get(ownerOf(event));
  }
  return {
    owners: owners.filter(owner => owner),
    count: Math.max(1, Math.min(count, LANES_MAX)),
    areShared: count > LANES_MAX,
  };
}

export class LaneDiagram {
  /** @param {import("./run.js").Run} run */
  constructor(run) {
    this.run = run;
    this.spacing = run.lanes.count > 8 ? 9 : 15;
    this.width = this.laneX(run.lanes.count) + 2;
    this.calls = run.rows
      .filter(row => run.showsCalls && row.event && row.event.kind === "call" && row.kind !== "effect")
      .map(call => ({call, end: call.event && run.rowOf(call.event.partner)}));
  }

  /** @param {number} lane */
  laneX(lane) {
    return 12 + lane * this.spacing;
  }

  /** @param {Row} row */
  x(row) {
    return this.laneX(row.event ? row.event.lane : 0);
  }

  /** @param {Row[]} rows those on the screen; at least one @param {Row} selected */
  draw(rows, selected) {
    const height = rows.length * ROW_HEIGHT;
    const svg = shape("svg", {class: "lanes", width: this.width, height, "aria-hidden": "true"});
    // A row that a filter hides lies between its neighbors.
    const y = (/** @type {Row} */ row) => {
      const at = rows.findIndex(shown => shown.position >= row.position);
      return at < 0 ? height : (at + (rows[at] === row ? 0.5 : 0)) * ROW_HEIGHT;
    };
    for (let lane = 0; lane < this.run.lanes.count; lane++)
      svg.append(shape("path", {class: "lane", d: `M${this.laneX(lane)} 0V${height}`}));
    const bars = new Set();
    for (const {call, end} of this.calls) {
      if (call.position > rows[rows.length - 1].position) break;
      if (!call.event || (end && end.position < rows[0].position)) continue;
      const d = `M${this.x(call)} ${y(call)}V${end ? y(end) : height}`;
      if (!bars.has(d)) svg.append(shape("path", {class: "call " + call.event.color, d}));
      bars.add(d);
    }
    for (const row of rows) {
      for (const cause of this.run.causesOf(row)) {
        if (row === selected || rows.includes(cause))
          svg.append(this.arrow(cause, y(cause), row, y(row), row === selected ? "cause strong" : "cause"));
      }
    }
    const stop = this.run.stop;
    for (const {row} of this.run.blamed) {
      if (stop && row && y(row) !== y(stop)) svg.append(this.arrow(row, y(row), stop, y(stop), "blame"));
    }
    for (const row of rows) if (row.kind !== "initial" && row.kind !== "hidden") svg.append(this.dot(row, y(row)));
    return svg;
  }

  /**
   * @param {Row} from
   * @param {number} y1
   * @param {Row} to
   * @param {number} y2
   * @param {string} classes
   */
  arrow(from, y1, to, y2, classes) {
    const [x1, x2] = [this.x(from), this.x(to)];
    const [bendX, bendY] = [x1 === x2 ? x1 + 16 : x1, Math.max(y2 - ROW_HEIGHT * 0.8, (y1 + y2) / 2)];
    const angle = Math.atan2(y2 - bendY, x2 - bendX);
    /** @param {number} distance @param {number} turn */
    const near = (distance, turn) =>
      `${x2 - distance * Math.cos(angle + turn)} ${y2 - distance * Math.sin(angle + turn)}`;
    const group = shape("g", {class: "arrow " + classes});
    group.append(
      shape("path", {d: `M${x1} ${y1}Q${bendX} ${bendY} ${near(10, 0)}`}),
      shape("path", {class: "tip", d: `M${near(5, 0)}L${near(12, 0.28)}L${near(12, -0.28)}Z`}),
    );
    return group;
  }

  /** @param {Row} row @param {number} y */
  dot(row, y) {
    const x = this.x(row);
    if (row.kind === "stop") return shape("circle", {class: "dot " + this.run.stopColor, cx: x, cy: y, r: 5.5});
    if (faultOf(row)) return shape("path", {class: "dot fault open", d: `M${x} ${y - 6}l6 6l-6 6l-6 -6z`});
    const isAction = row.kind === "step" || row.kind === "effect";
    const classes = `dot ${row.event ? row.event.color : "color0"} ${isAction ? "" : "hollow"}`;
    return shape("circle", {class: classes, cx: x, cy: y, r: isAction ? 3.5 : 2.5});
  }
}
