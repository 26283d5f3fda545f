// Takes the text of an action apart: Charge(order = "o1", amount = 5).

/** @typedef {import("./rows.js").Row} Row */

/** @param {Row} row */
export function actionName(row) {
  const end = row.action.indexOf("(");
  return end < 0 ? row.action : row.action.slice(0, end);
}

/**
 * `label` is "order = ". Labels and values, joined by commas, are the text between the parentheses.
 * @param {string} action
 */
export function argumentsOf(action) {
  const begin = action.indexOf("(");
  if (begin < 0 || !action.endsWith(")")) return [];
  const list = action.slice(begin + 1, -1);
  const ends = [-2];
  let depth = 0;
  for (const {0: token, index = 0} of list.matchAll(/"(?:\\.|[^"\\])*"|<<|>>|[[\](){}]|, /g)) {
    if (["<<", "[", "(", "{"].includes(token)) depth++;
    else if ([">>", "]", ")", "}"].includes(token)) depth--;
    else if (token === ", " && depth === 0) ends.push(index);
  }
  return ends.map((end, i) => {
    const text = list.slice(end + 2, ends[i + 1]);
    const [label] = /^[\w ]+ = /.exec(text) || [""];
    return {label, value: text.slice(label.length)};
  });
}
