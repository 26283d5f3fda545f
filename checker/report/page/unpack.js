// Reads the text of report::PackText.

/**
 * Yields it in pieces, which a browser decodes faster than the whole.
 * @param {Element} holder
 */
export async function* unpack(holder) {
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

/** @param {Element} holder */
export async function readText(holder) {
  let text = "";
  for await (const piece of unpack(holder)) text += piece;
  return text;
}
