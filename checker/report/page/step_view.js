// The selected row in full: its action, its line, the rows that it depends on, and the lines of the specification.
import {button, element, fill} from "./dom.js";
import {ownerOf} from "./lanes.js";
import {actionName, faultOf} from "./rows.js";

/** @typedef {import("./rows.js").Row} Row */

/** @type {Record<string, string>} */
const KIND_NOTES = {
  hidden: "No event reports this step. The search assumes it.",
  lost: "The search assumes this step in the place of lost events.",
  effect: "The search lets the operation take effect here.",
  skipped: "The specification takes no step for this event.",
};

export class StepView {
  /** @param {import("./explorer.js").Explorer} explorer */
  constructor(explorer) {
    this.explorer = explorer;
    this.definitions = new Map(explorer.run.data.actions);
    this.root = element("div", "step");
    this.root.setAttribute("aria-live", "polite");
    this.source = element("div", "source");
  }

  update() {
    const {run, selected: row} = this.explorer;
    const event = row.event;
    const [tag, fault] = [run.tagOf(row), faultOf(row)];
    const link = element(
      "a",
      "",
      row.number === 0 ? "Start" : `${row.kind === "hidden" ? "Before event" : "Event"} ${row.number}`,
    );
    link.href = this.explorer.linkTo(row);
    const facts = !event
      ? []
      : [
          event.node ? `${event.node}/${event.incarnation}/${event.seq}` : ownerOf(event),
          event.line > 0 ? `${event.log}:${event.line}` : event.log,
        ];
    fill(
      this.root,
      element(
        "p",
        "where soft",
        tag && element("i", row === run.stop ? "tag " + run.stopColor : "tag", tag),
        link,
        ...facts.map(fact => fact && " · " + fact),
      ),
      row.action && element("p", "action", row.action),
      KIND_NOTES[row.kind] && element("p", "soft", KIND_NOTES[row.kind]),
      fault && element("p", "open", fault),
      event ? element("pre", "text", event.text) : null,
      ...this.drawReferences(row),
    );
    this.drawSource(row);
  }

  /** @private @param {Row} row */
  drawReferences(row) {
    const run = this.explorer.run;
    /** @param {string} label @param {number} number @param {Row | undefined} target */
    const reference = (label, number, target) =>
      element(
        "p",
        "reference",
        label + " ",
        target
          ? button("link", `event ${number} ${actionName(target)}`.trim(), target.action, () =>
              this.explorer.select(target),
            )
          : `event ${number}, whose step is not shown`,
      );
    const {partner = 0, kind = ""} = row.event || {};
    return [
      ...(row === run.stop ? run.blamed : []).map(({writer, row: target}) =>
        reference(`${writer.place} was written ${writer.isHidden ? "before" : "by"}`, writer.event, target),
      ),
      partner > 0 && reference(kind === "call" ? "Returns at" : "Called at", partner, run.rowOf(partner)),
      ...run.causesOf(row).map(cause => reference("Depends on", cause.number, cause)),
    ];
  }

  /** @private @param {Row} row */
  drawSource(row) {
    const CONTEXT_LINES = 30;
    const {data, stop} = this.explorer.run;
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
