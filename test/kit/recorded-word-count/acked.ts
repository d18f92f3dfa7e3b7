/** Finds out which sentences have been acked, from the record files that the spouts of topology.ts write. */

import { open } from "node:fs/promises";
import { join } from "node:path";
import { timeouts } from "../timeouts.ts";
import { eventually } from "../waiting.ts";

export class Acked {
  readonly sentences = new Set<number>();
  readonly #files: { readonly path: string; readBytes: number }[];

  constructor(folder: string) {
    this.#files = [0, 1].map((task) => ({ path: join(folder, `acks-${task}`), readBytes: 0 }));
  }

  async poll(): Promise<void> {
    for (const file of this.#files) {
      const handle = await open(file.path).catch(() => null);
      if (handle === null) continue;
      try {
        const { size } = await handle.stat();
        const fresh = Buffer.alloc(size - file.readBytes);
        await handle.read(fresh, 0, fresh.length, file.readBytes);
        const lines = fresh.subarray(0, fresh.lastIndexOf("\n") + 1);
        file.readBytes += lines.length;
        for (const line of lines.toString().split("\n").slice(0, -1)) this.sentences.add(Number(line.split(" ")[0]));
      } finally {
        await handle.close();
      }
    }
  }

  async reach(count: number, what: string): Promise<void> {
    const isReached = async () => {
      await this.poll();
      return this.sentences.size >= count ? true : undefined;
    };
    await eventually(isReached, timeouts.cluster, what);
  }
}
