// The scrolling table of rows. Only the rows on the screen have elements.
import {element, fill, titled} from "./dom.js";
import {LaneDiagram, ROW_HEIGHT, ownerOf} from "./lanes.js";
import {actionName, faultOf} from "./rows.js";
import {textOf} from "./state.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {{title: string, text: (step: number) => string}} Column */

export class Timeline {
  /** @param {import("./explorer.js").Explorer} explorer */
  constructor(explorer) {
    this.explorer = explorer;
    this.diagram = new LaneDiagram(explorer.run);
    /** @type {Map<string, number>} */
    this.shares = new Map();
    this.head = element("div", "row head");
    this.screen = element("div", "screen");
    this.track = element("div", "track", this.screen);
    this.root = element("div", "timeline", this.head, this.track);
    this.root.tabIndex = 0;
    this.root.setAttribute("role", "listbox");
    this.root.setAttribute("aria-label", "Steps of the run");
    this.root.addEventListener("scroll", () => this.draw());
    new ResizeObserver(() => this.draw()).observe(this.root);
  }

  pageSize() {
    return Math.max(1, Math.floor(this.root.clientHeight / ROW_HEIGHT) - 2);
  }

  /** Scrolls to the selected row. After a jump most of the screen shows what came before it. */
  update() {
    const {shown, selected} = this.explorer;
    this.track.style.height = shown.length * ROW_HEIGHT + "px";
    const at = Math.max(0, shown.indexOf(selected));
    const top = this.root.scrollTop / ROW_HEIGHT;
    const nearest = Math.min(Math.max(top, at + 1 - this.pageSize()), at - 1);
    this.root.scrollTop =
      ROW_HEIGHT * (Math.abs(nearest - top) <= 2 ? nearest : at - Math.round(this.pageSize() * 0.75));
    this.draw();
  }

  /** @private @returns {Column[]} */
  columns() {
    const {run, followed} = this.explorer;
    /** @type {Column[]} */
    const columns = run.data.expressions
      .filter(({error}) => !error)
      .map(({text}, i) => ({title: text, text: step => run.steps[step][5][i]}));
    if (!followed) return columns;
    const text = (/** @type {number} */ step) => {
      const value = run.states.valueAt(step, followed.path);
      return followed.isElement ? String(value !== undefined).toUpperCase() : textOf(value, 200);
    };
    return [{title: followed.title, text}, ...columns];
  }

  /**
   * A column with long texts gets more of the width. It never shrinks, so that the table stays calm.
   * @private
   * @param {Column} column
   */
  shareOf({title, text}) {
    const value = text(Math.max(0, this.explorer.selected.step));
    const length = Math.max(title.length, value.startsWith("!") ? 0 : value.length);
    this.shares.set(title, Math.max(this.shares.get(title) || 1, Math.min(Math.ceil(length / 10), 4)));
    return this.shares.get(title);
  }

  draw() {
    const {run, shown, selected} = this.explorer;
    const columns = this.columns();
    const ownerLength = run.lanes.owners.reduce((most, owner) => Math.max(most, owner.length + 1, 5), 0);
    const numberLength = Math.max(4, String(run.data.firstEvent + run.rows.length).length) + 1;
    this.root.style.setProperty(
      "--columns",
      `${this.diagram.width}px ${numberLength}ch ${Math.min(ownerLength, 14)}ch ` +
        "minmax(18ch, 4fr)" +
        columns.map(column => ` minmax(9ch, ${this.shareOf(column)}fr)`).join(""),
    );
    this.root.style.setProperty(
      "--width",
      `calc(${this.diagram.width}px + ${numberLength + Math.min(ownerLength, 14) + 22 + 10 * columns.length}ch)`,
    );
    fill(
      this.head,
      element("span", ""),
      element("span", "number", "event"),
      ...[ownerLength > 0 ? "node" : "", "action", ...columns.map(({title}) => title)].map(title =>
        titled(title, element("span", "", title)),
      ),
    );
    const first = Math.max(0, Math.floor(this.root.scrollTop / ROW_HEIGHT) - 4);
    const rows = shown.slice(first, first + this.pageSize() + 10);
    this.screen.style.top = first * ROW_HEIGHT + "px";
    fill(
      this.screen,
      ...rows.map((row, i) => this.drawRow(row, rows[i - 1], columns)),
      rows.length > 0 ? this.diagram.draw(rows, selected) : element("p", "empty soft", "No row passes the filters."),
    );
  }

  /**
   * @private
   * @param {Row} row
   * @param {Row | undefined} above
   * @param {Column[]} columns
   */
  drawRow(row, above, columns) {
    const {run, selected, divergence} = this.explorer;
    const [name, owner, tag, fault] = [actionName(row), ownerOf(row.event), run.tagOf(row), faultOf(row)];
    const places = run.blamed.filter(blamed => blamed.row === row && row !== run.stop).map(({writer}) => writer.place);
    const line = element(
      "div",
      `row is-${row.kind}`,
      element("span", ""),
      element("span", "number", row.number > 0 && row.kind !== "hidden" && String(row.number)),
      titled(owner, element("span", row.event ? "owner " + row.event.color : "owner", owner)),
      titled(
        row.action,
        element(
          "span",
          "what",
          tag && element("i", row === run.stop ? "tag " + run.stopColor : "tag", tag),
          row === divergence.row && element("i", "tag bad", divergence.tag),
          fault && titled(fault, element("i", "tag open", "fault")),
          places.length > 0 && titled(places.join(", "), element("i", "tag bad", "wrote " + places.join(", "))),
          element("b", "", name),
          name ? row.action.slice(name.length) : row.event ? row.event.text : "",
        ),
      ),
      ...columns.map(column => this.drawCell(row, column)),
    );
    line.classList.toggle("after-gap", above !== undefined && above.position + 1 < row.position);
    line.setAttribute("role", "option");
    line.setAttribute("aria-selected", String(row === selected));
    line.addEventListener("click", () => this.explorer.select(row));
    return line;
  }

  /** @private @param {Row} row @param {Column} column */
  drawCell(row, column) {
    if (row.step < 0 || (row.kind === "stop" && !row.hasStep)) return element("span", "cell");
    const before = row.hasStep && row.step > 0 && column.text(row.step - 1);
    const text = column.text(row.step);
    if (text.startsWith("!")) return titled(text.slice(1), element("span", "cell open", "error"));
    return titled(text, element("span", before && before !== text ? "cell changed" : "cell", text));
  }
}
