/** Reads and writes the files acceptedEpoch and currentEpoch: decimal text, replaced atomically and durably. */

import { type Runtime, readTextIfExists, replaceFile } from "../../../runtime/index.ts";
import { epochError } from "../errors.ts";
import { getZxidEpoch } from "../quorum/zxid.ts";
import type { Epochs } from "./database.ts";

export class EpochFiles implements Epochs {
  readonly #runtime: Runtime;
  readonly #directory: string;
  accepted = 0;
  current = 0;

  constructor(runtime: Runtime, directory: string) {
    this.#runtime = runtime;
    this.#directory = directory;
  }

  /** Loads both epochs. `lastZxid` is the last zxid of the loaded database. */
  async load(lastZxid: number): Promise<void> {
    const current = await this.#read("currentEpoch");
    this.current = Math.max(current ?? 0, getZxidEpoch(lastZxid));
    if (current !== null && current < this.current) {
      this.#runtime.log.warn(
        `The current epoch, ${current.toString(16)}, is older than the last zxid, ${lastZxid.toString(16)}`,
      );
    }
    const accepted = await this.#read("acceptedEpoch");
    if (accepted !== null && current !== null && accepted < current) throw epochError(accepted, current);
    this.accepted = Math.max(accepted ?? 0, this.current);
  }

  async setAccepted(epoch: number): Promise<void> {
    await this.#write("acceptedEpoch", epoch);
    this.accepted = epoch;
  }

  async setCurrent(epoch: number): Promise<void> {
    await this.#write("currentEpoch", epoch);
    this.current = epoch;
  }

  async #read(name: string): Promise<number | null> {
    const epoch = Number.parseInt((await readTextIfExists(this.#runtime.fs, `${this.#directory}/${name}`)) ?? "", 10);
    return Number.isSafeInteger(epoch) && epoch >= 0 ? epoch : null;
  }

  #write(name: string, epoch: number): Promise<void> {
    return replaceFile(this.#runtime.fs, `${this.#directory}/${name}`, Buffer.from(String(epoch), "utf8"));
  }
}
