// The explorer of one run, or of two aligned runs. It owns the selection, the filtered entries, the followed value and
// the chosen id, which its views draw.
import {OperationChart} from "./chart.js";
import {element, fill} from "./dom.js";
import {Ids, findIds} from "./ids.js";
import {Overview} from "./overview.js";
import {StateView} from "./state_view.js";
import {StepView} from "./step_view.js";
import {tableOfPair, tableOfRun} from "./table.js";
import {Timeline} from "./timeline.js";
import {Toolbar} from "./toolbar.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./table.js").Entry} Entry */
/** @typedef {import("./data.js").Path} Path */

const KEY_HINTS = [
  ["↑ ↓", "step"],
  ["← →", "change"],
  ["c", "cause"],
  ["i", "history of the id"],
  ["v", "go back"],
  ["g", "event"],
  ["/", "filter"],
  ["Esc", "reset"],
];

export class Explorer {
  /**
   * @param {HTMLElement} root
   * @param {import("./run.js").Run[]} runs
   * @param {import("./data.js").PairingData | undefined} pairing of two runs
   * @param {number} number on the page, from 1
   */
  constructor(root, runs, pairing, number) {
    this.root = root;
    this.box = root.closest("details") || root;
    this.runs = runs;
    this.number = number;
    this.names = pairing ? pairing.names.map((name, side) => (side === 0 ? "left: " : "right: ") + name) : [""];
    this.differences = pairing && pairing.divergence ? pairing.divergence.fields : [];
    this.table = pairing ? tableOfPair(runs, pairing) : tableOfRun(runs[0]);
    /** Of a run that is shown alone, because the page has no room for the other one. */
    this.divergingRow = runs[0].rowOf(Number(root.dataset.divergence));
    const goal = pairing ? undefined : this.divergingRow || runs[0].stop;
    this.home = (goal ? goal.entry : pairing && this.table.find(({match}) => match === "differs")) || this.table[0];
    this.selected = this.home;
    this.shown = this.table;
    /** @type {{side: number, path: Path, isElement: boolean, title: string, writers: Row[]} | null} */
    this.followed = null;
    /** Only the rows that have it are shown. */
    this.id = "";
    this.ids = new Ids();
    this.toolbar = new Toolbar(this);
    this.overview = new Overview(this);
    this.chart = !pairing && runs[0].operations.length > 0 ? new OperationChart(this) : undefined;
    this.timeline = new Timeline(this);
    this.steps = runs.map((_, side) => new StepView(this, side));
    this.states = runs.map((_, side) => new StateView(this, side));
    this.message = element("span", "message open");
    this.message.setAttribute("role", "status");
    const details = this.steps.map((step, side) =>
      element(
        "div",
        "detail",
        element("div", "facts", pairing && element("h4", "", this.names[side]), step.root, this.states[side].root),
        step.source,
      ),
    );
    root.style.setProperty("--chart", (this.chart ? this.chart.height : 0) + "px");
    fill(
      root,
      this.toolbar.root,
      this.overview.root,
      this.chart && this.chart.root,
      element("div", "panes", this.timeline.root, ...details),
      element("p", "notes soft", (pairing ? this.notesOfPair(pairing) : runs[0].notes()).join(" ")),
      element(
        "p",
        "hints soft",
        this.message,
        ...KEY_HINTS.map(([key, text]) => element("span", "key", element("kbd", "", key), " " + text)),
        element("span", "", "Click an id for its history, and a variable to follow it."),
      ),
    );
    this.box.addEventListener("click", event => this.handleClick(event));
    this.ids.redraw(this.box);
    this.update();
    if (Number(root.dataset.divergence) > 0 && !this.divergingRow) this.selectEvent(Number(root.dataset.divergence));
  }

  /** Draws all views. A button that had the focus passes it to its successor. */
  update() {
    const focused = document.activeElement;
    const ids = this.selected.rows.flatMap(row => (row ? this.idsOf(row) : []));
    this.ids.highlighted = new Set(this.id ? [this.id] : ids);
    fill(this.message);
    for (const view of [this.toolbar, this.overview, this.timeline, ...this.steps, ...this.states]) view.update();
    if (this.chart) this.chart.update();
    if (!(focused instanceof HTMLElement) || focused.isConnected) return;
    const same = [...this.root.querySelectorAll("button")].find(
      ({dataset}) => dataset.key && dataset.key === focused.dataset.key,
    );
    (same || this.timeline.root).focus({preventScroll: true});
  }

  /** Draws everything again, once the events have their lines and all ids are known. */
  complete() {
    this.overview.findFaults();
    this.ids.redraw(this.box);
    if (this.shown !== this.table) return this.filter();
    // The reader may have scrolled by now.
    for (const view of [this.overview, ...this.steps, ...this.states]) view.update();
    for (const view of [this.timeline, this.chart]) if (view) view.draw();
  }

  /**
   * In a table of two runs a link counts from an event of the left one.
   * @param {Entry} entry
   */
  linkTo({position}) {
    let at = position;
    while (!this.table[at].rows[0]) at--;
    const {number = 0} = this.table[at].rows[0] || {};
    const offset = position - (this.entryOf(number) || this.table[0]).position;
    return `#${this.number > 1 ? `run=${this.number}&` : ""}event=${number}${offset ? "&offset=" + offset : ""}`;
  }

  /** @param {Entry | null | undefined} entry */
  isShown(entry) {
    return Boolean(entry && (this.shown === this.table || this.shown.includes(entry)));
  }

  /**
   * Clears the filters if they hide the entry.
   * @param {Entry} entry
   */
  select(entry) {
    this.selected = entry;
    if (!this.isShown(entry)) {
      this.toolbar.clear();
      this.id = "";
      this.shown = this.table;
    }
    this.update();
    // Browsers limit how often the address may change, and a key that is held repeats faster.
    clearTimeout(this.addressTimer);
    const hash = location.hash;
    const setAddress = () => location.hash === hash && history.replaceState(null, "", this.linkTo(entry));
    this.addressTimer = setTimeout(setAddress, 150);
  }

  /** @param {Row} row */
  selectRow(row) {
    this.selectOr(row.entry, "That row is no step that was compared.");
  }

  /** @param {number} event @param offset in entries */
  selectEvent(event, offset = 0) {
    const entry = this.entryOf(event);
    this.selectOr(
      entry && this.table[entry.position + offset],
      Number.isNaN(event) ? "An event is named by its number." : `Event ${event} is not on this page.`,
    );
  }

  /** @param {number} count of shown entries; negative: up */
  move(count) {
    const at = Math.max(0, Math.min(this.shown.indexOf(this.selected) + count, this.shown.length - 1));
    if (this.shown.length > 0) this.select(this.shown[at]);
  }

  /**
   * Goes to the nearest step that changes the followed value, or else anything.
   * @param {1 | -1} direction
   */
  moveToChange(direction) {
    const entries = (this.followed ? this.followed.writers.flatMap(({entry}) => entry || []) : this.shown)
      .filter(({position}) => (position - this.selected.position) * direction > 0)
      .filter(({rows}) => rows.some((row, side) => row && this.runs[side].editsOf(row).length > 0))
      .sort((a, b) => (a.position - b.position) * direction);
    this.selectOr(entries[0], `This page has no ${direction > 0 ? "later" : "earlier"} change.`);
  }

  moveToCause() {
    const [cause] = this.selected.rows.flatMap((own, side) => {
      const run = this.runs[side];
      const writers = own === run.stop ? run.blamed.flatMap(({row}) => (row && row !== own ? [row] : [])) : [];
      return own ? [...writers, ...run.causesOf(own).reverse()] : [];
    });
    this.selectOr(cause && cause.entry, "This page has no cause of this row.");
  }

  /** @param {number} side @param {Path} path @param {boolean} isElement its last part is an element of a set */
  follow(side, path, isElement) {
    const run = this.runs[side];
    const title = isElement ? `${path[path.length - 1]} \\in ${run.pathText(path.slice(0, -1))}` : run.pathText(path);
    this.followed = {side, path, isElement, title, writers: run.writersOf(path)};
    if (this.toolbar.kind.value === "Changes") this.filter();
    else this.update();
  }

  /** @param {string} id empty: all rows */
  showHistory(id) {
    this.id = id;
    this.toolbar.clear();
    this.filter();
  }

  /** Keeps the selection, or moves it to the nearest earlier entry that passes. */
  filter() {
    this.shown = this.toolbar.passingEntries();
    if (this.shown.length === 0) this.update();
    else this.select(this.shown.filter(({position}) => position <= this.selected.position).pop() || this.shown[0]);
  }

  reset() {
    this.followed = null;
    this.showHistory("");
  }

  /**
   * Returns whether the key has a meaning.
   * @param {KeyboardEvent} event
   */
  handleKey({key, target}) {
    const isField = target instanceof HTMLInputElement;
    if (isField && ["Enter", "Escape", "ArrowUp", "ArrowDown"].includes(key)) this.timeline.root.focus();
    else if (isField || (target instanceof HTMLSelectElement && key !== "Escape")) return false;
    switch (key) {
      case "ArrowUp":
      case "k":
        this.move(-1);
        break;
      case "ArrowDown":
      case "j":
        this.move(1);
        break;
      case "PageUp":
        this.move(-this.timeline.pageSize());
        break;
      case "PageDown":
        this.move(this.timeline.pageSize());
        break;
      case "Home":
        this.move(-Infinity);
        break;
      case "End":
        this.move(Infinity);
        break;
      case "ArrowLeft":
        this.moveToChange(-1);
        break;
      case "ArrowRight":
        this.moveToChange(1);
        break;
      case "c":
        this.moveToCause();
        break;
      case "i":
        this.showNextHistory();
        break;
      case "v":
        this.select(this.home);
        break;
      case "g":
        this.toolbar.event.focus();
        break;
      case "/":
        this.toolbar.text.focus();
        break;
      case "Escape":
        this.reset();
        break;
      default:
        return false;
    }
    return true;
  }

  /** @private @param {Entry | null | undefined} entry @param {string} message */
  selectOr(entry, message) {
    if (entry) this.select(entry);
    else fill(this.message, message);
  }

  /** @private @param {number} event of the first run that has it in the table */
  entryOf(event) {
    return event === 0 ? this.table[0] : this.runs.flatMap(run => (run.rowOf(event) || {}).entry || [])[0];
  }

  /** @private @param {Row} row */
  idsOf({action, event}) {
    return findIds(action || (event ? event.text : "")).map(({id}) => id);
  }

  /**
   * Goes through the ids of the selected row, and then back to all rows.
   * @private
   */
  showNextHistory() {
    const ids = [...new Set(this.selected.rows.flatMap(row => (row ? this.idsOf(row) : [])))];
    if (ids.length > 0) this.showHistory(ids[ids.indexOf(this.id) + 1] || "");
    else fill(this.message, "This row has no id.");
  }

  /** @private @param {Event} event anywhere in the box, also in its headline and its explanation */
  handleClick(event) {
    const target = event.target instanceof Element && event.target.closest(".id");
    // The end of a drag that selects text is a click too.
    if (!(target instanceof HTMLElement) || String(getSelection()) !== "") return;
    event.preventDefault();
    this.box.setAttribute("open", "");
    this.showHistory(target.dataset.id || "");
    this.toolbar.root.scrollIntoView({block: "nearest"});
    this.timeline.root.focus({preventScroll: true});
  }

  /** @private @param {import("./data.js").PairingData} pairing */
  notesOfPair({equalCount}) {
    const count = this.table.filter(({match}) => match === "equal").length;
    return [
      "Equal steps stand in the order in which they were paired. Each state is that of its own run's order.",
      count < equalCount && `The table has ${count} of the ${equalCount} equal steps.`,
      this.table.some(({match}) => match === "later") && "The rows after the difference were not compared.",
      ...this.runs.flatMap((run, side) => run.omissions().map(note => `${side === 0 ? "Left" : "Right"}: ${note}`)),
    ].filter(note => note);
  }
}
