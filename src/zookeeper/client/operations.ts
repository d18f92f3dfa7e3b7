/** The client's operations. Each sends one request and reads its result. */
import {
  type Acl,
  type AddWatchMode,
  type ClientRequest,
  type CreateRequest,
  createMode,
  errorCode,
  type MultiOperation,
  type MultiResult,
  permission,
} from "../../platform/wire/zookeeper/index.ts";
import type {
  CallOptions,
  CreateOptions,
  MultiOutcome,
  MultiPart,
  ReadOptions,
  WatchHandler,
  WatchType,
  ZooKeeperOperations,
} from "./client.ts";
import { serverError, toClientErrorCode } from "./client-errors.ts";
import { checkPath } from "./paths.ts";
import type { Outcome } from "./session-adapter.ts";
import type { WatchKind, WatchTable } from "./watch-table.ts";

/**
 * Sends one request. Resolves with the server's response, even an error, and rejects if there is none. `received` runs
 * as soon as the response is read, before any later event, so that a watch it registers misses nothing.
 */
export type Call = <R extends ClientRequest>(
  request: R,
  options: CallOptions,
  received?: (outcome: Outcome<R>) => void,
) => Promise<Outcome<R>>;

/**
 * Creates the operations. Watches end with the session `owner`, or outlive sessions if it is null. `acl` is the
 * default.
 */
export function createOperations(
  call: Call,
  table: WatchTable,
  owner: object | null,
  acl: readonly Acl[] = openAcl,
): ZooKeeperOperations {
  return { ...createNodeOperations(call, table, owner, acl), ...createOtherOperations(call, table, owner, acl) };
}

const openAcl = [{ perms: permission.all, scheme: "world", id: "anyone" }] as const;
const anyVersion = -1;
const kindsByType: ReadonlyMap<WatchType, readonly WatchKind[]> = new Map<WatchType, readonly WatchKind[]>([
  ["children", ["child"]],
  ["data", ["data", "exist"]],
  ["persistent", ["persistent"]],
  ["persistentRecursive", ["persistentRecursive"]],
]);

type NodeOperation = "create" | "createWithStat" | "delete" | "exists" | "getData" | "setData" | "getChildren";

function createNodeOperations(
  call: Call,
  table: WatchTable,
  owner: object | null,
  acl: readonly Acl[],
): Pick<ZooKeeperOperations, NodeOperation> {
  function arm(kind: WatchKind, path: string, options: ReadOptions): void {
    if (options.watch !== undefined) table.add(kind, path, options.watch, owner);
  }
  return {
    async create(path, data = null, options = {}) {
      const request = createRequest(path, data, { acl, ...options }, "create");
      return requireReply(await call(request, options), "create", path).path;
    },
    async createWithStat(path, data = null, options = {}) {
      const request = createRequest(path, data, { acl, ...options }, "create2");
      const created = requireReply(await call(request, options), "create", path);
      if (!("stat" in created)) throw serverError(errorCode.marshallingError, "create", path);
      return created;
    },
    async delete(path, version = anyVersion, options = {}) {
      checkPath(path);
      return findReply(await call({ op: "delete", path, version }, options), "delete", path) !== null;
    },
    async exists(path, options = {}) {
      checkPath(path);
      const watch = options.watch !== undefined;
      const outcome = await call({ op: "exists", path, watch }, options, ({ error, reply }) => {
        if (reply !== null) arm("data", path, options);
        else if (error === errorCode.noNode) arm("exist", path, options);
      });
      return findReply(outcome, "exists", path)?.stat ?? null;
    },
    async getData(path, options = {}) {
      checkPath(path);
      const watch = options.watch !== undefined;
      const outcome = await call({ op: "getData", path, watch }, options, ({ reply }) => {
        if (reply !== null) arm("data", path, options);
      });
      return findReply(outcome, "get", path);
    },
    async setData(path, data, version = anyVersion, options = {}) {
      checkPath(path);
      return requireReply(await call({ op: "setData", path, data, version }, options), "set", path).stat;
    },
    async getChildren(path, options = {}) {
      checkPath(path);
      const watch = options.watch !== undefined;
      const outcome = await call({ op: "getChildren2", path, watch }, options, ({ reply }) => {
        if (reply !== null) arm("child", path, options);
      });
      return findReply(outcome, "list", path);
    },
  };
}

function createOtherOperations(
  call: Call,
  table: WatchTable,
  owner: object | null,
  acl: readonly Acl[],
): Omit<ZooKeeperOperations, NodeOperation> {
  return {
    async getAcl(path, options = {}) {
      checkPath(path);
      return findReply(await call({ op: "getAcl", path }, options), "read the ACL of", path);
    },
    async setAcl(path, acl, version = anyVersion, options = {}) {
      checkPath(path);
      return requireReply(await call({ op: "setAcl", path, acl, version }, options), "set the ACL of", path).stat;
    },
    async sync(path, options = {}) {
      checkPath(path);
      requireReply(await call({ op: "sync", path }, options), "sync", path);
    },
    async multi(parts, options = {}) {
      const outcome = await call(
        { op: "multi", operations: parts.map((part) => toMultiOperation(part, acl)) },
        options,
      );
      return toMultiOutcome(requireReply(outcome, "multi").results);
    },
    async multiRead(parts, options = {}) {
      for (const { path } of parts) checkPath(path);
      return requireReply(await call({ op: "multiRead", operations: parts }, options), "multiRead").results;
    },
    addWatch: (path, mode, handler, options = {}) => addWatch(call, table, owner, path, mode, handler, options),
    async removeWatches(path, options = {}) {
      checkPath(path);
      const { type = "any" } = options;
      const removed: WatchType[] = [];
      const outcome = await call({ op: "removeWatches", path, type }, options, ({ reply }) => {
        if (reply === null) return;
        for (const [each, kinds] of kindsByType)
          if ((type === "any" || type === each) && table.removeAll(kinds, path)) removed.push(each);
      });
      requireReply(outcome, "remove watches of", path);
      return removed;
    },
    async whoAmI(options = {}) {
      return requireReply(await call({ op: "whoAmI" }, options), "whoAmI").ids;
    },
    async getEphemerals(prefix, options = {}) {
      return requireReply(await call({ op: "getEphemerals", path: prefix }, options), "list ephemerals of", prefix)
        .paths;
    },
    async getAllChildrenNumber(path, options = {}) {
      checkPath(path);
      return findReply(await call({ op: "getAllChildrenNumber", path }, options), "count", path)?.count ?? null;
    },
  };
}

async function addWatch(
  call: Call,
  table: WatchTable,
  owner: object | null,
  path: string,
  mode: AddWatchMode,
  handler: WatchHandler,
  options: CallOptions,
): Promise<() => Promise<void>> {
  checkPath(path);
  const outcome = await call({ op: "addWatch", path, mode }, options, ({ reply }) => {
    if (reply !== null) table.add(mode, path, handler, owner);
  });
  requireReply(outcome, "watch", path);
  return async () => {
    if (!table.remove(mode, path, handler)) return;
    // Servers up to 3.8 can remove a persistent watch only with the type `any`. That also removes this client's other
    // watches on the path, so they are set again.
    const others = table.has(path);
    const removed = await call({ op: "removeWatches", path, type: "any" }, {});
    if (removed.error !== errorCode.noWatcher) requireReply(removed, "stop watching", path);
    if (others) await call(table.rearm(path), {});
  };
}

/** Returns the reply. Throws for every error. */
function requireReply<R extends ClientRequest>(
  outcome: Outcome<R>,
  what: string,
  path?: string,
): NonNullable<Outcome<R>["reply"]> {
  if (outcome.reply === null) throw serverError(outcome.error, what, path);
  return outcome.reply as NonNullable<Outcome<R>["reply"]>;
}

/** Returns the reply, or null when there is no such node. Throws for every other error. */
function findReply<R extends ClientRequest>(
  outcome: Outcome<R>,
  what: string,
  path: string,
): NonNullable<Outcome<R>["reply"]> | null {
  return outcome.error === errorCode.noNode ? null : requireReply(outcome, what, path);
}

function createRequest(
  path: string,
  data: Uint8Array | null,
  options: CreateOptions,
  plain: "create" | "create2",
): CreateRequest {
  const mode = options.mode ?? "persistent";
  checkPath(path, mode.includes("equential"));
  const ttl = mode === "persistentWithTtl" || mode === "persistentSequentialWithTtl";
  const withoutTtl = mode === "container" ? "createContainer" : plain;
  return {
    op: ttl ? "createTtl" : withoutTtl,
    path,
    data,
    acl: options.acl ?? openAcl,
    flags: createMode[mode],
    ...(ttl ? { ttlMs: options.ttlMs ?? 0 } : {}),
  };
}

function toMultiOperation(part: MultiPart, acl: readonly Acl[]): MultiOperation {
  if (part.op === "create") return createRequest(part.path, part.data ?? null, { acl, ...part.options }, "create");
  checkPath(part.path);
  const version = part.version ?? anyVersion;
  return part.op === "setData"
    ? { op: "setData", path: part.path, data: part.data, version }
    : { op: part.op, path: part.path, version };
}

function toMultiOutcome(results: readonly MultiResult[]): MultiOutcome {
  const failed = results.findIndex((result) => result.op === "error" && result.error !== errorCode.ok);
  const culprit = results[failed];
  if (culprit?.op !== "error") return { done: true, results };
  return { done: false, failed, error: toClientErrorCode(culprit.error) };
}
