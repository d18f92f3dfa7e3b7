/** Defines and encodes every ZooKeeper 3.8 client request, with its frame and header. */
import { assertNever } from "../../base/index.ts";
import { addWatchMode, opCode, specialXid, watcherType } from "./codes.ts";
import { JuteWriter } from "./jute.ts";
import { type Acl, type ConnectRequest, writeAcls, writeConnectRequest } from "./records.ts";

/** The watched paths by kind, for `setWatches`. */
export interface WatchPaths {
  readonly data: readonly string[];
  readonly exist: readonly string[];
  readonly child: readonly string[];
  readonly persistent: readonly string[];
  readonly persistentRecursive: readonly string[];
}

/** A part of a `multi`. */
export type MultiOperation =
  | CreateRequest
  | { readonly op: "delete"; readonly path: string; readonly version: number }
  | { readonly op: "setData"; readonly path: string; readonly data: Uint8Array | null; readonly version: number }
  | { readonly op: "check"; readonly path: string; readonly version: number };

/** A part of a `multiRead`. */
export type MultiReadOperation = { readonly op: "getData" | "getChildren"; readonly path: string };

export interface CreateRequest {
  /** `create` returns only the path, and `create2` also the stat. Containers and TTL nodes have their own requests. */
  readonly op: "create" | "create2" | "createContainer" | "createTtl";
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  /** A value of `createMode`. */
  readonly flags: number;
  /** The time to live, for `createTtl` only. */
  readonly ttlMs?: number;
}

interface ReadRequest {
  readonly op: "exists" | "getData" | "getChildren" | "getChildren2";
  readonly path: string;
  readonly watch: boolean;
}

interface PathRequest {
  readonly op: "getAcl" | "sync" | "getEphemerals" | "getAllChildrenNumber";
  readonly path: string;
}

export type ClientRequest =
  | MultiOperation
  | ReadRequest
  | PathRequest
  | { readonly op: "setAcl"; readonly path: string; readonly acl: readonly Acl[]; readonly version: number }
  | { readonly op: "multi"; readonly operations: readonly MultiOperation[] }
  | { readonly op: "multiRead"; readonly operations: readonly MultiReadOperation[] }
  | { readonly op: "addWatch"; readonly path: string; readonly mode: AddWatchMode }
  | { readonly op: "checkWatches" | "removeWatches"; readonly path: string; readonly type: WatcherType }
  | { readonly op: "reconfig"; readonly joining: string; readonly leaving: string; readonly members: string }
  | { readonly op: "whoAmI" | "ping" | "closeSession" }
  | { readonly op: "auth"; readonly scheme: string; readonly auth: Uint8Array }
  | { readonly op: "setWatches" | "setWatches2"; readonly relativeZxid: number; readonly watches: WatchPaths };

export type AddWatchMode = keyof typeof addWatchMode;
export type WatcherType = keyof typeof watcherType;
export type ClientOp = ClientRequest["op"];

/** Returns the xid that a request must carry. Returns null if the request takes the next xid of its connection. */
export function findFixedXid(op: ClientOp): number | null {
  if (op === "ping") return specialXid.ping;
  if (op === "auth") return specialXid.auth;
  return op === "setWatches" || op === "setWatches2" ? specialXid.setWatches : null;
}

/** Returns the frame's length, the request header and the record. */
export function encodeRequest(xid: number, request: ClientRequest): Buffer {
  const writer = new JuteWriter();
  writer.int(0).int(xid).int(opCode[request.op]);
  writeRequest(writer, request);
  return finishFrame(writer);
}

/** Encodes the connect request, which has no request header. */
export function encodeConnect(request: ConnectRequest): Buffer {
  const writer = new JuteWriter();
  writer.int(0);
  writeConnectRequest(writer, request);
  return finishFrame(writer);
}

function finishFrame(writer: JuteWriter): Buffer {
  writer.patchInt(0, writer.length - 4);
  return writer.take();
}

function writeRequest(writer: JuteWriter, request: ClientRequest): void {
  switch (request.op) {
    case "multi":
    case "multiRead":
      writeMulti(writer, request.operations);
      return;
    case "setAcl":
      writer.ustring(request.path);
      writeAcls(writer, request.acl);
      writer.int(request.version);
      return;
    case "addWatch":
      writer.ustring(request.path).int(addWatchMode[request.mode]);
      return;
    case "checkWatches":
    case "removeWatches":
      writer.ustring(request.path).int(watcherType[request.type]);
      return;
    case "reconfig":
      // The id −1 stands for whatever configuration is current.
      writer.ustring(request.joining).ustring(request.leaving).ustring(request.members).number(-1);
      return;
    case "auth":
      writer.int(0).ustring(request.scheme).buffer(request.auth);
      return;
    case "setWatches":
    case "setWatches2":
      writeSetWatches(writer, request.relativeZxid, request.watches, request.op === "setWatches2");
      return;
    case "whoAmI":
    case "ping":
    case "closeSession":
      return;
    default:
      writeNodeRequest(writer, request);
  }
}

type NodeRequest = MultiOperation | ReadRequest | PathRequest;

function writeNodeRequest(writer: JuteWriter, request: NodeRequest): void {
  writer.ustring(request.path);
  switch (request.op) {
    case "exists":
    case "getData":
    case "getChildren":
    case "getChildren2":
      writer.boolean(request.watch);
      return;
    case "getAcl":
    case "sync":
    case "getEphemerals":
    case "getAllChildrenNumber":
      return;
    case "delete":
    case "check":
      writer.int(request.version);
      return;
    case "setData":
      writer.buffer(request.data).int(request.version);
      return;
    case "create":
    case "create2":
    case "createContainer":
    case "createTtl":
      writer.buffer(request.data);
      writeAcls(writer, request.acl);
      writer.int(request.flags);
      if (request.op === "createTtl") writer.number(request.ttlMs ?? 0);
      return;
    default:
      assertNever(request);
  }
}

function writeMulti(writer: JuteWriter, operations: readonly (MultiOperation | MultiReadOperation)[]): void {
  for (const operation of operations) {
    writer.int(opCode[operation.op]).boolean(false).int(-1);
    writeNodeRequest(writer, isRead(operation) ? { ...operation, watch: false } : operation);
  }
  writer.int(-1).boolean(true).int(-1);
}

function isRead(operation: MultiOperation | MultiReadOperation): operation is MultiReadOperation {
  return operation.op === "getData" || operation.op === "getChildren";
}

function writeSetWatches(writer: JuteWriter, relativeZxid: number, watches: WatchPaths, second: boolean): void {
  const lists = [watches.data, watches.exist, watches.child];
  if (second) lists.push(watches.persistent, watches.persistentRecursive);
  writer.number(relativeZxid);
  for (const paths of lists) writer.vector(paths, (into, path) => into.ustring(path));
}
