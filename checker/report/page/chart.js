// The operations of a history as labelled bars, with a lane for each client. Only those on the screen have elements.
//
// The axis is the order of calls, effects and returns, stretched so that each label fits. So two bars overlap exactly
// if their operations do in that order, and a length is no duration.
import {element, fill, shape, titled} from "./dom.js";
import {arrow, ownerOf} from "./lanes.js";
import {labelOf} from "./operations.js";

/** @typedef {import("./operations.js").Operation} Operation */

const LANE_HEIGHT = 25;
const LANES_SHOWN = 8;

export class OperationChart {
  /** @param {import("./explorer.js").Explorer} explorer */
  constructor(explorer) {
    this.explorer = explorer;
    this.run = explorer.runs[0];
    /** @type {Map<Operation, number>} */
    this.lanes = new Map();
    const names = this.assignLanes();
    this.xs = this.placeSlots();
    this.width = this.xs[this.xs.length - 1] + 24;
    this.track = element("div", "bars");
    this.track.style.cssText = `width: ${this.width}px; height: ${names.length * LANE_HEIGHT + 4}px`;
    this.names = element("div", "names", ...names.map(name => titled(name, element("div", "", name))));
    this.root = element("div", "chart", this.names, this.track);
    this.height = Math.min(names.length, LANES_SHOWN + 0.5) * LANE_HEIGHT + 18;
    this.root.style.height = this.height + "px";
    this.root.addEventListener("scroll", () => this.draw());
    new ResizeObserver(() => this.draw()).observe(this.root);
  }

  /** Scrolls to the selected row, with most of the screen before it. */
  update() {
    const row = this.explorer.selected.rows[0] || this.run.rows[0];
    const {scrollLeft, scrollTop, clientHeight} = this.root;
    const width = this.root.clientWidth - this.names.offsetWidth;
    const x = this.xs[row.slot];
    if (x < scrollLeft + 20 || x > scrollLeft + width - 20) this.root.scrollLeft = x - 0.8 * width;
    const y = row.operation ? this.yOf(row.operation) : scrollTop;
    if (y < scrollTop || y > scrollTop + clientHeight) this.root.scrollTop = y - clientHeight / 2;
    this.draw();
  }

  draw() {
    const {scrollLeft: left, clientWidth, scrollHeight} = this.root;
    const {operations, stop, blamed} = this.run;
    const arrows = shape("svg", {class: "lanes", width: this.width, height: this.track.offsetHeight || scrollHeight});
    for (const {row} of blamed) {
      if (!row || !row.operation || !stop || !stop.operation || row === stop) continue;
      const [from, to] = [this.yOf(row.operation), this.yOf(stop.operation)];
      const edge = (to > from ? -1 : 1) * 6;
      arrows.append(arrow(this.xs[row.slot], from + 10, this.xs[stop.slot] - 6, to + edge, "blame"));
    }
    const shown = operations.filter(one => this.endOf(one) > left && this.xs[one.first] < left + clientWidth);
    fill(this.track, ...shown.map(operation => this.drawBar(operation, left)), arrows);
  }

  /** @private @param {Operation} operation @param {number} left of the screen */
  drawBar(operation, left) {
    const {run, explorer} = this;
    const {row, call, end, first, effect} = operation;
    const {request, result} = labelOf(operation);
    const [x, width] = [this.xs[first], this.endOf(operation) - this.xs[first]];
    const point = effect >= 0 && titled("It takes effect here", element("i", "point"));
    if (point) point.style.left = this.xs[effect] - x + "px";
    const label = element("span", "request", ...explorer.ids.draw(request));
    const outcome = element("b", "", " → ", ...explorer.ids.draw(result));
    const bar = element("div", "bar " + call.color, label, outcome, point);
    bar.title = `${request} → ${result}`;
    bar.style.cssText = `left: ${x}px; width: ${width}px; top: ${this.yOf(operation) - 10}px`;
    label.style.marginLeft = Math.max(0, Math.min(left - x, width - this.labelWidth(operation))) + "px";
    const classes = {
      "is-open": !end || end.outcome === "unknown",
      "is-idle": effect < 0 && !row.hasStep,
      ["is-stop " + run.stopColor]: row === run.stop,
      "is-blamed": row !== run.stop && run.blamed.some(one => one.row === row),
      "is-selected": row.entry === explorer.selected,
      "is-filtered": !explorer.isShown(row.entry),
    };
    for (const [name, has] of Object.entries(classes)) if (has) bar.className += " " + name;
    bar.addEventListener("click", () => explorer.selectRow(row));
    return bar;
  }

  /** @private @param {Operation} operation */
  yOf(operation) {
    return ((this.lanes.get(operation) || 0) + 0.5) * LANE_HEIGHT + 2;
  }

  /** @private @param {Operation} operation */
  endOf({end, last}) {
    return end ? this.xs[last] : this.width;
  }

  /**
   * An estimate, because parsing every action would delay a long history. A label that is longer gets an ellipsis.
   * @private
   * @param {Operation} operation
   */
  labelWidth({row, call, result}) {
    const LENGTH_MAX = 48;
    const request = row.action ? row.action.replace(/\w+ = /g, "") : call.fields.join().replace(/\w+ = /g, "");
    const resultLength = (result.length > 1 ? result.join(", ") : result[0].replace(/^.*? = /, "")).length;
    return 16 + 6.7 * Math.min(Math.max(request.length, 8) + 3 + resultLength, LENGTH_MAX);
  }

  /** @private */
  placeSlots() {
    const GAP = 12;
    const xs = new Float64Array(this.run.slotCount);
    const isUsed = new Uint8Array(xs.length);
    /** @type {Operation[]} */
    const ending = new Array(xs.length);
    for (const operation of this.run.operations) {
      isUsed[operation.first] = isUsed[operation.last] = isUsed[Math.max(0, operation.effect)] = 1;
      if (operation.end) ending[operation.last] = operation;
    }
    let x = 0;
    for (let slot = 0; slot < xs.length; slot++) {
      x += isUsed[slot] * GAP;
      if (ending[slot]) x = Math.max(x, xs[ending[slot].first] + this.labelWidth(ending[slot]));
      xs[slot] = x;
    }
    for (const operation of this.run.operations) {
      if (!operation.end) x = Math.max(x, xs[operation.first] + this.labelWidth(operation));
    }
    return Float64Array.from([...xs, x]);
  }

  /**
   * Overlapping operations of a client get a lane each. Many clients share lanes. Returns the names of the lanes.
   * @private
   */
  assignLanes() {
    const CLIENTS_MAX = 16;
    const {operations, lanes} = this.run;
    const owners = new Set(operations.map(({call}) => ownerOf(call)));
    const areShared = owners.size > CLIENTS_MAX;
    /** @type {string[]} */
    const names = [];
    for (const owner of areShared ? [""] : ["", ...lanes.owners].filter(one => owners.has(one))) {
      /** @type {number[]} */
      const busyUntil = [];
      for (const operation of operations) {
        if (!areShared && ownerOf(operation.call) !== owner) continue;
        const free = busyUntil.findIndex(slot => slot < operation.first);
        const lane = free < 0 ? busyUntil.length : free;
        busyUntil[lane] = operation.end ? operation.last : Infinity;
        this.lanes.set(operation, names.length + lane);
      }
      for (let lane = 0; lane < busyUntil.length; lane++) names.push(lane === 0 ? owner : "");
    }
    return names;
  }
}
