/**
 * A host's disk stores simulated folders and files, and tracks which of them survive a power failure. In POSIX, a name
 * is durable only when its folder was synced, even if the file's bytes were synced.
 */

import type { SeededRandom } from "../random.ts";
import { FsError } from "../runtime.ts";
import { DiskFile } from "./disk-file.ts";
import type { DiskProfile } from "./profile.ts";

export class DiskDirectory {
  readonly entries = new Map<string, DiskNode>();
  /** Entries on stable storage. */
  readonly durable = new Map<string, DiskNode>();
  readonly inode: string;
  modifiedMs: number;

  constructor(inode: string, modifiedMs: number) {
    this.inode = inode;
    this.modifiedMs = modifiedMs;
  }
}

export type DiskNode = DiskFile | DiskDirectory;

/** An unsynced folder entry that was set, or removed if `node` is null. A rename's two changes share a group. */
interface EntryChange {
  readonly group: number;
  readonly directory: DiskDirectory;
  readonly name: string;
  readonly node: DiskNode | null;
}

/** The maximum number of symbolic links in one path, as on Linux. */
const linksMax = 40;

export class Disk {
  readonly root: DiskDirectory;
  /** The disk's behavior, which tests may change at any time. */
  profile: DiskProfile;
  readonly #random: SeededRandom;
  readonly #nowMs: () => number;
  #unsynced: EntryChange[] = [];
  #groups = 0;
  #inodes = 0;
  /** Set by tests: from now on every write fails with ENOSPC. */
  full = false;

  constructor(random: SeededRandom, profile: DiskProfile, nowMs: () => number) {
    this.#random = random;
    this.profile = profile;
    this.#nowMs = nowMs;
    this.root = new DiskDirectory(this.#takeInode(), nowMs());
  }

  /** Looks up a path. If `followsLast` is false, a symbolic link at its end is not followed. */
  find(path: string, followsLast = true): DiskNode | undefined {
    return this.#walk(splitPath(path), followsLast);
  }

  realPath(path: string): string | null {
    const names = splitPath(path);
    return this.#walk(names, true) === undefined ? null : `/${names.join("/")}`;
  }

  /** Walks the path segments in `names`, replacing symbolic links with their targets. */
  #walk(names: string[], followsLast: boolean, links = 0): DiskNode | undefined {
    let node: DiskNode | undefined = this.root;
    for (const [index, name] of names.entries()) {
      if (!(node instanceof DiskDirectory)) return undefined;
      node = node.entries.get(name);
      if (!(node instanceof DiskFile) || node.target === null || (!followsLast && index === names.length - 1)) continue;
      const folder = node.target.startsWith("/") ? "" : names.slice(0, index).join("/");
      names.splice(0, index + 1, ...splitPath(`${folder}/${node.target}`));
      return links < linksMax ? this.#walk(names, followsLast, links + 1) : undefined;
    }
    return node;
  }

  createLink(target: string, path: string): void {
    if (this.find(path, false) !== undefined) throw fsError("EEXIST", path);
    this.createFile(path).target = target;
  }

  getFile(path: string): DiskFile {
    const node = this.find(path);
    if (node === undefined) throw fsError("ENOENT", path);
    if (node instanceof DiskDirectory) throw fsError("EISDIR", path);
    return node;
  }

  getDirectory(path: string): DiskDirectory {
    const node = this.find(path);
    if (node === undefined) throw fsError("ENOENT", path);
    if (node instanceof DiskFile) throw fsError("ENOTDIR", path);
    return node;
  }

  createFile(path: string): DiskFile {
    const file = new DiskFile(this.#takeInode(), this.#nowMs());
    this.#link(path, file, ++this.#groups);
    return file;
  }

  /** Creates the folder and its parents. */
  makeDirectory(path: string): void {
    let directory = this.root;
    const names = splitPath(path);
    for (const [index, name] of names.entries()) {
      const next = this.#walk(names.slice(0, index + 1), true) ?? directory.entries.get(name);
      if (next instanceof DiskFile) throw fsError("EEXIST", path);
      directory = next ?? this.#addDirectory(directory, name);
    }
  }

  rename(from: string, to: string): void {
    const node = this.find(from, false);
    if (node === undefined) throw fsError("ENOENT", from);
    const target = this.find(to, false);
    if (target === node) return;
    if (node instanceof DiskDirectory && normalizePath(to).startsWith(`${normalizePath(from)}/`))
      throw fsError("EINVAL", to);
    if (target instanceof DiskDirectory) {
      if (node instanceof DiskFile) throw fsError("EISDIR", to);
      if (target.entries.size > 0) throw fsError("ENOTEMPTY", to);
    } else if (target !== undefined && node instanceof DiskDirectory) throw fsError("ENOTDIR", to);
    const group = ++this.#groups;
    this.#link(to, node, group);
    this.#unlink(from, group);
  }

  remove(path: string): void {
    if (this.find(path, false) !== undefined) this.#unlink(path, ++this.#groups);
  }

  /** Makes this folder's entries durable, including the other half of each rename. */
  syncDirectory(path: string): void {
    const directory = this.getDirectory(path);
    const groups = new Set<number>();
    for (const change of this.#unsynced) if (change.directory === directory) groups.add(change.group);
    this.#persist((change) => groups.has(change.group));
  }

  /** Throws ENOSPC when `bytes` more do not fit. */
  reserve(path: string, bytes: number): void {
    const { capacityBytes } = this.profile;
    if (this.full || (capacityBytes !== Number.MAX_SAFE_INTEGER && this.countUsedBytes() + bytes > capacityBytes)) {
      throw fsError("ENOSPC", path);
    }
  }

  countUsedBytes(directory: DiskDirectory = this.root): number {
    let sum = 0;
    for (const node of directory.entries.values())
      sum += node instanceof DiskFile ? node.allocatedBytes : this.countUsedBytes(node);
    return sum;
  }

  /** Appends a line of a process's redirected output. The line is dropped if the file cannot be created. */
  appendLine(path: string, line: string): void {
    const found = this.find(path);
    if (found instanceof DiskDirectory || this.full) return;
    const parent = found ?? this.find(`${path}/..`);
    if (parent === undefined) return;
    const file = found ?? this.createFile(path);
    file.write(new TextEncoder().encode(`${line}\n`), file.size);
    this.touch(file);
  }

  touch(file: DiskFile): void {
    file.modifiedMs = this.#nowMs();
  }

  /** Simulates a power failure: unsynced data may be lost, and only a prefix of the unsynced entry changes survives. */
  powerOff(): void {
    const { keepsUnsynced } = this.profile;
    const surviving = keepsUnsynced && this.#groups > 0 ? this.#random.below(this.#unsynced.length + 1) : 0;
    const lastGroup = surviving === 0 ? -1 : this.#unsynced[surviving - 1]!.group;
    this.#persist((change) => change.group <= lastGroup);
    this.#unsynced = [];
    this.#revert(this.root, new Set());
  }

  #revert(directory: DiskDirectory, seen: Set<DiskNode>): void {
    if (seen.has(directory)) return;
    seen.add(directory);
    directory.entries.clear();
    for (const [name, node] of directory.durable) {
      directory.entries.set(name, node);
      if (node instanceof DiskDirectory) this.#revert(node, seen);
      else if (!seen.has(node)) {
        seen.add(node);
        node.powerOff(this.#random, this.profile.keepsUnsynced);
      }
    }
  }

  /** Makes the selected changes durable, and discards older pending changes to the same names. */
  #persist(belongs: (change: EntryChange) => boolean): void {
    const rest: EntryChange[] = [];
    for (const change of this.#unsynced) {
      if (!belongs(change)) {
        rest.push(change);
        continue;
      }
      if (change.node === null) change.directory.durable.delete(change.name);
      else change.directory.durable.set(change.name, change.node);
      const older = rest.findIndex((other) => other.directory === change.directory && other.name === change.name);
      if (older >= 0) rest.splice(older, 1);
    }
    this.#unsynced = rest;
  }

  #takeInode(): string {
    return String(++this.#inodes);
  }

  #addDirectory(parent: DiskDirectory, name: string): DiskDirectory {
    const directory = new DiskDirectory(this.#takeInode(), this.#nowMs());
    this.#change({ group: ++this.#groups, directory: parent, name, node: directory });
    return directory;
  }

  #link(path: string, node: DiskNode, group: number): void {
    const { parent, name } = this.#getParent(path);
    this.#change({ group, directory: parent, name, node });
  }

  #unlink(path: string, group: number): void {
    const { parent, name } = this.#getParent(path);
    this.#change({ group, directory: parent, name, node: null });
  }

  #change(change: EntryChange): void {
    this.#unsynced.push(change);
    if (change.node === null) change.directory.entries.delete(change.name);
    else change.directory.entries.set(change.name, change.node);
    change.directory.modifiedMs = this.#nowMs();
  }

  #getParent(path: string): { parent: DiskDirectory; name: string } {
    const names = splitPath(path);
    const name = names.pop();
    if (name === undefined) throw fsError("EBUSY", path);
    return { parent: this.getDirectory(`/${names.join("/")}`), name };
  }
}

export function fsError(code: string, path: string): FsError {
  return new FsError(code, path, `${code}: ${path}`);
}

/** Returns an absolute path without `.`, `..` and doubled slashes. */
function normalizePath(path: string): string {
  return `/${splitPath(path).join("/")}`;
}

function splitPath(path: string): string[] {
  const names: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") names.pop();
    else if (part !== "" && part !== ".") names.push(part);
  }
  return names;
}
