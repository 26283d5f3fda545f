// Starts the explorer of each box when it is opened, and follows the link in the address.
import {readLines} from "./data.js";
import {element, fill} from "./dom.js";
import {Explorer} from "./explorer.js";
import {Run} from "./run.js";
import {readText} from "./unpack.js";

const roots = [...document.querySelectorAll("section")].filter(section => section.matches(".explorer"));
/** @type {Promise<Explorer>[]} */
const explorers = [];

/** @param {HTMLElement} root */
function boxOf(root) {
  return /** @type {HTMLDetailsElement} */ (root.closest("details"));
}

/** @param {number} index */
async function load(index) {
  const root = roots[index];
  const holders = [...root.querySelectorAll("script")]; // the tables and lines of each run, and then a pairing
  root.setAttribute("aria-busy", "true");
  root.tabIndex = -1;
  try {
    const texts = await Promise.all(holders.filter((_, i) => i % 2 === 0).map(readText));
    const runs = texts.slice(0, 2).map(text => new Run(JSON.parse(text)));
    const explorer = new Explorer(root, runs, texts[2] ? JSON.parse(texts[2]) : undefined, index + 1);
    root.addEventListener("keydown", event => {
      if (!event.ctrlKey && !event.metaKey && !event.altKey && explorer.handleKey(event)) event.preventDefault();
    });
    // The lines are most of the data, so the first frame does not wait for them, nor for the search for ids.
    const addLines = async () => {
      for (const [side, run] of runs.entries()) {
        const lines = await readLines(holders[2 * side + 1]);
        run.events.forEach((event, i) => (event.text = lines[i]));
        explorer.ids.learn(JSON.stringify(run.data.state));
        explorer.ids.learnLines(run.events.length > 0 ? lines : run.rows.map(row => row.action));
      }
      explorer.complete();
      root.setAttribute("aria-busy", "false");
    };
    requestAnimationFrame(() => setTimeout(addLines));
    return explorer;
  } catch (error) {
    fill(root, element("p", "open", `This browser cannot show the steps of the run: ${error}`));
    throw error;
  }
}

/** @param {number} index */
function explorerAt(index) {
  explorers[index] = explorers[index] || load(index);
  return explorers[index];
}

async function followLink() {
  const link = new URLSearchParams(location.hash.slice(1));
  const isLink = link.has("event") || link.has("run");
  const index = isLink ? Number(link.get("run") || 1) - 1 : roots.findIndex(root => boxOf(root).open);
  if (!roots[index]) return;
  boxOf(roots[index]).open = true;
  const explorer = await explorerAt(index);
  await Promise.allSettled(explorers); // those above it change their height
  if (link.has("event")) explorer.selectEvent(Number(link.get("event")), Number(link.get("offset")));
  if (isLink) explorer.root.scrollIntoView({block: "nearest"});
  explorer.timeline.root.focus({preventScroll: true});
}

roots.forEach((root, index) => {
  const loadIfOpen = () => boxOf(root).open && explorerAt(index);
  boxOf(root).addEventListener("toggle", loadIfOpen);
  loadIfOpen();
});
addEventListener("hashchange", followLink);
followLink();
