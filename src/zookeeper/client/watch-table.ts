/**
 * Maps watched paths to their handlers. The table belongs to the client, not to a connection, so watches outlive a
 * session.
 */
import {
  type ClientRequest,
  eventType,
  type WatcherEvent,
  type WatchPaths,
} from "../../platform/wire/zookeeper/index.ts";
import type { WatchEvent, WatchHandler } from "./client.ts";

export type WatchKind = keyof WatchPaths;

export class WatchTable {
  readonly #kinds: { readonly [Kind in WatchKind]: Map<string, Map<WatchHandler, object | null>> } = {
    data: new Map(),
    exist: new Map(),
    child: new Map(),
    persistent: new Map(),
    persistentRecursive: new Map(),
  };

  /**
   * Adds a handler, once per path. The watch ends with the session `owner`, or outlives sessions if `owner` is null.
   */
  add(kind: WatchKind, path: string, handler: WatchHandler, owner: object | null): void {
    const handlers = this.#kinds[kind].get(path);
    if (handlers === undefined) this.#kinds[kind].set(path, new Map([[handler, owner]]));
    else handlers.set(handler, owner);
  }

  /** Removes a handler. Returns true if it was the path's last, so that the server's watch can be removed too. */
  remove(kind: WatchKind, path: string, handler: WatchHandler): boolean {
    const handlers = this.#kinds[kind].get(path);
    if (handlers?.delete(handler) !== true || handlers.size > 0) return false;
    return this.#kinds[kind].delete(path);
  }

  /** Removes every watch of the path and kinds, as after removeWatches. Returns false if there was none. */
  removeAll(kinds: readonly WatchKind[], path: string): boolean {
    return kinds.filter((kind) => this.#kinds[kind].delete(path)).length > 0;
  }

  removeOwned(owner: object): void {
    for (const paths of Object.values(this.#kinds)) {
      for (const [path, handlers] of paths) {
        for (const [handler, its] of handlers) if (its === owner) handlers.delete(handler);
        if (handlers.size === 0) paths.delete(path);
      }
    }
  }

  paths(): WatchPaths {
    return this.#select((watches) => [...watches.keys()]);
  }

  #select(listPaths: (watches: ReadonlyMap<string, unknown>) => string[]): WatchPaths {
    const { data, exist, child, persistent, persistentRecursive } = this.#kinds;
    return {
      data: listPaths(data),
      exist: listPaths(exist),
      child: listPaths(child),
      persistent: listPaths(persistent),
      persistentRecursive: listPaths(persistentRecursive),
    };
  }

  has(path: string): boolean {
    return Object.values(this.#kinds).some((paths) => paths.has(path));
  }

  /** Returns the request that sets the watches of one path again, for changes from now on. */
  rearm(path: string): ClientRequest {
    const watches = this.#select((paths) => (paths.has(path) ? [path] : []));
    return { op: "setWatches2", relativeZxid: Number.MAX_SAFE_INTEGER, watches };
  }

  /** Returns the handlers of the event, and removes one-shot watches. Returns null if nobody waits for the event. */
  take({ type, path }: WatcherEvent): { readonly event: WatchEvent; readonly handlers: WatchHandler[] } | null {
    const name = names.get(type);
    if (name === undefined) return null;
    const handlers = new Set<WatchHandler>();
    for (const kind of oneShotKinds[name]) {
      for (const handler of this.#kinds[kind].get(path)?.keys() ?? []) handlers.add(handler);
      this.#kinds[kind].delete(path);
    }
    for (const handler of this.#kinds.persistent.get(path)?.keys() ?? []) handlers.add(handler);
    if (name !== "NodeChildrenChanged") {
      for (const above of listSelfAndAncestors(path)) {
        for (const handler of this.#kinds.persistentRecursive.get(above)?.keys() ?? []) handlers.add(handler);
      }
    }
    return handlers.size === 0 ? null : { event: { type: name, path }, handlers: [...handlers] };
  }

  /** Returns all handlers with an event which says that anything may have changed. Removes one-shot watches. */
  takeAll(): { readonly event: WatchEvent; readonly handlers: WatchHandler[] }[] {
    const taken: { event: WatchEvent; handlers: WatchHandler[] }[] = [];
    for (const kind of ["data", "exist", "child", "persistent", "persistentRecursive"] as const) {
      for (const [path, handlers] of this.#kinds[kind]) {
        taken.push({ event: { type: "None", path }, handlers: [...handlers.keys()] });
        if (kind === "data" || kind === "exist" || kind === "child") this.#kinds[kind].delete(path);
      }
    }
    return taken;
  }

  /**
   * Lists the persistent watches. Missed changes are not replayed for them, so their handlers must be told of a gap.
   */
  *listPersistent(): Iterable<{ readonly path: string; readonly handler: WatchHandler }> {
    for (const kind of ["persistent", "persistentRecursive"] as const) {
      for (const [path, handlers] of this.#kinds[kind]) {
        for (const handler of handlers.keys()) yield { path, handler };
      }
    }
  }
}

type ChangeName = Exclude<WatchEvent["type"], "None">;

const names: ReadonlyMap<number, ChangeName> = new Map<number, ChangeName>([
  [eventType.nodeCreated, "NodeCreated"],
  [eventType.nodeDeleted, "NodeDeleted"],
  [eventType.nodeDataChanged, "NodeDataChanged"],
  [eventType.nodeChildrenChanged, "NodeChildrenChanged"],
]);

/** Which watches each change fires (reference: client protocol, "Watches"). */
const oneShotKinds: { readonly [Name in ChangeName]: readonly WatchKind[] } = {
  NodeCreated: ["data", "exist"],
  NodeDeleted: ["data", "exist", "child"],
  NodeDataChanged: ["data", "exist"],
  NodeChildrenChanged: ["child"],
};

function* listSelfAndAncestors(path: string): Iterable<string> {
  for (let at = path; at !== "/"; at = at.slice(0, Math.max(1, at.lastIndexOf("/")))) yield at;
  yield "/";
}
