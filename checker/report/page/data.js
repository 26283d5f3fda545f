// The format of a run in a page, and its reader. checker/driver/page writes it. A page carries its own reader, so the
// format has no version.

/**
 * TLA+ text, or a collection: ["set", text...], ["seq", value...] or ["map", key as text, value, ...].
 * @typedef {string | any[]} ValueData
 *
 * The number of a variable, then keys as TLA+ text. The last one may be an element of a set.
 * @typedef {string[]} Path
 *
 * As refine::StateEdit.
 * @typedef {[kind: string, path: Path, value: ValueData, at: number, count: number]} Edit
 *
 * `eventDelta` is added to the event of the step before. `open` has the variables in which the possible states differ,
 * and is null if the search did not list them. A cell of --eval that begins with "!" is an error.
 * @typedef {[kind: string, eventDelta: number, action: string, open: number[] | null, edits: Edit[],
 *     cells: string[]]} StepData
 *
 * `lineDelta` is added to `seq`. `causes` are distances back from this event.
 * @typedef {[node: string, incarnation: number, log: number, kind: string, seq: number, lineDelta: number | null,
 *     causes: number[], claim: string, operation?: string, outcome?: string, client?: string]} EventData
 *
 * @typedef {[source: number, first: number, last: number]} LineRange
 * @typedef {{place: string, event: number, action: string, isHidden: boolean}} Writer
 */

/**
 * @typedef {object} RunData
 * @property {string} verdict
 * @property {boolean} isReordered the steps are those of a search over orders
 * @property {string[]} variables
 * @property {ValueData[]} state before the steps
 * @property {StepData[]} steps the first one stands for `state`
 * @property {number} firstEvent the number of events[0]
 * @property {EventData[]} events none if the trace was a pipe
 * @property {boolean} hasLater more events follow in the trace
 * @property {string[]} logs
 * @property {{event: number, isRejected: boolean, action: string, falseLines: LineRange[], writers: Writer[]}} [stop]
 * @property {StepData} [brokenStep] the rejected step, if it only breaks a property
 * @property {boolean} [explainsOtherState] the explanation is not about the state after `steps`
 * @property {{text: string, error: string}[]} expressions those without an error have cells
 * @property {[string, LineRange][]} actions
 * @property {{name: string, lines: string[]}[]} sources
 */

/**
 * Yields the text of report::PackText in pieces, which a browser decodes faster than the whole.
 * @param {Element} holder
 */
async function* unpack(holder) {
  const PIECE_LENGTH = 1 << 16;
  const packed = holder.textContent || "";
  let at = 0;
  const source = new ReadableStream({
    pull(stream) {
      if (at >= packed.length) return stream.close();
      const binary = atob(packed.slice(at, (at += PIECE_LENGTH)));
      const bytes = new Uint8Array(binary.length);
      for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
      stream.enqueue(bytes);
    },
  });
  // The declarations of Debian's TypeScript lack this class.
  const {DecompressionStream} = /** @type {any} */ (window);
  const reader = source.pipeThrough(new DecompressionStream("deflate")).getReader();
  const decoder = new TextDecoder();
  for (let piece = await reader.read(); !piece.done; piece = await reader.read())
    yield decoder.decode(piece.value, {stream: true});
}

/** @param {Element} holder @returns {Promise<RunData>} */
export async function readRunData(holder) {
  let text = "";
  for await (const piece of unpack(holder)) text += piece;
  return JSON.parse(text);
}

/**
 * One for each event.
 * @param {Element} holder
 */
export async function readLines(holder) {
  const PIECES_PER_TASK = 16; // keys and frames get their turn between tasks
  const lines = [""];
  let count = 0;
  for await (const piece of unpack(holder)) {
    const [rest, ...others] = piece.split("\n");
    lines[lines.length - 1] += rest;
    for (const line of others) lines.push(line);
    if (++count % PIECES_PER_TASK === 0) await new Promise(resolve => setTimeout(resolve));
  }
  return lines;
}
