/**
 * Turns a request into a transaction. It makes all of ZooKeeper's checks in their order, against the tree with all
 * pending changes. Standalone servers and leaders have one each. A refused request becomes a transaction of type error,
 * which also takes a zxid. This code is pure. Source: PrepRequestProcessor of ZooKeeper 3.8.
 */
import {
  type Acl,
  type CreateBody,
  createMode,
  encodeProposal,
  errorCode,
  JuteError,
  JuteReader,
  type MultiBody,
  type MultiPart,
  opCode,
  type PathVersionBody,
  type Proposal,
  permission,
  readCreateBody,
  readMultiParts,
  readPathVersion,
  readSetAclBody,
  readSetDataBody,
  type SetAclBody,
  type SetDataBody,
  type Txn,
} from "../../../platform/wire/zookeeper/index.ts";
import { type ChangeRecord, ChangeRecords } from "../tree/change-records.ts";
import { checkPath, containerOwner, encodeTtlOwner, getParentPath, isSession, ttlMsMax } from "../tree/data-node.ts";
import { type DataTree, isSpecialPath } from "../tree/data-tree.ts";
import { findQuotaPath, getLimitsPath, getStatsPath, parseQuota } from "../tree/quotas.ts";
import { checkAcl, fixupAcl } from "./auth.ts";
import type { ServerRequest } from "./request.ts";
import type { SessionTracker } from "./session-tracker.ts";

export interface PreparerOptions {
  /** zookeeper.extendedTypesEnabled allows TTL nodes. Default false. */
  readonly extendedTypesEnabled: boolean;
  /** zookeeper.enforceQuota: writes above a hard limit are refused. Default false. */
  readonly enforceQuota: boolean;
  /** zookeeper.skipACL. Default false. */
  readonly skipAcl: boolean;
}

/** Refuses a request with this code. Only `Preparer` throws and catches it. */
class RequestRejected extends Error {
  readonly code: number;
  constructor(code: number) {
    super(`refused with ${code}`);
    this.code = code;
  }
}

interface PrepareContext {
  readonly request: ServerRequest;
  readonly zxid: number;
  readonly timeMs: number;
}

export class Preparer {
  readonly #tree: DataTree;
  readonly #sessions: SessionTracker;
  readonly #options: PreparerOptions;
  readonly #records: ChangeRecords;

  constructor(tree: DataTree, sessions: SessionTracker, options: PreparerOptions) {
    this.#tree = tree;
    this.#sessions = sessions;
    this.#options = options;
    this.#records = new ChangeRecords(tree);
  }

  /** The number of paths with changes that are not applied yet. */
  get outstandingCount(): number {
    return this.#records.size;
  }

  /**
   * Converts a request to a proposal, and never throws for bad input. `zxid` must grow with each call; `timeMs` is the
   * wall clock.
   */
  prepare(request: ServerRequest, zxid: number, timeMs: number): Proposal {
    const step: PrepareContext = { request, zxid, timeMs };
    let txn: Txn;
    try {
      txn = this.#buildTxn(step);
    } catch (error) {
      txn = { kind: "error", type: opCode.error, error: getErrorCode(error) };
    }
    const type = txn.kind === "error" ? opCode.error : request.type;
    return encodeProposal({ clientId: request.sessionId, cxid: request.cxid, zxid, timeMs, type }, txn);
  }

  /** Discards the pending changes up to `zxid`, once the tree contains them. */
  onApplied(zxid: number): void {
    this.#records.onApplied(zxid);
  }

  #buildTxn(step: PrepareContext): Txn {
    const { body } = step.request;
    const reader = new JuteReader(body, 0, body.length);
    const { type } = step.request;
    switch (type) {
      case opCode.create:
      case opCode.create2:
      case opCode.createContainer:
      case opCode.createTtl:
        return this.#create(step, type, readCreateBody(reader, type));
      case opCode.delete:
        return this.#delete(step, readPathVersion(reader));
      case opCode.deleteContainer:
        return this.#deleteContainer(step, reader.string("path"));
      case opCode.setData:
        return this.#setData(step, readSetDataBody(reader));
      case opCode.setAcl:
        return this.#setAcl(step, readSetAclBody(reader));
      case opCode.check:
        return this.#check(step, readPathVersion(reader));
      case opCode.multi:
        return this.#multi(step, readMultiParts(reader));
      case opCode.createSession:
        return { kind: "createSession", type, timeoutMs: reader.int() };
      case opCode.closeSession:
        return this.#closeSession(step);
      case opCode.reconfig:
        throw new RequestRejected(errorCode.reconfigDisabled);
      default:
        throw new RequestRejected(errorCode.unimplemented);
    }
  }

  #preparePart(step: PrepareContext, part: MultiPart<MultiBody>): Txn {
    switch (part.type) {
      case opCode.delete:
        return this.#delete(step, part.body as PathVersionBody);
      case opCode.check:
        return this.#check(step, part.body as PathVersionBody);
      case opCode.setData:
        return this.#setData(step, part.body as SetDataBody);
      case opCode.getData:
      case opCode.getChildren:
        throw new JuteError("a read inside a multi of writes");
      default:
        return this.#create(step, part.type, part.body as CreateBody);
    }
  }

  #multi(step: PrepareContext, parts: readonly MultiPart<MultiBody>[]): Txn {
    let failed = false;
    const txns = parts.map((part): Txn => {
      if (failed) return { kind: "error", type: opCode.error, error: errorCode.runtimeInconsistency };
      try {
        return this.#preparePart(step, part);
      } catch (error) {
        failed = true;
        this.#records.rollBack(step.zxid);
        return { kind: "error", type: opCode.error, error: getErrorCode(error) };
      }
    });
    return { kind: "multi", type: opCode.multi, txns };
  }

  #checkSession(step: PrepareContext): void {
    const code = this.#sessions.check(step.request.sessionId, step.request.owner);
    if (code !== errorCode.ok) throw new RequestRejected(code);
  }

  #record(path: string, zxid: number): ChangeRecord {
    const record = this.#records.get(path, zxid);
    if (record === null) throw new RequestRejected(errorCode.noNode);
    return record;
  }

  #checkAcl(acl: readonly Acl[], perms: number, step: PrepareContext): void {
    if (this.#options.skipAcl) return;
    const code = checkAcl(acl, perms, step.request.ids);
    if (code !== errorCode.ok) throw new RequestRejected(code);
  }

  #fixupAcl(acl: readonly Acl[] | null, step: PrepareContext): readonly Acl[] {
    const fixed = fixupAcl(acl, step.request.ids);
    if (fixed === null) throw new RequestRejected(errorCode.invalidAcl);
    return fixed;
  }

  #create(step: PrepareContext, type: number, body: CreateBody): Txn {
    const owner = this.#computeOwner(step, body);
    this.#checkSession(step);
    if (!body.path.includes("/") || body.path.includes("\0")) throw new RequestRejected(errorCode.badArguments);
    const acl = this.#fixupAcl(body.acl, step);
    const parent = this.#record(getParentPath(body.path), step.zxid);
    this.#checkAcl(parent.acl, permission.create, step);
    const path = isSequential(body.flags) ? body.path + formatSequenceSuffix(parent.cversion) : body.path;
    requirePath(path);
    if (this.#records.get(path, step.zxid) !== null) throw new RequestRejected(errorCode.nodeExists);
    if (isSession(parent.owner)) throw new RequestRejected(errorCode.noChildrenForEphemerals);
    const dataBytes = body.data?.length ?? 0;
    this.#checkQuota(path, dataBytes, 1);
    const parentCversion = parent.cversion + 1;
    const { zxid } = step;
    this.#records.add({ ...parent, zxid, cversion: parentCversion, childCount: parent.childCount + 1 });
    this.#records.add({
      zxid,
      path,
      exists: true,
      owner,
      version: 0,
      cversion: 0,
      aversion: 0,
      childCount: 0,
      acl,
      dataBytes,
    });
    const ephemeral = isSession(owner);
    const ttlMs = Math.max(0, body.ttlMs);
    return { kind: "create", type, path, data: body.data, acl, ephemeral, parentCversion, ttlMs };
  }

  /** Returns the owner field of a node in this mode. Refuses modes and TTLs that are not allowed. */
  #computeOwner(step: PrepareContext, body: CreateBody): bigint {
    const { flags, ttlMs } = body;
    if (!Number.isInteger(flags) || flags < createMode.persistent || flags > createMode.persistentSequentialWithTtl) {
      throw new RequestRejected(errorCode.badArguments);
    }
    const withTtl = flags === createMode.persistentWithTtl || flags === createMode.persistentSequentialWithTtl;
    if (withTtl && !this.#options.extendedTypesEnabled) throw new RequestRejected(errorCode.unimplemented);
    if (withTtl ? ttlMs <= 0 || ttlMs > ttlMsMax : ttlMs >= 0) throw new RequestRejected(errorCode.badArguments);
    if (withTtl) return encodeTtlOwner(ttlMs);
    if (flags === createMode.container) return containerOwner;
    const ephemeral = flags === createMode.ephemeral || flags === createMode.ephemeralSequential;
    return ephemeral ? step.request.sessionId : 0n;
  }

  #delete(step: PrepareContext, body: PathVersionBody): Txn {
    this.#checkSession(step);
    const { path, version } = body;
    if (!path.includes("/") || path.includes("\0") || isSpecialPath(path))
      throw new RequestRejected(errorCode.badArguments);
    const parent = this.#record(getParentPath(path), step.zxid);
    this.#checkAcl(parent.acl, permission.delete, step);
    const node = this.#record(path, step.zxid);
    requireVersion(node.version, version);
    if (node.childCount > 0) throw new RequestRejected(errorCode.notEmpty);
    this.#recordDelete(step, node, parent);
    return { kind: "delete", type: opCode.delete, path };
  }

  #deleteContainer(step: PrepareContext, path: string): Txn {
    if (isSpecialPath(path)) throw new RequestRejected(errorCode.badArguments);
    const node = this.#record(path, step.zxid);
    if (node.childCount > 0) throw new RequestRejected(errorCode.notEmpty);
    if (isSession(node.owner)) throw new RequestRejected(errorCode.badVersion);
    this.#recordDelete(step, node, this.#record(getParentPath(path), step.zxid));
    return { kind: "delete", type: opCode.deleteContainer, path };
  }

  #recordDelete(step: PrepareContext, node: ChangeRecord, parent: ChangeRecord): void {
    const { zxid } = step;
    this.#records.add({ ...parent, zxid, childCount: parent.childCount - 1 });
    this.#records.add({ ...node, zxid, exists: false });
  }

  #setData(step: PrepareContext, body: SetDataBody): Txn {
    this.#checkSession(step);
    const { path, data } = body;
    requirePath(path);
    const node = this.#record(path, step.zxid);
    this.#checkAcl(node.acl, permission.write, step);
    const dataBytes = data?.length ?? 0;
    this.#checkQuota(path, dataBytes - node.dataBytes, 0);
    const version = requireVersion(node.version, body.version);
    this.#records.add({ ...node, zxid: step.zxid, version, dataBytes });
    return { kind: "setData", type: opCode.setData, path, data, version };
  }

  #setAcl(step: PrepareContext, body: SetAclBody): Txn {
    this.#checkSession(step);
    const { path } = body;
    requirePath(path);
    const acl = this.#fixupAcl(body.acl, step);
    const node = this.#record(path, step.zxid);
    this.#checkAcl(node.acl, permission.admin, step);
    const version = requireVersion(node.aversion, body.version);
    this.#records.add({ ...node, zxid: step.zxid, aversion: version, acl });
    return { kind: "setAcl", type: opCode.setAcl, path, acl, version };
  }

  #check(step: PrepareContext, body: PathVersionBody): Txn {
    this.#checkSession(step);
    const { path } = body;
    requirePath(path);
    const node = this.#record(path, step.zxid);
    this.#checkAcl(node.acl, permission.read, step);
    return { kind: "check", type: opCode.check, path, version: requireVersion(node.version, body.version) };
  }

  /** Skips the session check, because the server itself sends this request when a session expires. */
  #closeSession(step: PrepareContext): Txn {
    const { sessionId } = step.request;
    const paths = [...this.#records.listEphemerals(sessionId)];
    for (const path of paths) {
      const node = this.#records.get(path, step.zxid);
      const parent = this.#records.get(getParentPath(path), step.zxid);
      if (node !== null && parent !== null) this.#recordDelete(step, node, parent);
    }
    this.#sessions.setClosing(sessionId);
    return { kind: "closeSession", type: opCode.closeSession, paths };
  }

  #checkQuota(path: string, bytes: number, count: number): void {
    if (!this.#options.enforceQuota) return;
    const limited = findQuotaPath(this.#tree.limitedPaths, path);
    if (limited === null) return;
    const limits = parseQuota(this.#tree.get(getLimitsPath(limited))?.data?.toString("utf8") ?? "");
    const used = parseQuota(this.#tree.get(getStatsPath(limited))?.data?.toString("utf8") ?? "");
    const tooMany = count > 0 && limits.countHardLimit > -1 && used.count + count > limits.countHardLimit;
    const tooLarge = bytes > 0 && limits.byteHardLimit > -1 && used.bytes + bytes > limits.byteHardLimit;
    if (tooMany || tooLarge) throw new RequestRejected(errorCode.quotaExceeded);
  }
}

function getErrorCode(error: unknown): number {
  if (error instanceof RequestRejected) return error.code;
  if (error instanceof JuteError) return errorCode.marshallingError;
  throw error;
}

function requirePath(path: string): void {
  if (checkPath(path) !== errorCode.ok) throw new RequestRejected(errorCode.badArguments);
}

/** Checks the expected version, and returns the next version. −1 matches any version. */
function requireVersion(current: number, expected: number): number {
  if (expected !== -1 && expected !== current) throw new RequestRejected(errorCode.badVersion);
  return current + 1;
}

function isSequential(flags: number): boolean {
  return (
    flags === createMode.persistentSequential ||
    flags === createMode.ephemeralSequential ||
    flags === createMode.persistentSequentialWithTtl
  );
}

/** Formats a signed int like Java's `%010d`. */
function formatSequenceSuffix(count: number): string {
  return count < 0 ? `-${String(-count).padStart(9, "0")}` : String(count).padStart(10, "0");
}
