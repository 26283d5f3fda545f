// The state at the selected row: what its step changed, the entries that it names, and all variables as a tree.
import {button, counted, element, fill, titled} from "./dom.js";
import {findMentions, wordsOf} from "./mentions.js";
import {keyText} from "./run.js";
import {contains, keysOf, sizeOf, textOf} from "./state.js";

/** @typedef {import("./data.js").Path} Path */
/** @typedef {import("./rows.js").Row} Row */

const ENTRIES_SHOWN = 50;

export class StateView {
  /** @param {import("./explorer.js").Explorer} explorer @param {number} side */
  constructor(explorer, side) {
    this.explorer = explorer;
    this.side = side;
    this.run = explorer.runs[side];
    /**
     * The parts that the selected row is about. They come first among their siblings.
     * @type {Path[]}
     */
    this.touched = [];
    this.root = element("div", "states");
    /**
     * By path: how many entries are unfolded.
     * @type {Map<string, number>}
     */
    this.unfolded = new Map();
  }

  update() {
    const {run} = this;
    const row = this.explorer.selected.rows[this.side];
    if (!row || row.step < 0) {
      const note = "The steps on this page do not reach this event, so it has no state.";
      fill(this.root, row && element("p", "soft", note));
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
    const named = this.drawNamed(row);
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
      named.length > 0 && element("div", "named", ...named),
      ...run.data.variables.map((name, slot) =>
        this.drawEntry(row, [String(slot)], name, Boolean(open && open.includes(slot))),
      ),
    );
  }

  /**
   * The elements in question, and what the state has about the arguments of the step. Sets `touched`.
   * @private
   * @param {Row} row
   */
  drawNamed(row) {
    const NAMED_MAX = 12;
    const {run} = this;
    const {ids} = this.explorer;
    const blamed = row === run.stop && run.data.stop ? run.data.stop.elements.map(({path}) => path) : [];
    const changed = run.editsOf(row).slice(0, ENTRIES_SHOWN).map(edit => edit[1]);
    const paths = [...blamed];
    const isNew = (/** @type {Path} */ path) => ![...paths, ...changed].some(other => contains(path, other));
    const lacks = wordsOf(row.action).map(word => {
      const lacking = run.data.variables.filter((_, i) => {
        const slot = String(i);
        const {found, isLacking} = findMentions(run.states.valueAt(row.step, [slot]), slot, word);
        paths.push(...found.filter(isNew));
        return isLacking && isNew([slot, word.text]);
      });
      const text = `${lacking.join(", ")} ${lacking.length > 1 ? "lack" : "lacks"} ${word.text}`;
      return lacking.length > 0 && element("div", "soft", ...ids.draw(text));
    });
    this.touched = [...paths, ...changed];
    const lines = paths.slice(0, NAMED_MAX).map(path => {
      const [value, outer] = [run.states.valueAt(row.step, path), path.slice(0, -1)];
      const parts =
        value === undefined || run.states.valueAt(row.step, outer) instanceof Set
          ? [
              this.followButton(outer, run.pathText(outer)),
              ...ids.draw(` ${value === undefined ? "lacks" : "has"} ${textOf(path[outer.length], 400)}`),
            ]
          : [this.followButton(path, run.pathText(path)), ...ids.draw(" = " + textOf(value, 200))];
      return element("div", blamed.includes(path) ? "in-question" : "", ...parts);
    });
    return [...lines, ...lacks].filter(line => line);
  }

  /** @private @param {Path} path @param {string} label */
  followButton(path, label, isElement = false) {
    const made = button("name", "", "Follow this through the steps that change it", ({target}) => {
      if (!(target instanceof Element && target.closest(".id"))) this.explorer.follow(this.side, path, isElement);
    });
    made.append(...this.explorer.ids.draw(label));
    made.dataset.key = [label, ...path].join("\n");
    return made;
  }

  /** @private @param {import("./data.js").Edit} edit @param {number} step */
  drawEdit(edit, step) {
    const {run} = this;
    const {ids} = this.explorer;
    const [kind, path, , at] = edit;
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
        element("del", "", ...ids.draw(text(step - 1))),
        " → ",
        element("ins", "", ...ids.draw(text(step))),
      );
    const [removed, added] = run.splicedItems(step, edit);
    return element(
      "div",
      "change",
      name,
      ` at ${at}`,
      removed.length > 0 && " loses ",
      removed.length > 0 && element("del", "", ...ids.draw(textOf(removed, 400))),
      added.length > 0 && " gains ",
      added.length > 0 && element("ins", "", ...ids.draw(textOf(added, 400))),
    );
  }

  /**
   * @private
   * @param {Row} row
   * @param {Path} path
   * @param {string} label
   * @returns {HTMLElement}
   */
  drawEntry(row, path, label, isOpen = false, isElement = false) {
    const SMALL_SIZE = 4;
    const {run} = this;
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
    const keys = count > 0 ? keysOf(value) : [];
    const inside = size > SMALL_SIZE ? this.touched.filter(other => contains(path, other)) : [];
    const first = inside.map(other => other[path.length]).filter(key => keys.includes(key));
    const text = count === 0 && !isElement && textOf(value, size > 0 ? 300 : 20000);
    return element(
      "div",
      "entry",
      element(
        "div",
        isChanged ? "line changed" : "line",
        fold,
        this.followButton(path, label, isElement),
        isOpen && titled("Other values fit the events so far too", element("i", "tag open", "?")),
        text && element("span", size > 0 ? "value folded" : "value", ...this.explorer.ids.draw(text)),
        size > SMALL_SIZE && titled(isSet ? "Elements" : "Entries", element("span", "size soft", `(${size})`)),
      ),
      ...[...new Set([...first, ...keys.slice(0, count)])]
        .slice(0, count)
        .map(key => this.drawEntry(row, [...path, key], isSet ? key : keyText(key), false, isSet)),
      count > 0 && count < size && button("link", `${size - count} more`, "Show more entries", unfold(count * 4)),
    );
  }
}
