/** Receives students' files on the server. A receipt is issued only after the files and the receipt are on disk. */
import type { Runtime } from "../../runtime/index.ts";
import { linesMax } from "./accounts.ts";
import { type ClassStore, getWorkPath } from "./class-store.ts";
import type { RefusalReason, ReplyTo, RequestOf } from "./messages.ts";
import { writeDurably } from "./record-file.ts";
import { packSources, unpackSources, zipBytesMax } from "./source-files.ts";
import type { Student } from "./student.ts";

/** Maximum size of all versions of one student's files. A version of a typical lab has a few kilobytes. */
const studentBytesMax = 128 * 2 ** 20;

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
    { id, receipts, progress }: Student,
    request: RequestOf<"upload">,
  ): Promise<ReplyTo<"upload"> | RefusalReason> {
    const { lab, digest, size } = request;
    const store = this.#store;
    const latest = receipts.findLast((each) => each.lab === lab);
    if (latest?.digest === digest) return { receipt: latest };
    if (size > zipBytesMax || !progress.labs.has(lab)) return "files";
    const used = receipts.reduce((sum, { bytes }) => sum + bytes, 0);
    if (used + size > studentBytesMax || store.countLines(id) >= 2 * linesMax) return "quota";
    const received = this.#append(request);
    if (received === null) return "files";
    if (received.length < size) return { receipt: null };
    const files = unpackSources(received, digest);
    if (files === null) return "files";
    // Packing again drops anything in the zip that was not validated.
    const zip = await packSources(files);
    await writeDurably(this.#runtime, `${store.folder}/${getWorkPath(id, digest)}`, zip);
    const receipt = { lab, digest, atMs: this.#runtime.clock.nowMs(), files: files.size, bytes: zip.length };
    await store.add(id, [{ line: "receipt", receipt }]);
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
