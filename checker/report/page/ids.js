// Finds ids in text and abbreviates them. An element keeps the whole id as its text, so it can be copied and searched.
import {element, fill} from "./dom.js";

const KEPT_LENGTH = 8;
// Chromium searches about twice as fast with the repetition written out as with {15,}.
const LONG_WORDS = new RegExp(`[A-Za-z0-9]${"[\\w-]".repeat(15)}+`, "g");
const LONG_OR_QUOTED_WORDS = /[A-Za-z0-9][\w-]{15,}|"[\w-]{1,15}"/g;

/**
 * A UUID, a hash or a padded counter, but no long name, number or compact date.
 * @param {string} word
 */
function isLongId(word) {
  return /(?=[A-Za-z]{0,7}\d)[A-Za-z0-9]{8}/.test(word) && /[A-Za-z]/.test(word) && !/^\d{8}T/.test(word);
}

/**
 * Long ids, and strings such as "o17".
 * @param {string} text
 */
export function findIds(text) {
  return [...text.matchAll(LONG_OR_QUOTED_WORDS)].flatMap(({0: word, index = 0}) => {
    if (word.startsWith('"')) return /\d/.test(word) ? [{id: word.slice(1, -1), at: index + 1}] : [];
    const isCut = ["…", "..."].some(dots => text.startsWith(dots, index + word.length));
    return isLongId(word) && !isCut ? [{id: word, at: index}] : [];
  });
}

/** @param {string} text */
export function escaped(text) {
  return text.replace(/[^\w\s]/g, "\\$&");
}

/**
 * Matches the id, but not as a part of a longer one.
 * @param {string} id
 */
export function idPattern(id) {
  return new RegExp(`(^|[^\\w-])${escaped(id)}(?![\\w-])`);
}

/** The ids by their first or by their last characters. */
class IdEnds {
  /** @param {boolean} isTail */
  constructor(isTail) {
    this.isTail = isTail;
    /** @type {Map<string, string[]>} */
    this.groups = new Map();
    /**
     * Not yet in `groups`. Most runs never need the tails.
     * @type {string[]}
     */
    this.added = [];
  }

  /** @param {string} id @param {number} length */
  endOf(id, length) {
    return this.isTail ? id.slice(-length) : id.slice(0, length);
  }

  /** @param {string} id */
  groupOf(id) {
    for (const added of this.added.splice(0)) {
      const end = this.endOf(added, KEPT_LENGTH);
      const group = this.groups.get(end);
      if (group) group.push(added);
      else this.groups.set(end, [added]);
    }
    return this.groups.get(this.endOf(id, KEPT_LENGTH)) || [];
  }

  /**
   * The shortest end that no other id has.
   * @param {string} id
   */
  uniqueEndOf(id) {
    let end = this.endOf(id, KEPT_LENGTH);
    for (const other of this.groupOf(id)) {
      while (other !== id && end !== id && this.endOf(other, end.length) === end) end = this.endOf(id, end.length + 1);
    }
    return end;
  }
}

export class Ids {
  constructor() {
    this.heads = new IdEnds(false);
    this.tails = new IdEnds(true);
    /** @type {Set<string>} */
    this.known = new Set();
    /**
     * Those of the selected row.
     * @type {Set<string>}
     */
    this.highlighted = new Set();
  }

  /**
   * An abbreviation differs from those of all ids that are known when it is drawn.
   * @param {string} text
   */
  learn(text) {
    for (const word of text.match(LONG_WORDS) || []) {
      if (this.known.has(word) || !isLongId(word)) continue;
      this.known.add(word);
      this.heads.added.push(word);
      this.tails.added.push(word);
    }
  }

  /**
   * A search of many lines at once is faster than one of each.
   * @param {string[]} lines
   */
  learnLines(lines) {
    const LINES_PER_SEARCH = 500;
    for (let i = 0; i < lines.length; i += LINES_PER_SEARCH)
      this.learn(lines.slice(i, i + LINES_PER_SEARCH).join("\n"));
  }

  /** @param {string} text @returns {(HTMLElement | string)[]} */
  draw(text) {
    const parts = [];
    let end = 0;
    for (const {id, at} of findIds(text)) {
      parts.push(text.slice(end, at), this.drawId(id));
      end = at + id.length;
    }
    return [...parts, text.slice(end)];
  }

  /** @param {string} id */
  drawId(id) {
    const made = element("span", "");
    made.dataset.id = id;
    made.title = `${id}\nShow its history`;
    return this.abbreviate(made);
  }

  /**
   * Abbreviates the ids in text that the page came with, or abbreviates them anew.
   * @param {Element} root
   */
  redraw(root) {
    for (const part of [...root.childNodes]) {
      if (part instanceof Text) {
        const parts = this.draw(part.data);
        if (parts.length > 1) part.replaceWith(...parts);
      } else if (part instanceof HTMLElement && part.dataset.id) {
        this.abbreviate(part);
      } else if (part instanceof HTMLElement && !part.matches(".explorer, pre, h2, .trace")) {
        this.redraw(part);
      }
    }
  }

  /** @private @param {HTMLElement} target */
  abbreviate(target) {
    const SAVED_MIN = 4;
    const id = target.dataset.id || "";
    this.learn(id);
    target.className = this.highlighted.has(id) ? "id same" : "id";
    if (!this.known.has(id)) return fill(target, id);
    const alikeCount = this.heads.groupOf(id).length;
    const ends = alikeCount > 1 && this.tails.groupOf(id).length < alikeCount ? this.tails : this.heads;
    const end = ends.uniqueEndOf(id);
    if (end.length + SAVED_MIN > id.length) return fill(target, id);
    target.classList.add(ends.isTail ? "lacks-head" : "lacks-tail");
    return ends.isTail
      ? fill(target, element("span", "cut", id.slice(0, -end.length)), end)
      : fill(target, end, element("span", "cut", id.slice(end.length)));
  }
}
