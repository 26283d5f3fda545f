// The parts of Node.js that our JavaScript uses. Not every package of nodejs comes with type declarations.
declare const process: { argv: string[]; stdin: unknown };
declare const console: { log(line: string): void };
declare function setImmediate(callback: () => void): unknown;
declare function setTimeout(callback: () => void, milliseconds: number): unknown;
declare function clearTimeout(timer: unknown): void;
declare module "readline" {
  export function createInterface(options: { input: unknown }): AsyncIterable<string>;
}
