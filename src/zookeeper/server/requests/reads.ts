/**
 * Answers requests from the server's own memory: reads, and everything about watches. It is synchronous, and does not
 * copy the tree. Source: FinalRequestProcessor of ZooKeeper 3.8.
 */

import {
  type Acl,
  addWatchMode,
  errorCode,
  type Id,
  type JuteReader,
  type JuteWriter,
  opCode,
  type PathWatchBody,
  permission,
  readMultiParts,
  readPathNumber,
  readPathWatch,
  readSetWatches,
  type SessionId,
  writeAcls,
  writeStat,
} from "../../../platform/wire/zookeeper/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { ZooConfig } from "../config/config.ts";
import type { DataNode } from "../tree/data-node.ts";
import type { DataTree } from "../tree/data-tree.ts";
import type { Watcher, WatchTable } from "../tree/watch-table.ts";
import { checkAcl, getUserName } from "./auth.ts";
import { writeEndOfParts, writePartHeader } from "./replies.ts";

export interface ReadContext {
  readonly runtime: Pick<Runtime, "log">;
  readonly tree: DataTree;
  readonly watches: WatchTable;
  readonly skipAcl: boolean;
  readonly config: Pick<ZooConfig, "multiReadOpsMax" | "multiReadBytesMax">;
}

/** The connection that sent the read request. */
export interface Reader extends Watcher {
  readonly sessionId: SessionId;
  readonly ids: readonly Id[];
}

/** Returns whether `executeRead` handles the operation. */
export function isRead(type: number): boolean {
  return readOps.has(type);
}

/** Operations whose reply is only a header. */
export function hasHeaderOnlyReply(type: number): boolean {
  return (
    type === opCode.setWatches ||
    type === opCode.setWatches2 ||
    type === opCode.checkWatches ||
    type === opCode.removeWatches
  );
}

type ReadOp = (context: ReadContext, reader: Reader, body: JuteReader, into: JuteWriter) => number;

/** Writes the reply's record and returns `ok`, or returns an error code; the record written so far is then invalid. */
export function executeRead(
  context: ReadContext,
  type: number,
  reader: Reader,
  body: JuteReader,
  into: JuteWriter,
): number {
  const op = readOps.get(type);
  return op === undefined ? errorCode.unimplemented : op(context, reader, body, into);
}

const readOps = new Map<number, ReadOp>([
  [opCode.exists, exists],
  [opCode.getData, (context, reader, body, into) => getData(context, reader, readPathWatch(body), true, into)],
  [opCode.getChildren, (context, reader, body, into) => getChildren(context, reader, readPathWatch(body), false, into)],
  [opCode.getChildren2, (context, reader, body, into) => getChildren(context, reader, readPathWatch(body), true, into)],
  [opCode.getAcl, getAcl],
  [opCode.getAllChildrenNumber, getAllChildrenNumber],
  [opCode.getEphemerals, getEphemerals],
  [opCode.multiRead, multiRead],
  [opCode.setWatches, (context, reader, body) => setWatches(context, reader, body, false)],
  [opCode.setWatches2, (context, reader, body) => setWatches(context, reader, body, true)],
  [opCode.addWatch, addWatch],
  [opCode.checkWatches, (context, reader, body) => checkWatches(context, reader, body)],
  [opCode.removeWatches, (context, reader, body) => removeWatches(context, reader, body)],
  [opCode.whoAmI, whoAmI],
  [opCode.sasl, refuseSasl],
]);

function isAllowed(context: ReadContext, reader: Reader, acl: readonly Acl[], perms: number): boolean {
  return context.skipAcl || checkAcl(acl, perms, reader.ids) === errorCode.ok;
}

function isReadable(context: ReadContext, reader: Reader, node: DataNode): boolean {
  return isAllowed(context, reader, context.tree.getAcl(node), permission.read);
}

function exists(context: ReadContext, reader: Reader, body: JuteReader, into: JuteWriter): number {
  const { path, watch } = readPathWatch(body);
  if (path.includes("\0")) return errorCode.badArguments;
  const node = context.tree.get(path);
  if (node !== undefined && !isReadable(context, reader, node)) return errorCode.noAuth;
  if (watch) context.watches.addData(path, reader);
  if (node === undefined) return errorCode.noNode;
  writeStat(into, node.stat());
  return errorCode.ok;
}

function getData(
  context: ReadContext,
  reader: Reader,
  request: PathWatchBody,
  withStat: boolean,
  into: JuteWriter,
): number {
  const node = context.tree.get(request.path);
  if (node === undefined) return errorCode.noNode;
  if (!isReadable(context, reader, node)) return errorCode.noAuth;
  if (request.watch) context.watches.addData(request.path, reader);
  into.byteString(node.bytes);
  if (withStat) writeStat(into, node.stat());
  return errorCode.ok;
}

function getChildren(
  context: ReadContext,
  reader: Reader,
  request: PathWatchBody,
  withStat: boolean,
  into: JuteWriter,
): number {
  const node = context.tree.get(request.path);
  if (node === undefined) return errorCode.noNode;
  if (!isReadable(context, reader, node)) return errorCode.noAuth;
  if (request.watch) context.watches.addChild(request.path, reader);
  into.int(node.childCount);
  for (const name of node.children ?? []) into.ustring(name);
  if (withStat) writeStat(into, node.stat());
  return errorCode.ok;
}

/** Clients without the admin permission do not see the hashes of digest ids. */
function getAcl(context: ReadContext, reader: Reader, body: JuteReader, into: JuteWriter): number {
  const node = context.tree.get(body.string("path"));
  if (node === undefined) return errorCode.noNode;
  const acl = context.tree.getAcl(node);
  if (!isAllowed(context, reader, acl, permission.read | permission.admin)) return errorCode.noAuth;
  const full = isAllowed(context, reader, acl, permission.admin);
  writeAcls(
    into,
    full ? acl : acl.map((entry) => (entry.scheme === "digest" ? { ...entry, id: maskDigest(entry.id) } : entry)),
  );
  writeStat(into, node.stat());
  return errorCode.ok;
}

function maskDigest(digestId: string): string {
  return `${digestId.slice(0, Math.max(0, digestId.indexOf(":")))}:x`;
}

function getAllChildrenNumber(context: ReadContext, reader: Reader, body: JuteReader, into: JuteWriter): number {
  const path = body.string("path");
  const node = context.tree.get(path);
  if (node === undefined) return errorCode.noNode;
  if (!isReadable(context, reader, node)) return errorCode.noAuth;
  let count = path === "/" ? context.tree.nodes.size - 1 : 0;
  if (path !== "/") for (const other of context.tree.nodes.keys()) if (other.startsWith(`${path}/`)) count++;
  into.int(count);
  return errorCode.ok;
}

function getEphemerals(context: ReadContext, reader: Reader, body: JuteReader, into: JuteWriter): number {
  const prefix = body.ustring()?.trim() ?? "";
  const own = [...(context.tree.ephemerals.get(reader.sessionId) ?? [])];
  const all = prefix === "" || prefix === "/";
  into.vector(all ? own : own.filter((path) => path.startsWith(prefix)), (writer, path) => writer.ustring(path));
  return errorCode.ok;
}

/** Runs independent reads. As in ZooKeeper 3.9.7, the whole request fails as soon as it exceeds a limit. */
function multiRead(context: ReadContext, reader: Reader, body: JuteReader, into: JuteWriter): number {
  const { multiReadOpsMax, multiReadBytesMax } = context.config;
  const recordAt = into.length;
  const parts = readMultiParts(body);
  if (parts.some((part) => part.type !== opCode.getData && part.type !== opCode.getChildren))
    return errorCode.marshallingError;
  if (parts.length > multiReadOpsMax) return errorCode.badArguments;
  for (const part of parts) {
    const start = into.length;
    writePartHeader(into, part.type, errorCode.ok);
    const request = part.body as PathWatchBody;
    const error =
      part.type === opCode.getData
        ? getData(context, reader, request, true, into)
        : getChildren(context, reader, request, false, into);
    if (into.length - recordAt > multiReadBytesMax) return errorCode.badArguments;
    if (error === errorCode.ok) continue;
    into.truncate(start);
    writePartHeader(into, opCode.error, error);
    into.int(error);
  }
  writeEndOfParts(into);
  return errorCode.ok;
}

function setWatches(context: ReadContext, reader: Reader, body: JuteReader, withPersistent: boolean): number {
  context.watches.restore(context.tree, readSetWatches(body, withPersistent), reader);
  return errorCode.ok;
}

function addWatch(context: ReadContext, reader: Reader, body: JuteReader, into: JuteWriter): number {
  const { path, number: mode } = readPathNumber(body);
  if (mode !== addWatchMode.persistent && mode !== addWatchMode.persistentRecursive) return errorCode.badArguments;
  context.watches.addPersistent(path, reader, mode === addWatchMode.persistentRecursive);
  into.int(errorCode.ok);
  return errorCode.ok;
}

function checkWatches(context: ReadContext, reader: Reader, body: JuteReader): number {
  const { path, number: type } = readPathNumber(body);
  return context.watches.has(path, reader, type) ? errorCode.ok : errorCode.noWatcher;
}

function removeWatches(context: ReadContext, reader: Reader, body: JuteReader): number {
  const { path, number: type } = readPathNumber(body);
  return context.watches.remove(path, reader, type) ? errorCode.ok : errorCode.noWatcher;
}

function whoAmI(_context: ReadContext, reader: Reader, _body: JuteReader, into: JuteWriter): number {
  into.vector(reader.ids, (writer, id) => writer.ustring(id.scheme).ustring(getUserName(id)));
  return errorCode.ok;
}

/**
 * Rejects SASL by replying without a token, as ZooKeeper 3.10 does when SASL is disabled. The Java client then fails
 * with AuthFailed instead of reconnecting.
 */
function refuseSasl({ runtime }: ReadContext, _reader: Reader, _body: JuteReader, into: JuteWriter): number {
  runtime.log.error(
    "A client requested SASL, which this server does not support; remove the Client section from its JAAS file, or " +
      "start it with -Dzookeeper.sasl.client=false",
  );
  into.buffer(null);
  return errorCode.ok;
}
