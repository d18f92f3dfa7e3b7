/** Receives students' files on the server. A receipt is issued only after the files and the receipt are on disk. */

import { isDeepStrictEqual } from "node:util";
import { isStormLabError } from "../../platform/base/index.ts";
import { listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import {
  addLargeFiles,
  type FileTree,
  getLargeFolder,
  getLargePath,
  hashFiles,
  listLargeFiles,
  selectProgram,
  splitVersion,
} from "../homework/index.ts";
import { type ClassStore, getWorkFolder, getWorkPath } from "./class-store.ts";
import type { RefusalReason, ReplyTo, RequestOf } from "./messages.ts";
import { dataIntervalMs, largeFilesQuota, versionQuotas } from "./quotas.ts";
import { writeDurably } from "./record-file.ts";
import { filesMax, isLargeFile, selectCode, zipBytesMax } from "./source-paths.ts";
import { createByteLimit, isValidWork, packSources, unpackSources } from "./source-zips.ts";
import type { Student } from "./student.ts";

export class Uploads {
  readonly #runtime: Runtime;
  readonly #store: ClassStore;
  /** At most one unfinished upload for each student, by the student's id. */
  readonly #partial = new Map<string, { readonly digest: string; readonly zip: Buffer; readonly length: number }>();
  /** When each student's last large file arrived, by the student's id. */
  readonly #lastLargeMs = new Map<string, number>();

  constructor(runtime: Runtime, store: ClassStore) {
    this.#runtime = runtime;
    this.#store = store;
  }

  /** Receives a piece of a version's zip. */
  async receive(
    { id, versions, progress }: Student,
    request: RequestOf<"upload">,
  ): Promise<ReplyTo<"upload"> | RefusalReason> {
    const { lab, digest, size, checkpoint } = request;
    const { fs, clock } = this.#runtime;
    const store = this.#store;
    const similar = versions.filter((each) => each.lab === lab && isDeepStrictEqual(each.checkpoint, checkpoint));
    // A save that returns to an earlier version needs a new receipt, which makes it the latest.
    const known = (checkpoint === undefined ? similar.slice(-1) : similar).find((each) => each.digest === digest);
    if (known !== undefined) return { receipt: known, missing: [] };
    if (size > zipBytesMax.main || !progress.labs.has(lab)) return "files";
    const used = versions.reduce((sum, { bytes }) => sum + bytes, 0);
    const exceeds = (kind: keyof typeof versionQuotas) =>
      used + size > versionQuotas[kind].bytes || versions.length >= versionQuotas[kind].count;
    if (exceeds(checkpoint === undefined ? "saves" : "checkpoints")) return "quota";
    const received = this.#append(request);
    if (received === null) return "files";
    if (received.length < size) return { receipt: null, missing: [] };
    const main = unpackSources(received, "main");
    if (main === null) return "files";
    const folder = `${store.folder}/${getWorkFolder(id)}`;
    const missing: string[] = [];
    for (const each of listLargeFiles(main).slice(0, filesMax))
      if ((await fs.stat(getLargePath(folder, each))) === null) missing.push(each);
    const code = hashFiles(selectCode(main)).slice(0, 16);
    const last = similar.at(-1);
    if (request.isAutomatic && checkpoint === undefined && code === last?.code) {
      const isRecent = (atMs = Number.NEGATIVE_INFINITY) => clock.nowMs() - atMs < dataIntervalMs;
      if (exceeds("data") && isRecent(last.atMs)) return "data-later";
      if (missing.length > 0 && isRecent(this.#lastLargeMs.get(id))) return "data-later";
    }
    if (missing.length > 0) return { receipt: null, missing };
    const files = await this.#addLargeFiles(main, folder);
    if (!isValidWork(files, digest)) return "files";
    const validated = splitVersion(files, isLargeFile).main;
    if (listLargeFiles(validated).some((each) => !listLargeFiles(main).includes(each))) return "files";
    // Packing again drops anything in the zip that was not validated.
    const zip = await packSources(validated);
    await writeDurably(this.#runtime, `${store.folder}/${getWorkPath(id, digest)}`, zip);
    const receipt = { lab, digest, atMs: clock.nowMs(), files: files.size, bytes: zip.length };
    const program = hashFiles(selectProgram(files)).slice(0, 16);
    await store.add(id, [{ line: "receipt", receipt: { ...receipt, program, code, checkpoint } }]);
    return { receipt, missing };
  }

  /** Receives a piece of a large file's zip. */
  async receiveLarge({ id }: Student, request: RequestOf<"upload-large">): Promise<object | RefusalReason> {
    const { digest, size } = request;
    const folder = `${this.#store.folder}/${getWorkFolder(id)}`;
    if (size > zipBytesMax.large) return "files";
    const received = this.#append(request);
    if (received === null) return "files";
    const isFirstOrLast = request.from === 0 || received.length === size;
    if (isFirstOrLast && !(await this.#hasRoom(folder, size))) return "large-quota";
    if (received.length < size) return {};
    const files = unpackSources(received, "large");
    if (!isValidWork(files, digest)) return "files";
    await writeDurably(this.#runtime, getLargePath(folder, digest), await packSources(files));
    this.#lastLargeMs.set(id, this.#runtime.clock.nowMs());
    return {};
  }

  async #hasRoom(folder: string, size: number): Promise<boolean> {
    const { fs } = this.#runtime;
    const names = await listFolderIfExists(fs, getLargeFolder(folder));
    let used = 0;
    for (const name of names) used += (await fs.stat(`${getLargeFolder(folder)}/${name}`))?.size ?? 0;
    return names.length < largeFilesQuota.count && used + size <= largeFilesQuota.bytes;
  }

  /** Returns null if the large files exceed a lab's limit. */
  #addLargeFiles(main: FileTree, folder: string): Promise<FileTree | null> {
    return addLargeFiles(this.#runtime.fs, main, folder, createByteLimit()).catch((error: unknown) => {
      if (isStormLabError(error, "SL-LAB-FILES")) return null;
      throw error;
    });
  }

  /** Returns the bytes received so far, or null if an earlier piece is missing. */
  #append({ id, digest, size, from, piece }: RequestOf<"upload" | "upload-large">): Buffer | null {
    const partial = this.#partial.get(id);
    const isSame = partial?.digest === digest && partial.zip.length === size;
    for (const each of this.#partial.keys())
      if (each === id || this.#store.findStudent(each) === null) this.#partial.delete(each);
    if (from > (isSame ? partial.length : 0)) return null;
    const zip = isSame ? partial.zip : Buffer.alloc(size);
    const end = from + zip.write(piece, from, "base64");
    // The dashboard and a command may send the same zip at once, so a repeated piece must not discard later ones.
    const length = Math.max(end, isSame ? partial.length : 0);
    if (length < size) this.#partial.set(id, { digest, zip, length });
    return zip.subarray(0, length);
  }
}
