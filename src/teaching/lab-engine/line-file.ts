/** An append-only file of lines with several readers and writers. A line truncated by a crash is ignored. */
import { dirname } from "../../platform/base/paths.ts";
import type { Runtime } from "../../runtime/index.ts";

const lineEnd = 0x0a;

export class LineFile {
  readonly path: string;
  readonly #runtime: Runtime;
  #readBytes = 0;

  constructor(runtime: Runtime, path: string) {
    this.#runtime = runtime;
    this.path = path;
  }

  /** The size of the lines that were read so far. */
  get readBytes(): number {
    return this.#readBytes;
  }

  /** Returns the complete lines since the last call. */
  async read(): Promise<string[]> {
    const { fs } = this.#runtime;
    const size = (await fs.stat(this.path))?.size ?? 0;
    if (size <= this.#readBytes) return [];
    const bytes = await this.#readRange(this.#readBytes, size);
    const end = bytes.lastIndexOf(lineEnd) + 1;
    this.#readBytes += end;
    return new TextDecoder().decode(bytes.subarray(0, end)).split("\n").slice(0, -1);
  }

  /** Appends the lines, and resolves once they are on stable storage. The file's folder must exist. */
  async append(lines: readonly string[]): Promise<void> {
    const { fs } = this.#runtime;
    const stat = await fs.stat(this.path);
    const size = stat?.size ?? 0;
    const isTorn = size > 0 && (await this.#readRange(size - 1, size))[0] !== lineEnd;
    const handle = await fs.open(this.path, "append");
    try {
      const text = `${isTorn ? "\n" : ""}${lines.map((line) => `${line}\n`).join("")}`;
      await handle.write(new TextEncoder().encode(text), size);
      await handle.sync();
    } finally {
      await handle.close();
    }
    if (stat === null) await fs.syncDirectory(dirname(this.path));
  }

  /** Flushes everything read so far to stable storage, including lines from other writers. */
  async sync(): Promise<void> {
    const handle = await this.#runtime.fs.open(this.path, "read-write");
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
  }

  async #readRange(from: number, to: number): Promise<Uint8Array> {
    const bytes = new Uint8Array(to - from);
    const handle = await this.#runtime.fs.open(this.path, "read");
    try {
      let count = 0;
      while (count < bytes.length) {
        const more = await handle.read(bytes.subarray(count), from + count);
        if (more === 0) break;
        count += more;
      }
      return bytes.subarray(0, count);
    } finally {
      await handle.close();
    }
  }
}
