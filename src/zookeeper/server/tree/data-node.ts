/** One node of the tree in memory. The owner field tells ephemeral nodes, containers and TTL nodes apart. */
import { errorCode, type Stat } from "../../../platform/wire/zookeeper/index.ts";

export class DataNode {
  /**
   * The data, with one character for each byte. Thousands of small nodes would need five times the memory with Buffers.
   * Null means no data, which clients can tell from empty data.
   */
  bytes: string | null;
  /** A key of the ACL table. */
  aclKey: number;
  czxid: number;
  mzxid: number;
  pzxid: number;
  ctimeMs: number;
  mtimeMs: number;
  version: number;
  /** The number of children ever created. Clients see 2·creations − children as the cversion. */
  cversion: number;
  aversion: number;
  /** A session id, or one of the two special forms below. */
  owner: bigint;
  /** The children's names; null while there was never a child, which saves a set for each leaf. */
  children: Set<string> | null = null;

  constructor(data: Buffer | null, aclKey: number, zxid: number, timeMs: number, owner: bigint) {
    this.bytes = data === null ? null : data.toString("latin1");
    this.aclKey = aclKey;
    this.czxid = zxid;
    this.mzxid = zxid;
    this.pzxid = zxid;
    this.ctimeMs = timeMs;
    this.mtimeMs = timeMs;
    this.version = 0;
    this.cversion = 0;
    this.aversion = 0;
    this.owner = owner;
  }

  get data(): Buffer | null {
    return this.bytes === null ? null : Buffer.from(this.bytes, "latin1");
  }

  set data(data: Buffer | null) {
    this.bytes = data === null ? null : data.toString("latin1");
  }

  get dataLength(): number {
    return this.bytes === null ? 0 : this.bytes.length;
  }

  get childCount(): number {
    return this.children === null ? 0 : this.children.size;
  }

  stat(): Stat {
    const numChildren = this.childCount;
    return {
      czxid: this.czxid,
      mzxid: this.mzxid,
      ctimeMs: this.ctimeMs,
      mtimeMs: this.mtimeMs,
      version: this.version,
      cversion: this.cversion * 2 - numChildren,
      aversion: this.aversion,
      ephemeralOwner: isSession(this.owner) ? this.owner : 0n,
      dataLength: this.dataLength,
      numChildren,
      pzxid: this.pzxid,
    };
  }
}

/** The stored owner of container nodes, −2⁶³. */
export const containerOwner = -0x8000_0000_0000_0000n;
const ttlMark = 0xff00_0000_0000_0000n;
/** The maximum TTL, which must fit into 40 bits of the owner field. */
export const ttlMsMax = 2 ** 40 - 1;

export function encodeTtlOwner(ttlMs: number): bigint {
  return BigInt.asIntN(64, ttlMark | BigInt(ttlMs));
}

export function isContainer(owner: bigint): boolean {
  return owner === containerOwner;
}

/** Recognizes a TTL node by the top byte 0xff, which no session id has because server ids end at 254. */
export function isTtl(owner: bigint): boolean {
  return BigInt.asUintN(64, owner) >> 56n === 0xffn;
}

export function decodeTtlMs(owner: bigint): number {
  return Number(BigInt.asUintN(40, owner));
}

/** Returns whether the owner is a session: the node is then ephemeral and may have no children. */
export function isSession(owner: bigint): boolean {
  return owner !== 0n && owner !== containerOwner && !isTtl(owner);
}

export function getParentPath(path: string): string {
  const slash = path.lastIndexOf("/");
  return slash <= 0 ? "/" : path.slice(0, slash);
}

export function getNodeName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/**
 * Returns `errorCode.ok` or `badArguments`, like PathUtils.validatePath. A path begins with a slash and does not end
 * with one. It has no empty, `.` or `..` part, no control characters, no surrogates or private-use characters, and
 * nothing from U+FFF0 to U+FFFF.
 */
export function checkPath(path: string): number {
  if (path === "/") return errorCode.ok;
  if (path.length === 0 || path.charCodeAt(0) !== 47 || path.charCodeAt(path.length - 1) === 47) {
    return errorCode.badArguments;
  }
  for (let index = 0; index < path.length; index++) {
    if (isForbidden(path.charCodeAt(index))) return errorCode.badArguments;
  }
  if (path.includes("//")) return errorCode.badArguments;
  if (path.includes("/.") && path.split("/").some((element) => element === "." || element === "..")) {
    return errorCode.badArguments;
  }
  return errorCode.ok;
}

function isForbidden(unit: number): boolean {
  return (
    unit < 0x20 ||
    (unit >= 0x7f && unit <= 0x9f) ||
    (unit >= 0xd800 && unit <= 0xf8ff) ||
    (unit >= 0xfff0 && unit <= 0xffff)
  );
}
