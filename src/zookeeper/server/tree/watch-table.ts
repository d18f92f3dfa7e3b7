/**
 * Tracks which connection watches which path, with one-shot watches for data and children, and persistent ones,
 * recursive or not. The table belongs to the server that the client is connected to, and is not replicated. This code
 * is pure: it calls a watcher's `deliver`. Source: WatchManager, DataTree.setWatches of ZooKeeper (several modes on one
 * path are kept apart, as from 3.9).
 */
import { type Acl, eventType, type SetWatchesBody, watcherType } from "../../../platform/wire/zookeeper/index.ts";
import { getParentPath } from "./data-node.ts";
import type { DataTree, TreeListener } from "./data-tree.ts";

/** A connection that receives watch events. */
export interface Watcher {
  /**
   * Sends an event if the node's `acl` lets the client read it, or if `acl` is null. `zxid` identifies the change, and
   * is absent for events that the client missed while disconnected, as in ZooKeeper 3.9.
   */
  deliver(type: number, path: string, acl: readonly Acl[] | null, zxid?: number): void;
}

type Kind = "data" | "child" | "persistent" | "recursive";

/** The watches of one kind, by path and by watcher. */
class Table {
  readonly byPath = new Map<string, Set<Watcher>>();
  readonly byWatcher = new Map<Watcher, Set<string>>();

  add(path: string, watcher: Watcher): void {
    const watchers = this.byPath.get(path);
    if (watchers === undefined) this.byPath.set(path, new Set([watcher]));
    else watchers.add(watcher);
    const paths = this.byWatcher.get(watcher);
    if (paths === undefined) this.byWatcher.set(watcher, new Set([path]));
    else paths.add(path);
  }

  has(path: string, watcher: Watcher): boolean {
    return this.byPath.get(path)?.has(watcher) ?? false;
  }

  remove(path: string, watcher: Watcher): boolean {
    const watchers = this.byPath.get(path);
    if (watchers === undefined || !watchers.delete(watcher)) return false;
    if (watchers.size === 0) this.byPath.delete(path);
    this.#forget(path, watcher);
    return true;
  }

  /** Removes and returns all watchers of a path. */
  take(path: string): Set<Watcher> | undefined {
    const watchers = this.byPath.get(path);
    if (watchers === undefined) return undefined;
    this.byPath.delete(path);
    for (const watcher of watchers) this.#forget(path, watcher);
    return watchers;
  }

  removeWatcher(watcher: Watcher): void {
    for (const path of this.byWatcher.get(watcher) ?? []) {
      const watchers = this.byPath.get(path);
      watchers?.delete(watcher);
      if (watchers?.size === 0) this.byPath.delete(path);
    }
    this.byWatcher.delete(watcher);
  }

  /** Removes a path from a watcher. An empty entry is kept, because ZooKeeper's `wchs` also counts such watchers. */
  #forget(path: string, watcher: Watcher): void {
    this.byWatcher.get(watcher)?.delete(path);
  }
}

export class WatchTable implements TreeListener {
  readonly #tables: Readonly<Record<Kind, Table>> = {
    data: new Table(),
    child: new Table(),
    persistent: new Table(),
    recursive: new Table(),
  };

  addData(path: string, watcher: Watcher): void {
    this.#tables.data.add(path, watcher);
  }

  addChild(path: string, watcher: Watcher): void {
    this.#tables.child.add(path, watcher);
  }

  addPersistent(path: string, watcher: Watcher, recursive: boolean): void {
    this.#tables[recursive ? "recursive" : "persistent"].add(path, watcher);
  }

  /** Removes all watches of a closed connection. */
  removeWatcher(watcher: Watcher): void {
    for (const table of Object.values(this.#tables)) table.removeWatcher(watcher);
  }

  /** Returns whether the watcher has a watch of this `watcherType` on exactly this path. */
  has(path: string, watcher: Watcher, type: number): boolean {
    return getWatchKinds(type).some((kind) => this.#tables[kind].has(path, watcher));
  }

  /** Removes a watch. Returns false if it did not exist. */
  remove(path: string, watcher: Watcher, type: number): boolean {
    let removed = false;
    for (const kind of getWatchKinds(type)) if (this.#tables[kind].remove(path, watcher)) removed = true;
    return removed;
  }

  onCreated(path: string, acl: readonly Acl[], parentAcl: readonly Acl[], zxid: number): void {
    this.#notifyNode(eventType.nodeCreated, path, acl, zxid);
    this.#notifyParent(path, parentAcl, zxid);
  }

  onDeleted(path: string, acl: readonly Acl[], parentAcl: readonly Acl[], zxid: number): void {
    const notified = this.#notifyNode(eventType.nodeDeleted, path, acl, zxid);
    for (const watcher of this.#tables.child.take(path) ?? []) {
      if (!notified?.has(watcher)) watcher.deliver(eventType.nodeDeleted, path, acl, zxid);
    }
    this.#notifyParent(path, parentAcl, zxid);
  }

  onDataChanged(path: string, acl: readonly Acl[], zxid: number): void {
    this.#notifyNode(eventType.nodeDataChanged, path, acl, zxid);
  }

  /**
   * Notifies data watchers of the node, persistent ones, and recursive ones of the node and everything
   * above it, each once.
   */
  #notifyNode(type: number, path: string, acl: readonly Acl[], zxid: number): Set<Watcher> | undefined {
    const { data, persistent, recursive } = this.#tables;
    const oneShot = data.take(path);
    const lasting = persistent.byPath.get(path);
    if (lasting === undefined && recursive.byPath.size === 0) {
      if (oneShot !== undefined) for (const watcher of oneShot) watcher.deliver(type, path, acl, zxid);
      return oneShot;
    }
    const all = new Set<Watcher>(oneShot);
    for (const watcher of lasting ?? []) all.add(watcher);
    if (recursive.byPath.size > 0) this.#addRecursive(path, all);
    for (const watcher of all) watcher.deliver(type, path, acl, zxid);
    return all;
  }

  #addRecursive(path: string, into: Set<Watcher>): void {
    let above = path;
    for (;;) {
      for (const watcher of this.#tables.recursive.byPath.get(above) ?? []) into.add(watcher);
      if (above === "/") return;
      above = getParentPath(above);
    }
  }

  #notifyParent(path: string, parentAcl: readonly Acl[], zxid: number): void {
    const { child, persistent } = this.#tables;
    const parent = getParentPath(path);
    const oneShot = child.take(parent);
    const lasting = persistent.byPath.get(parent);
    for (const watcher of oneShot ?? []) watcher.deliver(eventType.nodeChildrenChanged, parent, parentAcl, zxid);
    for (const watcher of lasting ?? []) {
      if (!oneShot?.has(watcher)) watcher.deliver(eventType.nodeChildrenChanged, parent, parentAcl, zxid);
    }
  }

  /**
   * Restores the watches of a client that has reconnected. Changes since `relativeZxid` are reported at once, and the
   * other paths are watched again.
   */
  restore(tree: DataTree, body: SetWatchesBody, watcher: Watcher): void {
    for (const path of body.data) {
      const node = tree.get(path);
      if (node === undefined) watcher.deliver(eventType.nodeDeleted, path, null);
      else if (node.mzxid > body.relativeZxid) watcher.deliver(eventType.nodeDataChanged, path, tree.getAcl(node));
      else this.addData(path, watcher);
    }
    for (const path of body.exist) {
      const node = tree.get(path);
      if (node === undefined) this.addData(path, watcher);
      else watcher.deliver(eventType.nodeCreated, path, tree.getAcl(node));
    }
    for (const path of body.child) {
      const node = tree.get(path);
      if (node === undefined) watcher.deliver(eventType.nodeDeleted, path, null);
      else if (node.pzxid > body.relativeZxid) watcher.deliver(eventType.nodeChildrenChanged, path, tree.getAcl(node));
      else this.addChild(path, watcher);
    }
    for (const path of body.persistent) this.addPersistent(path, watcher, false);
    for (const path of body.persistentRecursive) this.addPersistent(path, watcher, true);
  }

  /** The paths that each watcher watches for data. `wchs`, `wchc` and `wchp` leave out child watches. */
  dataWatches(): Map<Watcher, Set<string>> {
    const all = new Map<Watcher, Set<string>>();
    for (const kind of ["data", "persistent", "recursive"] as const) {
      for (const [watcher, paths] of this.#tables[kind].byWatcher) {
        all.set(watcher, new Set([...(all.get(watcher) ?? []), ...paths]));
      }
    }
    return all;
  }

  /** Counts data and child watches. A persistent watch is both, so it counts twice. */
  get count(): number {
    const { data, child, persistent, recursive } = this.#tables;
    let count = 0;
    for (const oneShot of [data, child]) {
      for (const watchers of oneShot.byPath.values()) count += watchers.size;
      for (const [path, watchers] of persistent.byPath)
        for (const watcher of watchers) if (!oneShot.has(path, watcher)) count++;
      for (const [path, watchers] of recursive.byPath)
        for (const watcher of watchers) if (!oneShot.has(path, watcher) && !persistent.has(path, watcher)) count++;
    }
    return count;
  }
}

function getWatchKinds(type: number): readonly Kind[] {
  if (type === watcherType.data) return ["data"];
  if (type === watcherType.children) return ["child"];
  if (type === watcherType.persistent) return ["persistent"];
  if (type === watcherType.persistentRecursive) return ["recursive"];
  return ["data", "child", "persistent", "recursive"];
}
