/**
 * Reads the output of a program on a host.
 * The shell that starts the program first prints its process group, by which it can be ended.
 * That line does not belong to the program's output, and neither does what the user's start files print before it.
 */
import { StringDecoder } from "node:string_decoder";
import { createLineSplitter } from "../../src/runtime/index.ts";

export const groupMark = "storm-lab runs it in ";
const preambleMax = 64 * 1024;
/** Only the end of a longer output is kept, since it says why the program has ended. */
const keptChars = 16 * 1024 * 1024;

export class ProgramOutput {
  readonly #began = Promise.withResolvers<string | null>();
  /** The program's process group. Null means that it ended before it began. */
  readonly group = this.#began.promise;
  /** Null means that the program's own output has begun. */
  #preamble: Buffer | null = Buffer.alloc(0);
  readonly #stdout: Collector;
  readonly #stderr = new Collector();

  /** `onLine` gets each line of standard output as it comes. */
  constructor(onLine?: (line: string) => void) {
    this.#stdout = new Collector(onLine);
  }

  readonly stdout = (bytes: Uint8Array): void => this.#stdout.write(this.#stripPreamble(bytes));

  readonly stderr = (bytes: Uint8Array): void => this.#stderr.write(bytes);

  /** Returns all of it. Call it when no more will come. */
  end(): { stdout: string; stderr: string } {
    this.#began.resolve(null);
    if (this.#preamble !== null) this.#stdout.write(this.#preamble);
    return { stdout: this.#stdout.end(), stderr: this.#stderr.end() };
  }

  #stripPreamble(bytes: Uint8Array): Uint8Array {
    if (this.#preamble === null) return bytes;
    const all = Buffer.concat([this.#preamble, bytes]);
    const start = all.indexOf(groupMark);
    const end = start < 0 ? -1 : all.indexOf("\n", start);
    if (end < 0 && all.length <= preambleMax) {
      this.#preamble = all;
      return Buffer.alloc(0);
    }
    this.#began.resolve(end < 0 ? null : all.toString("latin1", start + groupMark.length, end));
    this.#preamble = null;
    return all.subarray(end + 1);
  }
}

class Collector {
  readonly #decoder = new StringDecoder("utf8");
  readonly #lines: ReturnType<typeof createLineSplitter> | undefined;
  #text = "";

  constructor(onLine?: (line: string) => void) {
    this.#lines = onLine === undefined ? undefined : createLineSplitter(onLine, keptChars);
  }

  write(bytes: Uint8Array): void {
    this.#lines?.write(bytes);
    this.#text += this.#decoder.write(bytes);
    if (this.#text.length > 2 * keptChars) this.#text = this.#text.slice(-keptChars);
  }

  end(): string {
    this.#lines?.end();
    return (this.#text + this.#decoder.end()).slice(-keptChars);
  }
}
