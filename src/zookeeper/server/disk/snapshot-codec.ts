/**
 * Reads and writes the body of a snapshot: sessions, access lists, nodes, and a closing "/". Snapshot files contain
 * these bytes, and learners get them as SNAP. Source: SerializeUtils, DataTree.serialize of ZooKeeper 3.8.
 */
import {
  JuteError,
  JuteReader,
  JuteUnderflow,
  JuteWriter,
  readAcls,
  type SessionId,
  writeAcls,
  type Zxid,
} from "../../../platform/wire/zookeeper/index.ts";
import { DataNode } from "../tree/data-node.ts";
import { DataTree } from "../tree/data-tree.ts";
import type { SnapshotImage } from "./database.ts";

/** The size at which a chunk is emitted. */
const defaultChunkBytes = 64 * 1024;
/** A node's data may be as long as the longest accepted packet. A larger length means damage. */
const fieldBytesMax = 256 * 1024 * 1024;
const endMark = "/";

/**
 * Returns the image with this `zxid`, in pieces of about 64 KiB. When it is read over several turns it is fuzzy: it may
 * or may not contain changes made meanwhile, so the transactions after `zxid` must be applied to it. Nodes created
 * after `zxid` are omitted, because the replay creates them, and a path that is deleted and recreated meanwhile would
 * appear twice.
 */
export function* serializeImage(
  { tree, sessions }: Pick<SnapshotImage, "tree"> & { readonly sessions: ReadonlyMap<SessionId, number> },
  zxid: Zxid,
  pieceBytes = defaultChunkBytes,
): Generator<Buffer, void, void> {
  const writer = new JuteWriter(pieceBytes + 4096);
  writer.int(sessions.size);
  for (const [id, timeoutMs] of sessions) writer.long(id).int(timeoutMs);
  writer.int(tree.acls.size);
  for (const [key, acl] of tree.acls.entries()) {
    writer.number(key);
    writeAcls(writer, acl);
  }
  for (const [path, node] of tree.nodes) {
    if (node.czxid > zxid) continue;
    writeNode(writer, path, node);
    if (writer.length >= pieceBytes) yield writer.flush();
  }
  writer.ustring(endMark);
  yield writer.flush();
}

function writeNode(writer: JuteWriter, path: string, node: DataNode): void {
  writer
    .ustring(path === "/" ? "" : path)
    .byteString(node.bytes)
    .number(node.aclKey);
  writer.number(node.czxid).number(node.mzxid).number(node.ctimeMs).number(node.mtimeMs);
  writer.int(node.version).int(node.cversion).int(node.aversion).long(node.owner).number(node.pzxid);
}

type Section = "sessions" | "lists" | "nodes" | "done";

/** Decodes a snapshot body from chunks of any size. Throws `JuteError` if it is malformed. */
export class SnapshotDecoder {
  readonly #tree = new DataTree();
  readonly #sessions = new Map<SessionId, number>();
  #pending: Buffer = Buffer.alloc(0);
  #section: Section = "sessions";
  #left = -1;

  constructor() {
    this.#tree.clear();
  }

  /** Returns null when more bytes are needed, or the bytes after the image. */
  push(bytes: Buffer): Buffer | null {
    const combined = this.#pending.length === 0 ? bytes : Buffer.concat([this.#pending, bytes]);
    const reader = new JuteReader(combined, 0, fieldBytesMax);
    let parsed = 0;
    try {
      while (this.#section !== "done") {
        this.#step(reader);
        parsed = reader.offset;
      }
    } catch (error) {
      if (!(error instanceof JuteUnderflow)) throw error;
      // A copy, since the caller may reuse the buffer of the piece.
      this.#pending = Buffer.from(combined.subarray(parsed));
      return null;
    }
    this.#tree.finishSnapshot();
    return combined.subarray(parsed);
  }

  get image(): SnapshotImage {
    if (this.#section !== "done") throw new JuteError("the snapshot is not complete");
    return { tree: this.#tree, sessions: this.#sessions };
  }

  #step(reader: JuteReader): void {
    if (this.#section === "nodes") {
      this.#readNode(reader);
    } else if (this.#left < 0) {
      this.#left = reader.int();
      if (this.#left < 0) throw new JuteError(`Unreasonable count = ${this.#left}`);
    } else if (this.#left === 0) {
      this.#section = this.#section === "sessions" ? "lists" : "nodes";
      this.#left = -1;
    } else {
      if (this.#section === "sessions") this.#readSession(reader);
      else this.#readList(reader);
      this.#left--;
    }
  }

  #readSession(reader: JuteReader): void {
    const id = reader.long();
    this.#sessions.set(id, reader.int());
  }

  #readList(reader: JuteReader): void {
    const key = reader.number();
    this.#tree.acls.restore(key, readAcls(reader) ?? []);
  }

  #readNode(reader: JuteReader): void {
    const path = reader.string("path");
    if (path === endMark) {
      this.#section = "done";
      return;
    }
    const bytes = reader.byteString();
    const aclKey = reader.number();
    const node = new DataNode(null, aclKey, 0, 0, 0n);
    node.bytes = bytes;
    node.czxid = reader.number();
    node.mzxid = reader.number();
    node.ctimeMs = reader.number();
    node.mtimeMs = reader.number();
    node.version = reader.int();
    node.cversion = reader.int();
    node.aversion = reader.int();
    node.owner = reader.long();
    node.pzxid = reader.number();
    if (!this.#tree.insertFromSnapshot(path === "" ? "/" : path, node)) {
      throw new JuteError(`Invalid Datatree, unable to find parent of ${path}`);
    }
  }
}
