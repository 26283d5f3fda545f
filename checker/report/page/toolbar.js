// The controls above the timeline: buttons for the keys, the filters, and the bars of the followed value and id.
import {actionName} from "./actions.js";
import {button, counted, element, fill} from "./dom.js";
import {escaped, idPattern} from "./ids.js";
import {ownerOf} from "./lanes.js";
import {faultOf} from "./rows.js";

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
    const {runs, home, divergingRow} = explorer;
    const actions = new Set();
    for (const run of runs) for (const row of run.rows) actions.add(actionName(row));
    this.explorer = explorer;
    this.node = menu("All nodes", "node", [...new Set(runs.flatMap(run => run.lanes.owners))]);
    this.action = menu("All actions", "action", [...actions].filter(name => name).sort());
    this.kind = menu("All rows", "kind", ["Steps", "What led here", "Changes", "Faults"]);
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
    this.history = element("div", "following history");
    const stop = home.position === 0 ? "Start" : runs[0].stopColor === "bad" ? "Violation" : "Stop";
    const goal = divergingRow || home.match === "differs" ? "Difference" : stop;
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
      this.history,
      this.following,
    );
  }

  clear() {
    for (const filter of this.filters) filter.value = "";
  }

  /** The entries that have a row which passes the filters. While a value is followed, "Changes" means its changes. */
  passingEntries() {
    const {runs, table, selected, followed, id} = this.explorer;
    const [node, action, kind, text] = this.filters.map(filter => filter.value);
    if (!node && !action && !kind && !text && !id) return table;
    const patterns = [...(text ? [new RegExp(escaped(text), "i")] : []), ...(id ? [idPattern(id)] : [])];
    const listed = new Set(kind === "Changes" && followed ? followed.writers : []);
    selected.rows.forEach((row, side) => {
      if (row && kind === "What led here") for (const one of runs[side].historyOf(row)) listed.add(one);
    });
    /** @param {Row} row @param {import("./run.js").Run} run */
    const isOfKind = (row, run) => {
      if (kind === "Steps") return row.action !== "" || row === run.stop;
      if (kind === "Faults") return faultOf(row);
      return kind === "Changes" && !followed ? run.editsOf(row).length > 0 : !kind || listed.has(row);
    };
    /** @param {Row | undefined} row @param {number} side */
    const passes = (row, side) =>
      row &&
      isOfKind(row, runs[side]) &&
      (!node || ownerOf(row.event) === node) &&
      (!action || actionName(row) === action) &&
      patterns.every(pattern => runs[side].mentions(row, pattern));
    return table.filter(({rows}) => rows.some(passes));
  }

  update() {
    const explorer = this.explorer;
    const {table, shown, followed, id} = explorer;
    const part = shown.length < table.length ? shown.length.toLocaleString("en") + " of " : "";
    fill(this.count, part + counted(table.length, "row"));
    fill(
      this.history,
      id && element("span", "", "History of ", element("code", "", id)),
      id && button("control", "×", "Show all rows (Esc)", () => explorer.showHistory("")),
    );
    fill(
      this.following,
      ...(!followed
        ? []
        : [
            element(
              "span",
              "",
              "Following ",
              element("code", "", ...explorer.ids.draw(followed.title)),
              ": " + counted(followed.writers.length, "change"),
            ),
            button("control", "← Earlier", "The previous step that changed it", () => explorer.moveToChange(-1)),
            button("control", "Later →", "The next step that changes it", () => explorer.moveToChange(1)),
            button("control", "×", "Stop following (Esc)", () => explorer.reset()),
          ]),
    );
  }
}
