/**
 * Collects the output of a program on a host. The launching shell first prints its process group id, so that the
 * program can be killed. That line, and any earlier output of shell startup files, is stripped.
 */
import { StringDecoder } from "node:string_decoder";
import { createLineSplitter } from "../../src/runtime/index.ts";
import type { RunOptions } from "../site/host.ts";

type OutputOptions = Pick<RunOptions, "onLine" | "discardsOutput">;

export const groupMark = "storm-lab runs it in ";
const preambleMax = 64 * 1024;
/** The maximum output length. The tail is kept, because it explains why the program exited. */
const keptChars = 16 * 1024 * 1024;

export class ProgramOutput {
  readonly #began = Promise.withResolvers<string | null>();
  /** The program's process group id, or null if the shell exited before starting it. */
  readonly group = this.#began.promise;
  /** The output before the process group line. Null once the program's own output has begun. */
  #preamble: Buffer | null = Buffer.alloc(0);
  readonly #stdout: Collector;
  readonly #stderr = new Collector({});

  constructor(options: OutputOptions) {
    this.#stdout = new Collector(options);
  }

  readonly stdout = (bytes: Uint8Array): void => this.#stdout.write(this.#stripPreamble(bytes));

  readonly stderr = (bytes: Uint8Array): void => this.#stderr.write(bytes);

  /** Returns the collected output. Call it after the streams have closed. */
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
  readonly #discardsOutput: boolean;
  #text = "";

  constructor({ onLine, discardsOutput = false }: OutputOptions) {
    this.#discardsOutput = discardsOutput;
    this.#lines = onLine === undefined ? undefined : createLineSplitter(onLine, keptChars);
  }

  write(bytes: Uint8Array): void {
    this.#lines?.write(bytes);
    if (!this.#discardsOutput) this.#text += this.#decoder.write(bytes);
    if (this.#text.length > 2 * keptChars) this.#text = this.#text.slice(-keptChars);
  }

  end(): string {
    this.#lines?.end();
    return (this.#text + this.#decoder.end()).slice(-keptChars);
  }
}
