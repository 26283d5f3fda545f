// The lanes of the timeline: one for each node or client, with causes as arrows.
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
 * Sets the lane and the color of each event.
 * @param {TraceEvent[]} events
 */
export function assignLanes(events) {
  const owners = [...new Set(events.map(ownerOf))].sort(new Intl.Collator("en", {numeric: true}).compare);
  const numbers = new Map(owners.map((owner, number) => [owner, number]));
  const colors = Array.from({length: COLOR_COUNT}, (_, i) => "color" + i);
  for (const event of events) {
    const number = numbers.get(ownerOf(event)) || 0;
    event.color = colors[number % COLOR_COUNT];
    event.lane = number % LANES_MAX;
  }
  return {
    owners: owners.filter(owner => owner),
    count: Math.max(1, Math.min(owners.length, LANES_MAX)),
    areShared: owners.length > LANES_MAX,
  };
}

/**
 * @param {number} x1
 * @param {number} y1
 * @param {number} x2
 * @param {number} y2
 * @param {string} classes
 */
export function arrow(x1, y1, x2, y2, classes) {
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

export class LaneDiagram {
  /** @param {import("./run.js").Run} run @param {boolean} isNarrow */
  constructor(run, isNarrow) {
    this.run = run;
    this.spacing = isNarrow ? Math.min(9, 60 / run.lanes.count) : run.lanes.count > 8 ? 9 : 15;
    this.width = this.laneX(run.lanes.count) + 2;
  }

  /** @param {number} lane */
  laneX(lane) {
    return 12 + lane * this.spacing;
  }

  /** @param {Row} row */
  x(row) {
    return this.laneX(row.event ? row.event.lane : 0);
  }

  /** @param {Row[]} rows those on the screen; at least one @param {Row | undefined} selected */
  draw(rows, selected) {
    const height = rows.length * ROW_HEIGHT;
    const svg = shape("svg", {class: "lanes", width: this.width, height, "aria-hidden": "true"});
    // A row that a filter hides lies between its neighbors.
    const y = (/** @type {Row} */ row) => {
      const at = rows.findIndex(shown => shown.position >= row.position);
      return at < 0 ? height : (at + (rows[at] === row ? 0.5 : 0)) * ROW_HEIGHT;
    };
    /** @param {Row} from @param {Row} to @param {string} classes */
    const link = (from, to, classes) => svg.append(arrow(this.x(from), y(from), this.x(to), y(to), classes));
    for (let lane = 0; lane < this.run.lanes.count; lane++)
      svg.append(shape("path", {class: "lane", d: `M${this.laneX(lane)} 0V${height}`}));
    for (const row of rows) {
      for (const cause of this.run.causesOf(row))
        if (row === selected || rows.includes(cause)) link(cause, row, row === selected ? "cause strong" : "cause");
    }
    const stop = this.run.stop;
    for (const {row} of this.run.blamed) if (stop && row && y(row) !== y(stop)) link(row, stop, "blame");
    for (const row of rows) if (row.kind !== "initial" && row.kind !== "hidden") svg.append(this.dot(row, y(row)));
    return svg;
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
