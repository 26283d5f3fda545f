// Makes elements. Text enters a page only through these functions, as text nodes, so it never becomes markup.

/** @typedef {Node | string | null | undefined | false} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {string} classes @param {Child[]} children
 */
export function element(tag, classes, ...children) {
  const made = document.createElement(tag);
  if (classes) made.className = classes;
  return fill(made, ...children);
}

/**
 * Replaces the children.
 * @template {Element} Parent
 * @param {Parent} parent
 * @param {Child[]} children
 */
export function fill(parent, ...children) {
  parent.replaceChildren(...children.flatMap(child => (child ? [child] : [])));
  return parent;
}

/** @template {HTMLElement} Target @param {string} title @param {Target} target */
export function titled(title, target) {
  target.title = title;
  return target;
}

/**
 * @param {string} classes
 * @param {string} text
 * @param {string} title
 * @param {(event: MouseEvent) => void} onClick
 */
export function button(classes, text, title, onClick) {
  const made = titled(title, element("button", classes, text));
  made.addEventListener("click", onClick);
  return made;
}

/** @param {string} tag @param {Record<string, string | number>} attributes */
export function shape(tag, attributes) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  return made;
}

/** @param {number} count @param {string} noun */
export function counted(count, noun) {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}
