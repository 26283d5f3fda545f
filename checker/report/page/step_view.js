// The selected row in full: its action, its line, the rows that it depends on, and the lines of the specification.
import {actionName} from "./actions.js";
import {button, element, fill} from "./dom.js";
import {ownerOf} from "./lanes.js";
import {drawArguments} from "./row_view.js";
import {faultOf} from "./rows.js";
import {durationText} from "./times.js";

/** @typedef {import("./rows.js").Row} Row */

/** @type {Record<string, string>} */
const KIND_NOTES = {
  hidden: "No event reports this step. The search assumes it.",
  lost: "The search assumes this step in the place of lost events.",
  skipped: "The specification takes no step for this event.",
};

/**
 * What follows the number of an event, as checker/refine/event_number.h writes it.
 * @param {number} number @param {Row["event"]} event
 */
function placeAfter(number, event) {
  if (!event || event.number !== number) return "";
  if (event.line > 0) return ` (${event.log}:${event.line})`;
  return event.node ? ` (${event.node}/${event.incarnation}/${event.seq})` : "";
}

export class StepView {
  /** @param {import("./explorer.js").Explorer} explorer @param {number} side */
  constructor(explorer, side) {
    this.explorer = explorer;
    this.side = side;
    this.run = explorer.runs[side];
    this.definitions = new Map(this.run.data.actions);
    this.root = element("div", "step");
    this.root.setAttribute("aria-live", "polite");
    this.source = element("div", "source");
    /** @type {import("./rows.js").Row | undefined} */
    this.drawnRow = undefined;
  }

  update() {
    const {run, explorer, side} = this;
    const row = explorer.selected.rows[side];
    const isSameRow = row === this.drawnRow;
    this.drawnRow = row;
    if (!row) {
      const number = (explorer.selected.events || [])[side];
      const note = number ? `Event ${number} is not on this page.` : "This run has no step here.";
      fill(this.root, element("p", "soft", note));
      fill(this.source);
      return;
    }
    const {event, operation} = row;
    const [tag, fault] = [run.tagOf(row), faultOf(row)];
    const link = element(
      "a",
      "",
      row.number === 0 ? "Start" : `${row.kind === "hidden" ? "Before event" : "Event"} ${row.number}`,
    );
    link.href = explorer.linkTo(explorer.selected);
    const duration = operation && operation.end ? operation.end.time - operation.call.time : NaN;
    const facts = !event
      ? []
      : [
          // The lanes of a log are no nodes of it.
          event.line > 0 ? ownerOf(event).replace(/#\d+$/, "") : event.log,
          run.clock.textWithUnit(run.timeOf(row)),
          duration >= 0 && "takes " + durationText(duration),
        ];
    const lines = [...new Set(run.eventsOf(row).map(({text}) => text))];
    const isIdle = operation && row.kind === "place";
    fill(
      this.root,
      element(
        "p",
        "where soft",
        tag && element("i", row === run.stop ? "tag " + run.stopColor : "tag", tag),
        link,
        placeAfter(row.number, event),
        ...facts.map(fact => fact && " · " + fact),
      ),
      (row.action || operation) && element("p", "action", actionName(row), ...drawArguments(explorer, side, row, true)),
      KIND_NOTES[row.kind] && element("p", "soft", KIND_NOTES[row.kind]),
      isIdle && element("p", "soft", "The operation has no effect in the steps on this page. This row is its call."),
      fault && element("p", "open", fault),
      row === run.stop && this.drawReason(row),
      lines.length > 0 && element("pre", "text", ...explorer.ids.draw(lines.join("\n"))),
      ...run.causesOf(row).map(cause => this.drawReference(row, "Depends on", cause.number, cause)),
    );
    if (!isSameRow) this.drawSource(row);
  }

  /**
   * What the check blames, with links to the rows.
   * @private
   * @param {Row} row
   */
  drawReason(row) {
    const {run, explorer} = this;
    if (!run.data.stop) return null;
    const {elements, entity} = run.data.stop;
    const earlier = (entity ? entity.events : []).flatMap((number, i) => [
      i > 0 && ", ",
      this.drawLink(number, run.rowOf(number)),
    ]);
    const parts = [
      ...elements.map(({path, isItem, isPresent, isInitial}) => {
        const past = !isInitial ? "" : isPresent ? " since the start" : ", which no step added";
        const [outer, key] = [run.pathText(path.slice(0, -1)), path[path.length - 1]];
        const text = `${outer} ${isPresent ? "has" : "lacks"} ${key}${past}`;
        return !isItem && element("p", "reference", ...explorer.ids.draw(text));
      }),
      ...run.blamed.map(({writer: {place, deed, event, isHidden}, row: target}) => {
        const what = {added: `Added to ${place}`, removed: `Removed from ${place}`}[deed] || `${place} was written`;
        return this.drawReference(row, `${what} ${isHidden ? "before" : "by"}`, event, target);
      }),
      entity &&
        earlier.length > 0 &&
        element("p", "reference", ...explorer.ids.draw(`Earlier with ${entity.text}: `), ...earlier),
    ];
    return parts.some(part => part) && element("div", "why", ...parts);
  }

  /** @private @param {Row} row @param {string} label @param {number} number @param {Row | undefined} target */
  drawReference(row, label, number, target) {
    const age = target ? this.run.timeOf(row) - this.run.timeOf(target) : NaN;
    const when = age > 0 && `, ${durationText(age)} earlier`;
    return element("p", "reference", ...this.explorer.ids.draw(label + " "), this.drawLink(number, target), when);
  }

  /** @private @param {number} number @param {Row | undefined} target */
  drawLink(number, target) {
    if (!target) return `event ${number}, whose step is not shown`;
    const text = `event ${number}${placeAfter(number, target.event)} ${actionName(target)}`.trim();
    return button("link", text, target.action, () => this.explorer.selectRow(target));
  }

  /** @private @param {Row} row */
  drawSource(row) {
    const CONTEXT_LINES = 30;
    const {data, stop} = this.run;
    const falseLines = row === stop && data.stop ? data.stop.falseLines : [];
    const definition = this.definitions.get(actionName(row));
    const range = falseLines[0] || definition;
    if (!range) {
      fill(this.source);
      return;
    }
    const [file, first, last] = range;
    const {name, lines} = data.sources[file];
    const begin = Math.max(1, first - CONTEXT_LINES);
    const shown = lines.slice(begin - 1, last + CONTEXT_LINES).map((text, i) => {
      const covers = (/** @type {number[]} */ one) => one[0] === file && one[1] <= begin + i && begin + i <= one[2];
      const line = element(
        "div",
        falseLines.some(covers) ? "is-false" : definition && covers(definition) ? "is-taken" : "",
        text,
      );
      line.dataset.line = String(begin + i);
      return line;
    });
    const listing = element("div", "listing", ...shown);
    fill(this.source, element("h4", "", `${name}:${first}`), listing);
    listing.scrollTop = shown[Math.max(0, first - begin - (falseLines.length > 0 ? 3 : 0))].offsetTop;
  }
}
