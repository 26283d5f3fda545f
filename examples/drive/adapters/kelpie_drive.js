// The loop of an adapter for `kelpie drive`, with a chain of promises for each client of a round.
//
//   const { serve } = require("kelpie/drive");
//   serve({ inputs: { Put: ["v"] }, probes: ["Put"], clients: 3 }, apply);
"use strict";
const readline = require("readline");

/** @typedef {Record<string, any>} Json */
/**
 * Returns an answer, or nothing for {}. `name` is an action, "observe", or "init", whose `args` are the constants and
 * the chosen variables. "init" must also end the calls that still block, unless it drops their system.
 * @typedef {(name: string, args: Json, client: number) => Json | void | Promise<Json | void>} Apply
 */
/** @typedef {{history: Json[], openCalls: number, isOver: boolean, onDone: () => void}} Run */

/** @type {() => Run} */
const newRun = () => ({ history: [], openCalls: 0, isOver: false, onDone() {} });

/** @type {() => Promise<void>} */
const settlePromises = () => new Promise((resolve) => setImmediate(resolve));

/** @type {(run: Run, apply: Apply, calls: Json[], client: number) => Promise<void>} */
async function makeCalls(run, apply, calls, client) {
  run.openCalls += calls.length;
  try {
    for (const { operation, action, args } of calls) {
      run.history.push({ kind: "call", operation });
      const answer = (await apply(action, args, client)) || {};
      run.history.push({ ...answer, kind: "return", operation });
      if (--run.openCalls === 0) run.onDone();
    }
  } catch (error) {
    if (!run.isOver) throw error;
  }
}

/** @type {(run: Run, milliseconds: number) => Promise<void>} */
const awaitReturns = (run, milliseconds) =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, milliseconds);
    run.onDone = () => resolve(clearTimeout(timer));
  });

/**
 * Resolves at the end of the input.
 * @param {Json} hello
 * @param {Apply} apply
 * @param {(openCalls: number) => boolean} isIdle Whether nothing more happens without an input. It is asked when no
 *     promise is ready, so `() => true` is right for a system without timers and I/O.
 * @returns {Promise<void>}
 */
async function serve(hello, apply, isIdle = () => false) {
  console.log(JSON.stringify({ format: "kelpie.drive/1.1", ...hello }));
  let run = newRun();
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const request = JSON.parse(line);
    if (request.kind === "init") {
      run.isOver = true;
      run = newRun();
      request.args = { ...request.constants, ...request.state };
    }
    const isRound = request.kind === "round";
    for (const [client, calls] of isRound ? request.clients.entries() : []) makeCalls(run, apply, calls, client);
    const answer = isRound ? {} : { ...((await apply(request.action || request.kind, request.args || {}, 0)) || {}) };
    await settlePromises();
    if (isRound && run.openCalls > 0 && !isIdle(run.openCalls)) {
      await awaitReturns(run, request.wait_ms);
      await settlePromises();
    }
    if (isRound) answer.history = run.history.splice(0);
    if (run.history.length === 0 && isIdle(run.openCalls)) answer.idle = true;
    console.log(JSON.stringify(answer));
  }
  run.isOver = true;
}

module.exports = { serve };
