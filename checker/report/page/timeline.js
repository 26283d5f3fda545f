// The scrolling table of entries. Only those on the screen have elements.
import {expressionColumns, followedColumn} from "./columns.js";
import {element, fill, shape, titled} from "./dom.js";
import {LaneDiagram, ROW_HEIGHT, ownerOf} from "./lanes.js";
import {drawWhat} from "./row_view.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./table.js").Entry} Entry */
/** @typedef {import("./columns.js").Column} Column */
/** @typedef {{numberLength: number, timeLength: number, ownerLength: number, columns: Column[][]}} Layout */

const NARROW_WIDTH = 520; // of one run, below which only its action has room
const SIGNS = {"": "", equal: "=", differs: "≠", later: "·"};
const SIGN_TITLES = {"": "", equal: "Equal steps", differs: "The first difference", later: "Not compared"};

export class Timeline {
  /** @param {import("./explorer.js").Explorer} explorer */
  constructor(explorer) {
    this.explorer = explorer;
    this.isPair = explorer.runs.length > 1;
    /** @type {Map<string, number>} */
    this.shares = new Map();
    this.head = element("div", "row head");
    this.pins = element("div", "pins");
    this.screen = element("div", "screen");
    this.track = element("div", "track", this.screen);
    this.root = element("div", "timeline", element("div", "top", this.head, this.pins), this.track);
    this.root.tabIndex = 0;
    this.root.setAttribute("role", "listbox");
    this.root.setAttribute("aria-label", "Steps of the run");
    this.drawnView = "";
    // Both also report what `update` has drawn already.
    const drawIfMoved = () => this.view() !== this.drawnView && this.draw();
    this.root.addEventListener("scroll", drawIfMoved);
    new ResizeObserver(drawIfMoved).observe(this.root);
  }

  /** On a narrow screen the right row of a pair stands below the left one. */
  isStacked() {
    return this.isPair && this.root.clientWidth < 1.4 * NARROW_WIDTH;
  }

  rowHeight() {
    return this.isStacked() ? 40 : ROW_HEIGHT;
  }

  pageSize() {
    return Math.max(1, Math.floor(this.root.clientHeight / this.rowHeight()) - 2);
  }

  /** Scrolls to the selected entry. After a jump most of the screen shows what came before it. */
  update() {
    const {shown, selected} = this.explorer;
    const height = this.rowHeight();
    this.track.style.height = shown.length * height + "px";
    const at = Math.max(0, shown.indexOf(selected));
    const top = this.root.scrollTop / height;
    const nearest = Math.min(Math.max(top, at + 1 - this.pageSize()), at - 1);
    this.root.scrollTop = height * (Math.abs(nearest - top) <= 2 ? nearest : at - Math.round(this.pageSize() * 0.8));
    this.draw();
  }

  draw() {
    const {runs, shown, selected, overview} = this.explorer;
    const height = this.rowHeight();
    this.track.style.height = shown.length * height + "px";
    // Measuring after a change would make the browser lay the page out once more.
    const {clientWidth, scrollTop} = this.root;
    const [pageSize, isStacked] = [this.pageSize(), this.isStacked()];
    this.drawnView = this.view();
    const isNarrow = clientWidth < NARROW_WIDTH * runs.length;
    const diagram = this.isPair ? undefined : new LaneDiagram(runs[0], isNarrow);
    const layout = this.layOut(diagram ? diagram.width : 0, isNarrow, isStacked);
    this.root.classList.toggle("is-narrow", isNarrow);
    this.root.classList.toggle("lacks-labels", clientWidth < (this.isPair ? 3 : 1) * NARROW_WIDTH);
    this.root.classList.toggle("is-stacked", isStacked);
    this.drawHead(layout);
    const top = Math.round(scrollTop / height);
    const first = Math.max(0, top - 4);
    const entries = shown.slice(first, first + pageSize + 10);
    const rows = entries.flatMap(entry => entry.rows[0] || []);
    this.screen.style.top = first * height + "px";
    fill(
      this.screen,
      ...entries.map((entry, i) => this.drawEntry(entry, entries[i - 1], layout)),
      entries.length === 0 && element("p", "empty soft", "No row passes the filters."),
      diagram && rows.length > 0 ? diagram.draw(rows, selected.rows[0]) : null,
    );
    const visible = shown.slice(top, top + pageSize + 2);
    if (diagram) this.drawPins(visible, diagram, layout);
    overview.showWindow(visible);
  }

  /** @private */
  view() {
    return [this.root.scrollTop, this.root.clientWidth, this.root.clientHeight].join();
  }

  /** @private @param {number} lanesWidth @param {boolean} isNarrow @param {boolean} isStacked @returns {Layout} */
  layOut(lanesWidth, isNarrow, isStacked) {
    const {runs, followed, selected} = this.explorer;
    /** @param {(run: import("./run.js").Run) => number} lengthOf */
    const longest = lengthOf => Math.max(...runs.map(lengthOf));
    const digits = longest(run => String(run.data.firstEvent + Math.max(run.events.length, run.rows.length)).length);
    const numberLength = Math.max(5, (runs[0].operations.length > 0 && !isNarrow ? 2 * digits + 1 : digits) + 1);
    const timeLength = longest(({clock}) => (clock.span > 0 && !isNarrow ? clock.text(clock.span).length + 2 : 0));
    const owners = runs.flatMap(run => (isNarrow ? [] : run.lanes.owners));
    const ownerLength = owners.reduce((most, owner) => Math.min(Math.max(most, owner.length + 1, 5), 14), 0);
    const columns = runs.map((run, side) => [
      ...(followed && followed.side === side ? [followedColumn(run, followed)] : []),
      ...expressionColumns(run),
    ]);
    const lengths = [numberLength, timeLength, ownerLength].filter(length => length > 0);
    columns.forEach((own, side) => {
      const row = selected.rows[side];
      const shares = own.map(column => ` minmax(9ch, ${this.shareOf(column, row ? Math.max(0, row.step) : 0)}fr)`);
      const fixed = lengths.map(length => length + "ch").join(" ");
      this.root.style.setProperty("--columns" + side, `${lanesWidth}px ${fixed} minmax(26ch, 6fr)${shares.join("")}`);
    });
    const length = lengths.reduce((sum, one) => sum + one + 1, 27) + 10 * Math.max(...columns.map(own => own.length));
    const across = this.isPair && !isStacked ? 2 : 1;
    this.root.style.setProperty("--width", `calc(${lanesWidth}px + ${across * length + (this.isPair ? 3 : 0)}ch)`);
    return {numberLength, timeLength, ownerLength, columns};
  }

  /**
   * A column with long texts gets more of the width. It never shrinks, so that the table stays calm.
   * @private
   * @param {Column} column
   * @param {number} step
   */
  shareOf({title, text}, step) {
    const value = text(step, true);
    const length = Math.max(title.length, value.startsWith("!") ? 0 : value.length);
    this.shares.set(title, Math.max(this.shares.get(title) || 1, Math.min(Math.ceil(length / 5), 4)));
    return this.shares.get(title);
  }

  /** @private @param {Layout} layout */
  drawHead({timeLength, ownerLength, columns}) {
    const {names, ids} = this.explorer;
    const halves = columns.map((own, side) =>
      element(
        "div",
        "half side" + side,
        element("span", ""),
        element("span", "number", "event"),
        timeLength > 0 && titled("Since the earliest event on this page", element("span", "time", "time")),
        ownerLength > 0 && element("span", "", "node"),
        titled(names[side], element("span", "", this.isPair ? element("b", "", names[side]) : "action")),
        ...own.map(({title}) => titled(title, element("span", "column", ...ids.draw(title)))),
      ),
    );
    fill(this.head, halves[0], this.isPair && element("span", "sign"), halves[1]);
  }

  /**
   * While the rejected row is selected, the blamed rows stay in view.
   * @private
   * @param {Entry[]} visible
   * @param {LaneDiagram} diagram
   * @param {Layout} layout
   */
  drawPins(visible, diagram, layout) {
    const {runs, selected} = this.explorer;
    const blamed = runs[0].stop === selected.rows[0] ? new Set(runs[0].blamed.flatMap(({row}) => row || [])) : [];
    const free = visible.indexOf(selected) - 2;
    const rows = [...blamed].sort((a, b) => a.position - b.position).slice(-3);
    // Pins cover rows, which then need a pin too.
    let count = Math.min(rows.length, free);
    while (count > 0 && rows[count - 1].position >= visible[count - 1].position) count--;
    fill(
      this.pins,
      ...rows.slice(0, Math.max(0, count)).flatMap(row => {
        if (!row.entry) return [];
        const pin = this.drawEntry(row.entry, undefined, layout);
        const lanes = shape("svg", {class: "lanes", width: diagram.width, height: ROW_HEIGHT});
        pin.removeAttribute("role");
        pin.append(fill(lanes, diagram.dot(row, ROW_HEIGHT / 2)));
        return [pin];
      }),
    );
  }

  /** @private @param {Entry} entry @param {Entry | undefined} above @param {Layout} layout */
  drawEntry(entry, above, layout) {
    const {match} = entry;
    const [left, right] = entry.rows.map((_, side) => this.drawHalf(entry, side, layout));
    const sign = this.isPair && titled(SIGN_TITLES[match], element("span", "sign", SIGNS[match]));
    const line = element("div", match ? "row is-" + match : "row", left, sign, right);
    line.classList.toggle("after-gap", above !== undefined && above.position + 1 < entry.position);
    line.setAttribute("role", "option");
    line.setAttribute("aria-selected", String(entry === this.explorer.selected));
    line.addEventListener("click", () => this.explorer.select(entry));
    return line;
  }

  /** @private @param {Entry} entry @param {number} side @param {Layout} layout */
  drawHalf({rows, events = []}, side, {timeLength, ownerLength, columns}) {
    const [run, row] = [this.explorer.runs[side], rows[side]];
    const owner = ownerOf(row && row.event);
    const absence = events[side] ? "not on this page" : events.length > 0 && "no such step";
    return element(
      "div",
      `half side${side} is-${row ? row.kind : "absent"}`,
      element("span", ""),
      element("span", "number", row ? this.numberText(row) : events[side] > 0 && String(events[side])),
      timeLength > 0 && element("span", "time", row ? run.clock.text(run.timeOf(row)) : ""),
      ownerLength > 0 && titled(owner, element("span", row && row.event ? "owner " + row.event.color : "owner", owner)),
      row ? drawWhat(this.explorer, side, row) : element("span", "", absence),
      ...columns[side].map(column => this.drawCell(row, column)),
    );
  }

  /**
   * An operation spans the events from its call to its return.
   * @private
   * @param {Row} row
   */
  numberText({operation, number, kind}) {
    const hasRoom = !this.root.classList.contains("is-narrow");
    if (!operation || !hasRoom) return number > 0 && kind !== "hidden" && String(number);
    return `${operation.call.number}–${operation.end ? operation.end.number : ""}`;
  }

  /** @private @param {Row | undefined} row @param {Column} column */
  drawCell(row, column) {
    if (!row || row.step < 0 || (row.kind === "stop" && !row.hasStep)) return element("span", "cell");
    const isChanged = row.hasStep && row.step > 0 && column.isChanged(row.step);
    const text = column.text(row.step, row.hasStep);
    if (text.startsWith("!")) return titled(text.slice(1), element("span", "cell open", "error"));
    return titled(text, element("span", isChanged ? "cell changed" : "cell", ...this.explorer.ids.draw(text)));
  }
}
