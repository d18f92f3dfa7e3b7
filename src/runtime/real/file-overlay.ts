/**
 * A copy-on-write overlay of this machine's files, kept in a folder, so that several processes can share it.
 * `files/PATH` is the copy of PATH. An empty file `hidden/DIGEST` hides the original, so that deleting the copy deletes
 * the file from the overlay.
 */
import { createHash } from "node:crypto";
import fs from "node:fs";
import { dirname, join } from "../../platform/base/paths.ts";

/** All paths are absolute, and have slashes. */
export class FileOverlay {
  readonly folder: string;

  /** `folder` is created on the first write. */
  constructor(folder: string) {
    this.folder = folder;
  }

  /** Returns whether the overlay applies to `path`. It does not apply to its own files or to devices. */
  covers(path: string): boolean {
    return !`${path}/`.startsWith(`${this.folder}/`) && !/^\/(dev(?!\/shm)|proc|sys|\/\.)\//.test(path);
  }

  toCopy(path: string): string {
    return join(this.folder, "files", path.replace(/^(\w):/, "$1"));
  }

  /** Returns the path at which the file can be read. */
  find(path: string): string {
    const isCopied = fs.existsSync(fs.existsSync(path) ? this.#toMark(path) : this.toCopy(path));
    return isCopied ? this.toCopy(path) : path;
  }

  /**
   * Copies a file into the overlay and returns the writable path. `isDeep` copies a folder recursively, for moves and
   * removals.
   */
  copyUp(path: string, isDeep = false): string {
    const copy = this.toCopy(path);
    if (fs.existsSync(this.find(dirname(path)))) fs.mkdirSync(dirname(copy), { recursive: true });
    if (this.find(path) === copy || !fs.existsSync(path)) return copy;
    const stat = fs.statSync(path);
    if (stat.isDirectory()) {
      fs.mkdirSync(copy, { recursive: true });
      if (!isDeep) return copy;
      // Do not follow symbolic links, which may form a cycle.
      for (const name of fs.lstatSync(path).isDirectory() ? fs.readdirSync(path) : [])
        this.copyUp(join(path, name), true);
    } else if (stat.isFile() && !fs.existsSync(copy)) fs.copyFileSync(path, copy);
    this.hide(path);
    return copy;
  }

  /** Initializes this overlay with the changes of the overlay in `folder`. */
  inherit(folder: string): void {
    if (fs.existsSync(folder)) fs.cpSync(folder, this.folder, { recursive: true });
  }

  hide(path: string): void {
    fs.mkdirSync(join(this.folder, "hidden"), { recursive: true });
    fs.writeFileSync(this.#toMark(path), "");
  }

  /** Returns the entries of a folder and of its copy. `read` lists one of the two. */
  list<Entry extends string | fs.Dirent>(path: string, read: (folder: string) => Entry[]): Entry[] {
    const copy = this.toCopy(path);
    if (this.find(path) === copy) return read(copy);
    const toName = (entry: Entry) => (entry instanceof fs.Dirent ? entry.name : String(entry));
    const kept = read(path).filter((entry) => !fs.existsSync(this.#toMark(join(path, toName(entry)))));
    const names = new Set(kept.map(toName));
    return [...kept, ...(fs.existsSync(copy) ? read(copy) : []).filter((entry) => !names.has(toName(entry)))];
  }

  #toMark(path: string): string {
    return join(this.folder, "hidden", createHash("sha256").update(path).digest("hex"));
  }
}
