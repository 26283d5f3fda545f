// The controls above the timeline: buttons for the keys, the filters, and the bar of the followed value.
import {button, counted, element, fill} from "./dom.js";
import {ownerOf} from "./lanes.js";
import {actionName, faultOf} from "./rows.js";

/** @typedef {import("./rows.js").Row} Row */

/** @param {string} label of the choice that filters nothing @param {string} name @param {string[]} values */
function menu(label, name, values) {
  const made = element("select", name, new Option(label, ""));
  for (const value of values) made.append(new Option(value, value));
  made.setAttribute("aria-label", "Filter by " + name);
  made.hidden = values.length < 2;
  return made;
}

/** @param {string} name @param {string} label */
function field(name, label) {
  const made = element("input", name);
  made.placeholder = label;
  made.setAttribute("aria-label", label);
  return made;
}

export class Toolbar {
  /** @param {import("./explorer.js").Explorer} explorer */
  constructor(explorer) {
    const {run, home, divergence} = explorer;
    this.explorer = explorer;
    this.node = menu("All nodes", "node", run.lanes.owners);
    this.action = menu("All actions", "action", [...new Set(run.rows.map(actionName))].filter(name => name).sort());
    this.kind = menu("All rows", "kind", ["What led here", "Changes", "Faults"]);
    this.text = field("search", "Filter by text");
    this.event = field("go", "Event");
    this.filters = [this.node, this.action, this.kind, this.text];
    for (const filter of this.filters) filter.addEventListener("input", () => explorer.filter());
    this.event.addEventListener("change", () => {
      if (this.event.value) explorer.selectEvent(Number(this.event.value));
      this.event.value = "";
    });
    this.count = element("span", "count soft");
    this.following = element("div", "following");
    const goal = divergence.row ? "Difference" : !run.stop ? "Start" : run.stopColor === "bad" ? "Violation" : "Stop";
    this.root = element(
      "div",
      "",
      element(
        "div",
        "toolbar",
        button("control", "↑", "Previous row (k)", () => explorer.move(-1)),
        button("control", "↓", "Next row (j)", () => explorer.move(1)),
        button("control", goal, "Go to where the page opened (v)", () => explorer.select(home)),
        this.event,
        ...this.filters,
        this.count,
      ),
      this.following,
    );
  }

  clear() {
    for (const filter of this.filters) filter.value = "";
  }

  /** The rows that pass the filters. While a value is followed, "Changes" means its changes. */
  passingRows() {
    const {run, selected, followed} = this.explorer;
    const [node, action, kind, text] = this.filters.map(filter => filter.value);
    let rows = run.rows;
    if (kind === "What led here") rows = [...run.historyOf(selected)].sort((a, b) => a.position - b.position);
    if (kind === "Changes") rows = followed ? followed.writers : rows.filter(row => run.editsOf(row).length > 0);
    if (kind === "Faults") rows = rows.filter(faultOf);
    const pattern = new RegExp(text.replace(/[^\w\s]/g, "\\$&"), "i");
    return rows.filter(
      row =>
        (!node || ownerOf(row.event) === node) &&
        (!action || actionName(row) === action) &&
        (!text || pattern.test(row.action) || (row.event && pattern.test(row.event.text))),
    );
  }

  update() {
    const explorer = this.explorer;
    const {run, shown, followed} = explorer;
    const part = shown.length < run.rows.length ? shown.length.toLocaleString("en") + " of " : "";
    fill(this.count, part + counted(run.rows.length, "row"));
    fill(
      this.following,
      ...(!followed
        ? []
        : [
            element(
              "span",
              "",
              "Following ",
              element("code", "", followed.title),
              ": " + counted(followed.writers.length, "change"),
            ),
            button("control", "← Earlier", "The previous step that changed it", () => explorer.moveToChange(-1)),
            button("control", "Later →", "The next step that changes it", () => explorer.moveToChange(1)),
            button("control", "×", "Stop following (Esc)", () => explorer.reset()),
          ]),
    );
  }
}
