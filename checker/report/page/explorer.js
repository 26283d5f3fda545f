// The explorer of one run. It owns the selection, the filtered rows and the followed value, which its views draw.
import {element, fill} from "./dom.js";
import {StateView} from "./state_view.js";
import {StepView} from "./step_view.js";
import {Timeline} from "./timeline.js";
import {Toolbar} from "./toolbar.js";

/** @typedef {import("./rows.js").Row} Row */
/** @typedef {import("./data.js").Path} Path */

const KEY_HINTS = [
  ["↑ ↓", "step"],
  ["← →", "change"],
  ["c", "cause"],
  ["v", "go back"],
  ["g", "event"],
  ["/", "filter"],
  ["Esc", "reset"],
];

export class Explorer {
  /** @param {HTMLElement} root @param {import("./run.js").Run} run @param {number} number on the page, from 1 */
  constructor(root, run, number) {
    this.root = root;
    this.run = run;
    this.number = number;
    const diverging = Number(root.dataset.divergence);
    this.divergence = {row: run.rowOf(diverging), tag: root.closest(".no-step") ? "last equal" : "differs"};
    this.home = this.divergence.row || run.stop || run.rows[0];
    this.selected = this.home;
    this.shown = run.rows;
    /** @type {{path: Path, isElement: boolean, title: string, writers: Row[]} | null} */
    this.followed = null;
    this.toolbar = new Toolbar(this);
    this.timeline = new Timeline(this);
    this.step = new StepView(this);
    this.state = new StateView(this);
    this.message = element("span", "message open");
    this.message.setAttribute("role", "status");
    fill(
      root,
      this.toolbar.root,
      element(
        "div",
        "panes",
        this.timeline.root,
        element("div", "detail", element("div", "facts", this.step.root, this.state.root), this.step.source),
      ),
      element("p", "notes soft", run.notes().join(" ")),
      element(
        "p",
        "hints soft",
        this.message,
        ...KEY_HINTS.map(([key, text]) => element("span", "", element("kbd", "", key), " " + text)),
        element("span", "", "Click a variable to follow it."),
      ),
    );
    this.update();
    if (diverging > 0 && !this.divergence.row) this.selectEvent(diverging);
  }

  /** Draws all views. A button that had the focus passes it to its successor. */
  update() {
    const focused = document.activeElement;
    fill(this.message);
    for (const view of [this.toolbar, this.timeline, this.step, this.state]) view.update();
    if (!(focused instanceof HTMLElement) || focused.isConnected) return;
    const same = [...this.state.root.querySelectorAll("button")].find(
      ({dataset}) => dataset.key && dataset.key === focused.dataset.key,
    );
    (same || this.timeline.root).focus({preventScroll: true});
  }

  /** @param {string[]} lines one for each event */
  showLines(lines) {
    this.run.events.forEach((event, i) => (event.text = lines[i]));
    if (this.shown.length < this.run.rows.length) this.filter();
    this.timeline.draw();
    this.step.update();
  }

  /** @param {Row} row */
  linkTo(row) {
    const offset = row.position - (this.run.rowOf(row.number) || this.run.rows[0]).position;
    return `#${this.number > 1 ? `run=${this.number}&` : ""}event=${row.number}${offset ? "&offset=" + offset : ""}`;
  }

  /**
   * Clears the filters if they hide the row.
   * @param {Row} row
   */
  select(row) {
    this.selected = row;
    if (!this.shown.includes(row)) {
      this.toolbar.clear();
      this.shown = this.run.rows;
    }
    this.update();
    // Browsers limit how often the address may change, and a key that is held repeats faster.
    clearTimeout(this.addressTimer);
    const hash = location.hash;
    const setAddress = () => location.hash === hash && history.replaceState(null, "", this.linkTo(row));
    this.addressTimer = setTimeout(setAddress, 150);
  }

  /** @param {number} event @param offset in rows */
  selectEvent(event, offset = 0) {
    const row = event === 0 ? this.run.rows[0] : this.run.rowOf(event);
    this.selectOr(
      row && this.run.rows[row.position + offset],
      Number.isNaN(event) ? "An event is named by its number." : `Event ${event} is not on this page.`,
    );
  }

  /** @param {number} count of shown rows; negative: up */
  move(count) {
    const at = Math.max(0, Math.min(this.shown.indexOf(this.selected) + count, this.shown.length - 1));
    if (this.shown.length > 0) this.select(this.shown[at]);
  }

  /**
   * Goes to the nearest step that changes the followed value, or else anything.
   * @param {1 | -1} direction
   */
  moveToChange(direction) {
    const rows = (this.followed ? this.followed.writers : this.shown).filter(
      row => (row.position - this.selected.position) * direction > 0 && this.run.editsOf(row).length > 0,
    );
    this.selectOr(
      direction > 0 ? rows[0] : rows.pop(),
      `This page has no ${direction > 0 ? "later" : "earlier"} change.`,
    );
  }

  moveToCause() {
    const {run, selected} = this;
    const writers = selected === run.stop ? run.blamed.flatMap(({row}) => (row && row !== selected ? [row] : [])) : [];
    const call = selected.event && selected.event.kind === "return" ? run.rowOf(selected.event.partner) : undefined;
    this.selectOr(writers[0] || run.causesOf(selected).pop() || call, "This page has no cause of this row.");
  }

  /** @param {Path} path @param {boolean} isElement its last part is an element of a set */
  follow(path, isElement) {
    const title = isElement
      ? `${path[path.length - 1]} \\in ${this.run.pathText(path.slice(0, -1))}`
      : this.run.pathText(path);
    this.followed = {path, isElement, title, writers: this.run.writersOf(path)};
    if (this.toolbar.kind.value === "Changes") this.filter();
    else this.update();
  }

  /** Keeps the selection, or moves it to the nearest earlier row that passes. */
  filter() {
    this.shown = this.toolbar.passingRows();
    if (this.shown.length === 0) this.update();
    else this.select(this.shown.filter(row => row.position <= this.selected.position).pop() || this.shown[0]);
  }

  reset() {
    this.followed = null;
    this.toolbar.clear();
    this.filter();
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

  /** @private @param {Row | undefined} row @param {string} message */
  selectOr(row, message) {
    if (row) this.select(row);
    else fill(this.message, message);
  }
}
