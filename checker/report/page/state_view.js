// The state at the selected row: what its step changed, and all variables as a tree.
import {button, counted, element, fill, titled} from "./dom.js";
import {keyText} from "./run.js";
import {keysOf, partOf, sizeOf, textOf} from "./state.js";

/** @typedef {import("./data.js").Path} Path */

const ENTRIES_SHOWN = 50;

export class StateView {
  /** @param {import("./explorer.js").Explorer} explorer */
  constructor(explorer) {
    this.explorer = explorer;
    this.root = element("div", "states");
    /**
     * By path: how many entries are unfolded.
     * @type {Map<string, number>}
     */
    this.unfolded = new Map();
  }

  update() {
    const {run, selected: row} = this.explorer;
    if (row.step < 0) {
      fill(this.root, element("p", "soft", "The steps on this page do not reach this event, so it has no state."));
      return;
    }
    const edits = run.editsOf(row);
    const open = run.steps[row.step][3];
    const isStop = row === run.stop;
    const isRejected = run.data.stop && run.data.stop.isRejected;
    const stopTitle = row.hasStep
      ? "State after the rejected step"
      : isRejected
        ? "State before the rejected step"
        : "Last state";
    fill(
      this.root,
      edits.length > 0 && element("h4", "", "Changed"),
      ...edits.slice(0, ENTRIES_SHOWN).map(edit => this.drawEdit(edit, row.step)),
      edits.length > ENTRIES_SHOWN &&
        element("p", "soft", "and " + counted(edits.length - ENTRIES_SHOWN, "more change")),
      element("h4", "", isStop ? stopTitle : edits.length > 0 || row.step === 0 ? "State" : "State, unchanged"),
      (!open || open.length > 0) &&
        element(
          "p",
          "open uncertain",
          open
            ? "This is one of several states that fit the events so far. They differ in the variables marked ?."
            : "This is the state that the search followed. Others may fit the events too.",
        ),
      isStop &&
        Boolean(run.data.explainsOtherState) &&
        element("p", "open", "The explanation below is about another state."),
      ...run.data.variables.map((name, slot) =>
        this.drawEntry([String(slot)], name, Boolean(open && open.includes(slot))),
      ),
    );
  }

  /** @private @param {Path} path @param {string} label */
  followButton(path, label, isElement = false) {
    const made = button("name", label, "Follow this through the steps that change it", () =>
      this.explorer.follow(path, isElement),
    );
    made.dataset.key = [label, ...path].join("\n");
    return made;
  }

  /** @private @param {import("./data.js").Edit} edit @param {number} step */
  drawEdit([kind, path, items, at, count], step) {
    const run = this.explorer.run;
    const text = (/** @type {number} */ when) => textOf(run.states.valueAt(when, path), 400);
    if (kind === "add" || kind === "remove") {
      return element(
        "div",
        "change",
        this.followButton(path.slice(0, -1), run.pathText(path.slice(0, -1))),
        kind === "add" ? " gains " : " loses ",
        element(kind === "add" ? "ins" : "del", "", this.followButton(path, textOf(path[path.length - 1], 400), true)),
      );
    }
    const name = this.followButton(path, run.pathText(path));
    if (kind !== "splice" || text(step).length + sizeOf(run.states.valueAt(step, path)) < 60)
      return element(
        "div",
        "change",
        name,
        " ",
        element("del", "", text(step - 1)),
        " → ",
        element("ins", "", text(step)),
      );
    /** @param {number} when @param {number} length */
    const slice = (when, length) => {
      const list = run.states.valueAt(when, path);
      return textOf(
        Array.from({length}, (_, i) => partOf(list, String(at + i))),
        400,
      );
    };
    return element(
      "div",
      "change",
      name,
      ` at ${at}`,
      count > 0 && " loses ",
      count > 0 && element("del", "", slice(step - 1, count)),
      items.length > 1 && " gains ",
      items.length > 1 && element("ins", "", slice(step, items.length - 1)),
    );
  }

  /**
   * @private
   * @param {Path} path
   * @param {string} label
   * @returns {HTMLElement}
   */
  drawEntry(path, label, isOpen = false, isElement = false) {
    const {run, selected: row} = this.explorer;
    const isChanged = row.hasStep && run.states.isChangedBy(row.step, path);
    const value = run.states.valueAt(row.step, path);
    const id = path.join("\n");
    const size = sizeOf(value);
    const count = Math.min(this.unfolded.get(id) || 0, size);
    const unfold = (/** @type {number} */ wanted) => () => {
      this.unfolded.set(id, wanted);
      this.explorer.update();
    };
    const fold =
      size === 0
        ? element("span", "fold")
        : button("fold", count > 0 ? "▾" : "▸", count > 0 ? "Fold" : "Unfold", unfold(count > 0 ? 0 : ENTRIES_SHOWN));
    fold.dataset.key = id;
    const isSet = value instanceof Set;
    return element(
      "div",
      "entry",
      element(
        "div",
        isChanged ? "line changed" : "line",
        fold,
        this.followButton(path, label, isElement),
        isOpen && titled("Other values fit the events so far too", element("i", "tag open", "?")),
        count === 0 &&
          !isElement &&
          element("span", size > 0 ? "value folded" : "value", textOf(value, size > 0 ? 300 : 20000)),
      ),
      ...(count > 0 ? keysOf(value).slice(0, count) : []).map(key =>
        this.drawEntry([...path, key], isSet ? key : keyText(key), false, isSet),
      ),
      count > 0 && count < size && button("link", `${size - count} more`, "Show more entries", unfold(count * 4)),
    );
  }
}
