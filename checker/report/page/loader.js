// Starts the other modules. A page carries them packed like its runs, because they would be most of a small page.
import {readText} from "./unpack.js";

async function start() {
  const script = document.createElement("script");
  script.type = "module";
  script.textContent = await readText(/** @type {Element} */ (document.querySelector("body > script")));
  document.body.append(script);
}

start().catch(error => {
  for (const root of document.querySelectorAll(".explorer"))
    root.textContent = `This browser cannot show the steps of the run: ${error}`;
});
