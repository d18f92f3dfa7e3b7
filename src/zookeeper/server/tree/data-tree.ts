/**
 * The tree in memory: nodes, their access lists, and the owners of ephemeral nodes. This code is pure: it takes
 * transactions, and returns results and changes. Applying a transaction must be idempotent, because recovery replays
 * transactions that a fuzzy snapshot may already contain. Source: DataTree of ZooKeeper 3.8.
 */
import { must } from "../../../platform/base/index.ts";
import type { Zxid } from "../../../platform/wire/zookeeper/index.ts";
import {
  type Acl,
  errorCode,
  opCode,
  type Proposal,
  type SessionId,
  type Stat,
  type Txn,
  type TxnHeader,
  type TxnOf,
} from "../../../platform/wire/zookeeper/index.ts";
import { AclTable, openAclKey, unresolvedAclKey } from "./acl-table.ts";
import {
  containerOwner,
  DataNode,
  encodeTtlOwner,
  getNodeName,
  getParentPath,
  isContainer,
  isSession,
  isTtl,
} from "./data-node.ts";
import {
  findQuotaPath,
  formatQuota,
  getStatsPath,
  limitsName,
  parseQuota,
  quotaRoot,
  statsName,
  toLimitedPath,
} from "./quotas.ts";

/** The result of a transaction, which is enough to answer its request. */
export interface ApplyResult {
  readonly zxid: Zxid;
  readonly type: number;
  /** An `errorCode`; for a multi, that of the part that failed. */
  readonly error: number;
  readonly path: string | null;
  readonly stat: Stat | null;
  /** The result of each part of a multi. */
  readonly parts: readonly ApplyResult[] | null;
}

/**
 * Called after every change. `acl` is the changed node's ACL, because only clients that may read a node get its events.
 */
export interface TreeListener {
  onCreated(path: string, acl: readonly Acl[], parentAcl: readonly Acl[], zxid: number): void;
  onDeleted(path: string, acl: readonly Acl[], parentAcl: readonly Acl[], zxid: number): void;
  onDataChanged(path: string, acl: readonly Acl[], zxid: number): void;
}

const zookeeperPath = "/zookeeper";
const configPath = "/zookeeper/config";
const configAcl: readonly Acl[] = [{ perms: 1, scheme: "world", id: "anyone" }];
const emptyData = Buffer.alloc(0);

/** Returns true for ZooKeeper's built-in paths, which cannot be deleted. */
export function isSpecialPath(path: string): boolean {
  return path === "/" || path === zookeeperPath || path === quotaRoot || path === configPath;
}

export class DataTree {
  /**
   * The nodes by path. A parent always comes before its children (a Map keeps the order of insertion),
   * and snapshots rely on that.
   */
  nodes = new Map<string, DataNode>();
  acls = new AclTable();
  /** The paths of the ephemeral nodes, by session. */
  ephemerals = new Map<SessionId, Set<string>>();
  containers = new Set<string>();
  ttls = new Set<string>();
  #limited = new Set<string>();
  #listener: TreeListener | null = null;
  /** The bytes of all paths and data, for `mntr`. */
  approximateDataBytes = 0;

  constructor() {
    this.reset();
  }

  /** Removes everything except the built-in nodes. */
  reset(): void {
    this.clear();
    this.#addOwnNodes();
  }

  /** Adds ZooKeeper's own nodes where they are missing: snapshots of old servers have no config node. */
  #addOwnNodes(): void {
    for (const path of ["/", zookeeperPath, configPath, quotaRoot]) {
      if (this.nodes.has(path)) continue;
      const aclKey = path === configPath ? this.acls.use(configAcl) : openAclKey;
      const node = new DataNode(emptyData, aclKey, 0, 0, 0n);
      if (path === configPath) node.aversion = -1;
      this.#insert(path, node);
    }
  }

  clear(): void {
    this.nodes = new Map();
    this.acls = new AclTable();
    this.ephemerals = new Map();
    this.containers = new Set();
    this.ttls = new Set();
    this.#limited = new Set();
    this.approximateDataBytes = 0;
  }

  /** Takes over the content of `other`, which must not be used afterwards. The listener stays. */
  adopt(other: DataTree): void {
    this.nodes = other.nodes;
    this.acls = other.acls;
    this.ephemerals = other.ephemerals;
    this.containers = other.containers;
    this.ttls = other.ttls;
    this.#limited = other.#limited;
    this.approximateDataBytes = other.approximateDataBytes;
  }

  listen(listener: TreeListener | null): void {
    this.#listener = listener;
  }

  get(path: string): DataNode | undefined {
    return this.nodes.get(path);
  }

  getAcl(node: DataNode): readonly Acl[] {
    return this.acls.list(node.aclKey);
  }

  /** Paths with a quota on their subtrees. */
  get limitedPaths(): ReadonlySet<string> {
    return this.#limited;
  }

  get ephemeralCount(): number {
    let count = 0;
    for (const paths of this.ephemerals.values()) count += paths.size;
    return count;
  }

  apply(proposal: Proposal): ApplyResult {
    return this.#applyTxn(proposal.header, proposal.txn);
  }

  /** Adds a node of a snapshot; parents come first. Returns false when the parent is missing. */
  insertFromSnapshot(path: string, node: DataNode): boolean {
    node.aclKey = this.acls.countFromSnapshot(node.aclKey);
    return this.#insert(path, node);
  }

  /** Finishes loading a snapshot, after its last node has been inserted. */
  finishSnapshot(): void {
    this.acls.purgeUnused();
    this.#addOwnNodes();
    for (const path of this.nodes.keys()) {
      if (path.endsWith(`/${limitsName}`)) {
        const limited = toLimitedPath(getParentPath(path));
        if (limited !== null) this.#limited.add(limited);
      }
    }
    for (const limited of this.#limited) this.#recount(limited);
  }

  /** Sets the server's own configuration, which everybody may read. This is not a transaction. */
  setConfigNode(text: string, configVersion: number): void {
    const node = must(this.nodes.get(configPath), "the config node");
    this.approximateDataBytes -= node.dataLength;
    node.data = Buffer.from(text, "utf8");
    this.approximateDataBytes += node.dataLength;
    node.mzxid = configVersion;
    node.version = -1;
  }

  #applyTxn(header: TxnHeader, txn: Txn): ApplyResult {
    switch (txn.kind) {
      case "create":
        return this.#create(header, txn);
      case "delete":
        return this.#createResult(header, txn.type, this.#deletePath(txn.path, header.zxid), txn.path, null);
      case "setData":
        return this.#setData(header, txn);
      case "setAcl":
        return this.#setAcl(header, txn);
      case "check":
        return this.#createResult(header, txn.type, errorCode.ok, txn.path, null);
      case "error":
        return this.#createResult(header, txn.type, txn.error, null, null);
      case "createSession":
        return this.#createResult(header, txn.type, errorCode.ok, null, null);
      case "closeSession":
        this.#closeSession(header, txn);
        return this.#createResult(header, txn.type, errorCode.ok, null, null);
      case "multi":
        return this.#multi(header, txn);
    }
  }

  #createResult(header: TxnHeader, type: number, error: number, path: string | null, stat: Stat | null): ApplyResult {
    return { zxid: header.zxid, type, error, path, stat, parts: null };
  }

  #multi(header: TxnHeader, txn: TxnOf<"multi">): ApplyResult {
    const failed = txn.txns.findIndex((part) => part.kind === "error" && part.error !== errorCode.ok);
    const parts = txn.txns.map((part, index): ApplyResult => {
      if (failed < 0) return this.#applyTxn(header, part);
      let error: number = index < failed ? errorCode.ok : errorCode.runtimeInconsistency;
      if (index === failed && part.kind === "error") error = part.error;
      return this.#createResult(header, opCode.error, error, null, null);
    });
    const error = parts.find((part) => part.error !== errorCode.ok)?.error ?? errorCode.ok;
    return { zxid: header.zxid, type: txn.type, error, path: null, stat: null, parts };
  }

  #create(header: TxnHeader, txn: TxnOf<"create">): ApplyResult {
    const parentPath = getParentPath(txn.path);
    const parent = this.nodes.get(parentPath);
    if (parent === undefined) return this.#createResult(header, txn.type, errorCode.noNode, txn.path, null);
    const aclKey = this.acls.use(txn.acl);
    const known = this.nodes.get(txn.path);
    if (known !== undefined && parent.children?.has(getNodeName(txn.path)) === true) {
      // A fuzzy snapshot may have the node without its ACL.
      if (known.aclKey === unresolvedAclKey && known.czxid === header.zxid) known.aclKey = aclKey;
      else this.acls.release(aclKey);
      this.#raiseCversion(parent, txn.parentCversion, header.zxid);
      return this.#createResult(header, txn.type, errorCode.nodeExists, txn.path, null);
    }
    if (known !== undefined) this.#dropOrphan(txn.path, known);
    this.#raiseCversion(parent, txn.parentCversion, header.zxid);
    const node = new DataNode(txn.data, aclKey, header.zxid, header.timeMs, computeOwner(txn, header.clientId));
    this.#insert(txn.path, node);
    this.#trackQuotaCreated(txn.path, node);
    this.#listener?.onCreated(txn.path, txn.acl, this.getAcl(parent), header.zxid);
    return this.#createResult(header, txn.type, errorCode.ok, txn.path, node.stat());
  }

  /**
   * Removes a node that was orphaned during replay. If a parent was deleted and recreated while a snapshot was being
   * written, replaying the deletion leaves the new parent's child behind. The child's own create transaction then
   * restores it.
   */
  #dropOrphan(path: string, node: DataNode): void {
    this.#forget(path, node);
    this.acls.release(node.aclKey);
    this.#trackQuotaDeleted(path, node);
  }

  /** Never lowers the cversion, because a fuzzy snapshot may already include later changes to this parent. */
  #raiseCversion(parent: DataNode, parentCversion: number, zxid: number): void {
    const cversion = parentCversion === -1 ? parent.cversion + 1 : parentCversion;
    if (cversion <= parent.cversion) return;
    parent.cversion = cversion;
    parent.pzxid = zxid;
  }

  #insert(path: string, node: DataNode): boolean {
    if (path !== "/") {
      const parent = this.nodes.get(getParentPath(path));
      if (parent === undefined) return false;
      parent.children ??= new Set();
      parent.children.add(getNodeName(path));
    }
    this.nodes.set(path, node);
    this.approximateDataBytes += path.length + node.dataLength;
    if (node.owner === 0n) return true;
    if (isContainer(node.owner)) this.containers.add(path);
    else if (isTtl(node.owner)) this.ttls.add(path);
    else this.#getEphemeralSet(node.owner).add(path);
    return true;
  }

  #getEphemeralSet(sessionId: SessionId): Set<string> {
    let paths = this.ephemerals.get(sessionId);
    if (paths === undefined) {
      paths = new Set();
      this.ephemerals.set(sessionId, paths);
    }
    return paths;
  }

  #deletePath(path: string, zxid: number): number {
    const parent = this.nodes.get(getParentPath(path));
    if (parent === undefined || path === "/") return errorCode.noNode;
    // Update the parent even if the child is already gone, because its pzxid in a fuzzy snapshot may be older.
    parent.children?.delete(getNodeName(path));
    if (zxid > parent.pzxid) parent.pzxid = zxid;
    const node = this.nodes.get(path);
    if (node === undefined) return errorCode.noNode;
    const acl = this.getAcl(node);
    this.#forget(path, node);
    this.acls.release(node.aclKey);
    this.#trackQuotaDeleted(path, node);
    this.#listener?.onDeleted(path, acl, this.getAcl(parent), zxid);
    return errorCode.ok;
  }

  #forget(path: string, node: DataNode): void {
    this.nodes.delete(path);
    this.approximateDataBytes -= path.length + node.dataLength;
    if (node.owner === 0n) return;
    this.containers.delete(path);
    this.ttls.delete(path);
    if (!isSession(node.owner)) return;
    // The session stays in the list until it ends, as in ZooKeeper: `dump` shows it.
    this.ephemerals.get(node.owner)?.delete(path);
  }

  #setData(header: TxnHeader, txn: TxnOf<"setData">): ApplyResult {
    const node = this.nodes.get(txn.path);
    if (node === undefined) return this.#createResult(header, txn.type, errorCode.noNode, txn.path, null);
    const growth = (txn.data?.length ?? 0) - node.dataLength;
    node.data = txn.data;
    node.mzxid = header.zxid;
    node.mtimeMs = header.timeMs;
    node.version = txn.version;
    this.approximateDataBytes += growth;
    this.#addToQuota(txn.path, growth, 0);
    this.#listener?.onDataChanged(txn.path, this.getAcl(node), header.zxid);
    return this.#createResult(header, txn.type, errorCode.ok, txn.path, node.stat());
  }

  #setAcl(header: TxnHeader, txn: TxnOf<"setAcl">): ApplyResult {
    const node = this.nodes.get(txn.path);
    if (node === undefined) return this.#createResult(header, txn.type, errorCode.noNode, txn.path, null);
    const before = node.aclKey;
    node.aclKey = this.acls.use(txn.acl);
    this.acls.release(before);
    node.aversion = txn.version;
    return this.#createResult(header, txn.type, errorCode.ok, txn.path, node.stat());
  }

  #closeSession(header: TxnHeader, txn: TxnOf<"closeSession">): void {
    const own = [...(this.ephemerals.get(header.clientId) ?? [])];
    for (const path of txn.paths ?? []) this.#deletePath(path, header.zxid);
    for (const path of own) if (this.nodes.get(path)?.owner === header.clientId) this.#deletePath(path, header.zxid);
    this.ephemerals.delete(header.clientId);
  }

  #trackQuotaCreated(path: string, node: DataNode): void {
    const limited = toLimitedPath(getParentPath(path));
    if (limited !== null) {
      if (getNodeName(path) === limitsName) this.#limited.add(limited);
      else if (getNodeName(path) === statsName) this.#recount(limited);
    }
    this.#addToQuota(path, node.dataLength, 1);
  }

  #trackQuotaDeleted(path: string, node: DataNode): void {
    const limited = toLimitedPath(getParentPath(path));
    if (limited !== null && getNodeName(path) === limitsName) this.#limited.delete(limited);
    this.#addToQuota(path, -node.dataLength, -1);
  }

  #addToQuota(path: string, bytes: number, count: number): void {
    const limited = findQuotaPath(this.#limited, path);
    if (limited === null) return;
    const node = this.nodes.get(getStatsPath(limited));
    if (node === undefined) return;
    const track = parseQuota(node.data?.toString("utf8") ?? "");
    track.bytes += bytes;
    track.count += count;
    node.data = Buffer.from(formatQuota(track), "utf8");
  }

  /** Counts the subtree again. This is rare: a quota was set, or a snapshot loaded. */
  #recount(limited: string): void {
    const node = this.nodes.get(getStatsPath(limited));
    if (node === undefined) return;
    const track = parseQuota("");
    track.bytes = 0;
    track.count = 0;
    const waiting = this.nodes.has(limited) ? [limited] : [];
    while (waiting.length > 0) {
      const path = must(waiting.pop(), "a path to count");
      const counted = must(this.nodes.get(path), "a child of the tree");
      track.count++;
      track.bytes += counted.dataLength;
      for (const name of counted.children ?? []) waiting.push(`${path}/${name}`);
    }
    node.data = Buffer.from(formatQuota(track), "utf8");
  }
}

function computeOwner(txn: TxnOf<"create">, sessionId: SessionId): bigint {
  if (txn.type === opCode.createContainer) return containerOwner;
  if (txn.type === opCode.createTtl) return txn.ttlMs > 0 ? encodeTtlOwner(txn.ttlMs) : 0n;
  return txn.ephemeral ? sessionId : 0n;
}
