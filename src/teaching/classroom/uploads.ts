/** Receives students' files on the server. A receipt is issued only after the files and the receipt are on disk. */

import { isDeepStrictEqual } from "node:util";
import type { Runtime } from "../../runtime/index.ts";
import { hashFiles, selectProgram } from "../homework/index.ts";
import { type ClassStore, getWorkPath } from "./class-store.ts";
import type { RefusalReason, ReplyTo, RequestOf } from "./messages.ts";
import { versionQuotas } from "./quotas.ts";
import { writeDurably } from "./record-file.ts";
import { packSources, selectCode, unpackSources, zipBytesMax } from "./source-files.ts";
import type { Student } from "./student.ts";

export class Uploads {
  readonly #runtime: Runtime;
  readonly #store: ClassStore;
  /** At most one unfinished upload for each student, by the student's id. */
  readonly #partial = new Map<string, { readonly digest: string; readonly zip: Buffer }>();

  constructor(runtime: Runtime, store: ClassStore) {
    this.#runtime = runtime;
    this.#store = store;
  }

  async receive(
    { id, versions, progress }: Student,
    request: RequestOf<"upload">,
  ): Promise<ReplyTo<"upload"> | RefusalReason> {
    const { lab, digest, size, checkpoint } = request;
    const store = this.#store;
    const similar = versions.filter((each) => each.lab === lab && isDeepStrictEqual(each.checkpoint, checkpoint));
    // A save that returns to an earlier version needs a new receipt, which makes it the latest.
    const known = (checkpoint === undefined ? similar.slice(-1) : similar).find((each) => each.digest === digest);
    if (known !== undefined) return { receipt: known };
    if (size > zipBytesMax || !progress.labs.has(lab)) return "files";
    const used = versions.reduce((sum, { bytes }) => sum + bytes, 0);
    const exceeds = (kind: keyof typeof versionQuotas) =>
      used + size > versionQuotas[kind].bytes || versions.length >= versionQuotas[kind].count;
    if (exceeds(checkpoint === undefined ? "saves" : "checkpoints")) return "quota";
    const received = this.#append(request);
    if (received === null) return "files";
    if (received.length < size) return { receipt: null };
    const files = unpackSources(received, digest);
    if (files === null) return "files";
    const code = hashFiles(selectCode(files)).slice(0, 16);
    if (checkpoint === undefined && code === similar.at(-1)?.code && exceeds("data")) return "data-quota";
    // Packing again drops anything in the zip that was not validated.
    const zip = await packSources(files);
    await writeDurably(this.#runtime, `${store.folder}/${getWorkPath(id, digest)}`, zip);
    const receipt = { lab, digest, atMs: this.#runtime.clock.nowMs(), files: files.size, bytes: zip.length };
    const program = hashFiles(selectProgram(files)).slice(0, 16);
    await store.add(id, [{ line: "receipt", receipt: { ...receipt, program, code, checkpoint } }]);
    return { receipt };
  }

  /** Returns the bytes received so far, or null if an earlier piece is missing. */
  #append({ id, digest, size, from, piece }: RequestOf<"upload">): Buffer | null {
    const partial = this.#partial.get(id);
    const before = partial?.digest === digest ? partial.zip : Buffer.alloc(0);
    for (const each of this.#partial.keys())
      if (each === id || this.#store.findStudent(each) === null) this.#partial.delete(each);
    if (from > before.length) return null;
    const zip = Buffer.concat([before.subarray(0, from), Buffer.from(piece, "base64")]);
    if (zip.length < size) this.#partial.set(id, { digest, zip });
    return zip;
  }
}
