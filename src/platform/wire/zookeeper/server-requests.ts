/** Reads request records for a server. The body is what follows the request header. */

import { opCode } from "./codes.ts";
import { JuteError, type JuteReader } from "./jute.ts";
import { readAcls } from "./records.ts";

/** One operation of a multi or multiRead, whose record is not read yet. */
export interface MultiPart<T> {
  readonly type: number;
  readonly body: T;
}
export type CreateBody = ReturnType<typeof readCreateBody>;
export type PathVersionBody = ReturnType<typeof readPathVersion>;
export type SetDataBody = ReturnType<typeof readSetDataBody>;
export type SetAclBody = ReturnType<typeof readSetAclBody>;
export type PathWatchBody = ReturnType<typeof readPathWatch>;
export type SetWatchesBody = ReturnType<typeof readSetWatches>;
export type MultiBody = CreateBody | PathVersionBody | SetDataBody | PathWatchBody;

/** A multi with more operations is refused as hostile. */
const multiPartsMax = 65_536;
const stringBytesMin = 4;

/** `flags` is a value of `createMode`. `ttlMs` is −1 except for createTtl. */
export function readCreateBody(reader: JuteReader, type: number) {
  const path = reader.string("path");
  const data = reader.buffer();
  const acl = readAcls(reader);
  const flags = reader.int();
  return { path, data, acl, flags, ttlMs: type === opCode.createTtl ? reader.number() : -1 };
}

export function readPathVersion(reader: JuteReader) {
  return { path: reader.string("path"), version: reader.int() };
}

export function readSetDataBody(reader: JuteReader) {
  const path = reader.string("path");
  const data = reader.buffer();
  return { path, data, version: reader.int() };
}

export function readSetAclBody(reader: JuteReader) {
  const path = reader.string("path");
  const acl = readAcls(reader);
  return { path, acl, version: reader.int() };
}

export function readPathWatch(reader: JuteReader) {
  return { path: reader.string("path"), watch: reader.boolean() };
}

/** `number` is the mode of addWatch, or the type of checkWatches and removeWatches. */
export function readPathNumber(reader: JuteReader) {
  return { path: reader.string("path"), number: reader.int() };
}

export function readAuthBody(reader: JuteReader) {
  reader.int();
  return { scheme: reader.ustring() ?? "", data: reader.buffer() ?? Buffer.alloc(0) };
}

export function readSetWatches(reader: JuteReader, withPersistent: boolean) {
  const readStrings = (): string[] => reader.vector(stringBytesMin, (from) => from.string("path"));
  return {
    relativeZxid: reader.number(),
    data: readStrings(),
    exist: readStrings(),
    child: readStrings(),
    persistent: withPersistent ? readStrings() : [],
    persistentRecursive: withPersistent ? readStrings() : [],
  };
}

/** Returns a multi's operations in order. Throws `JuteError` for an operation that no multi may have. */
export function readMultiParts(reader: JuteReader): MultiPart<MultiBody>[] {
  const parts: MultiPart<MultiBody>[] = [];
  for (;;) {
    const type = reader.int();
    const done = reader.boolean();
    reader.int();
    if (done) return parts;
    if (parts.length >= multiPartsMax) throw new JuteError("too many operations in a multi");
    parts.push({ type, body: readPartBody(reader, type) });
  }
}

function readPartBody(reader: JuteReader, type: number): MultiBody {
  switch (type) {
    case opCode.create:
    case opCode.create2:
    case opCode.createContainer:
    case opCode.createTtl:
      return readCreateBody(reader, type);
    case opCode.delete:
    case opCode.check:
      return readPathVersion(reader);
    case opCode.setData:
      return readSetDataBody(reader);
    case opCode.getData:
    case opCode.getChildren:
      return readPathWatch(reader);
    default:
      throw new JuteError(`Invalid type of op in a multi: ${type}`);
  }
}
