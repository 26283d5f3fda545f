// An adapter for Tickets.tla. With --bug, Take lets other calls run between reading and writing.
"use strict";
const { serve } = require("./kelpie_drive.js");

let next = 0;
/** @type {((value: unknown) => void)[]} */
let waiting = [];

serve({ inputs: { Take: [], Await: [] }, clients: 3, blocking: ["Await"] }, async (name) => {
  if (name === "init") [next, waiting] = [0, []];
  if (name === "Await" && next < 2) await new Promise((resolve) => waiting.push(resolve));
  if (name !== "Take") return {};
  const ticket = next;
  if (process.argv.includes("--bug")) await Promise.resolve();
  next = ticket + 1; // eslint-disable-line require-atomic-updates
  if (next >= 2) waiting.splice(0).forEach((wake) => wake(null));
  return { args: { ticket } };
});
