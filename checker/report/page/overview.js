// The whole run as a strip: its rows over time, with the failure, the filtered rows and the part on the screen.
import {element, fill, shape} from "./dom.js";
import {faultOf} from "./rows.js";

/** @typedef {import("./table.js").Entry} Entry */

const BIN_COUNT = 200;

export class Overview {
  /** @param {import("./explorer.js").Explorer} explorer */
  constructor(explorer) {
    const ROWS_MIN = 20; // fewer rows are on one screen
    const {table, runs} = explorer;
    const {clock} = runs[0];
    const isTimed = runs.length === 1 && clock.span > 0;
    this.explorer = explorer;
    /** By entry, from 0 to 1. A row without a time has that of the row before it. */
    this.places = new Float32Array(table.length);
    for (const {position, rows} of table) {
      const time = rows[0] ? runs[0].timeOf(rows[0]) : NaN;
      if (!isTimed) this.places[position] = position / Math.max(1, table.length - 1);
      else this.places[position] = Number.isNaN(time) ? this.places[position - 1] || 0 : time / clock.span;
    }
    this.binCount = isTimed ? BIN_COUNT : Math.min(BIN_COUNT, table.length);
    this.counts = this.countByBin(table);
    this.isTimed = isTimed;
    this.bars = shape("svg", {viewBox: `0 0 ${this.binCount} 1`, preserveAspectRatio: "none", "aria-hidden": "true"});
    this.window = element("span", "window");
    this.marks = element("span", "");
    /** @type {Entry[]} */
    this.faults = [];
    /** @type {Entry[] | undefined} the shown entries, when the bars were drawn */
    this.drawn = undefined;
    const strip = element("div", "strip", this.bars, this.window, this.marks);
    strip.title = "The whole run. Click to go there.";
    for (const kind of ["pointerdown", "pointermove"]) {
      strip.addEventListener(kind, event => {
        const box = strip.getBoundingClientRect();
        if (event instanceof PointerEvent && event.buttons === 1) this.goTo((event.clientX - box.x) / box.width);
      });
    }
    const labels = isTimed ? ["0", clock.textWithUnit(clock.span)] : ["first row", "last row"];
    this.root = element("div", "overview soft", labels[0], strip, labels[1]);
    this.root.hidden = !isTimed && table.length < ROWS_MIN;
  }

  /** A fault may show only in its line, so this waits for the lines. */
  findFaults() {
    this.faults = this.explorer.table.filter(({rows}) => rows.some(row => row && faultOf(row)));
    this.drawn = undefined;
  }

  update() {
    const {table, shown, selected, home, runs} = this.explorer;
    if (this.drawn !== shown) {
      this.drawn = shown;
      const most = Math.max(...this.counts);
      fill(
        this.bars,
        this.drawBars("all", this.counts, count => (this.isTimed ? 0.15 + (0.85 * count) / most : 0.5)),
        this.drawBars("faults", this.countByBin(this.faults), () => 0.3),
        shown.length < table.length && this.drawBars("passing", this.countByBin(shown), () => 1),
      );
    }
    /** @param {string} classes @param {Entry | null | undefined} entry */
    const mark = (classes, entry) => {
      if (!entry) return null;
      const made = element("span", "mark " + classes);
      made.style.left = 100 * this.places[entry.position] + "%";
      return made;
    };
    fill(
      this.marks,
      ...runs.flatMap(run => run.blamed.map(({row}) => mark("blamed bad", row && row.entry))),
      ...runs.map(run => mark("stop " + run.stopColor, run.stop && run.stop.entry)),
      home.match === "differs" && mark("stop bad", home),
      mark("selected", selected),
    );
  }

  /** @param {Entry[]} entries those on the screen */
  showWindow(entries) {
    const places = entries.map(({position}) => 100 * this.places[position]);
    this.window.hidden = places.length === 0;
    this.window.style.left = Math.min(100, ...places) + "%";
    this.window.style.right = 100 - Math.max(0, ...places) + "%";
  }

  /** @private @param {number} place */
  goTo(place) {
    const distance = (/** @type {Entry} */ entry) => Math.abs(this.places[entry.position] - place);
    const {shown} = this.explorer;
    if (shown.length > 0) this.explorer.select(shown.reduce((a, b) => (distance(b) < distance(a) ? b : a)));
  }

  /** @private @param {Entry[]} entries */
  countByBin(entries) {
    const counts = new Uint32Array(this.binCount);
    for (const {position} of entries)
      counts[Math.min(Math.floor(this.places[position] * this.binCount), this.binCount - 1)]++;
    return counts;
  }

  /** @private @param {string} classes @param {Uint32Array} counts @param {(count: number) => number} heightOf */
  drawBars(classes, counts, heightOf) {
    const bars = [...counts].map((count, bin) => (count > 0 ? `M${bin} 1v${-heightOf(count).toFixed(2)}h1V1z` : ""));
    return shape("path", {class: classes, d: bars.join("")});
  }
}
