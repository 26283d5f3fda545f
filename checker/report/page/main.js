// Starts the explorer of each box when it is opened, and follows the link in the address.
import {readLines, readRunData} from "./data.js";
import {element, fill} from "./dom.js";
import {Explorer} from "./explorer.js";
import {Run} from "./run.js";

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
  const [tables, lines] = root.querySelectorAll("script");
  root.setAttribute("aria-busy", "true");
  root.tabIndex = -1;
  try {
    const explorer = new Explorer(root, new Run(await readRunData(tables)), index + 1);
    root.addEventListener("keydown", event => {
      if (!event.ctrlKey && !event.metaKey && !event.altKey && explorer.handleKey(event)) event.preventDefault();
    });
    // The lines are most of the data, so the first frame does not wait for them.
    const addLines = async () => {
      explorer.showLines(await readLines(lines));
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
