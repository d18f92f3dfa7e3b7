/** Reads ZooKeeper's replies for a client: the record of each request, and the results of a multi. */
import type { ClientOp } from "./client-requests.ts";
import { opCode } from "./codes.ts";
import { JuteError, type JuteReader } from "./jute.ts";
import { readAcls, readIds, readStat, type Stat } from "./records.ts";

/** The result of one part of a multi or multiRead. */
export type MultiResult =
  | { readonly op: "create"; readonly path: string }
  | { readonly op: "create2" | "createContainer" | "createTtl"; readonly path: string; readonly stat: Stat }
  | { readonly op: "setData"; readonly stat: Stat }
  | { readonly op: "delete" | "check" }
  | { readonly op: "getData"; readonly data: Buffer | null; readonly stat: Stat }
  | { readonly op: "getChildren"; readonly children: string[] }
  /** `error` is an `errorCode`. It is 0 for an operation that was rolled back because a later one failed. */
  | { readonly op: "error"; readonly error: number };

const pathBytesMin = 4;
const readNothing = (): Readonly<Record<string, never>> => ({});
const readPathReply = (reader: JuteReader) => ({ path: reader.string("path") });
const readStatReply = (reader: JuteReader) => ({ stat: readStat(reader) });
const readCreateReply = (reader: JuteReader) => ({ ...readPathReply(reader), ...readStatReply(reader) });
const readDataReply = (reader: JuteReader) => ({ data: reader.buffer(), stat: readStat(reader) });
const readChildrenReply = (reader: JuteReader) => ({ children: readPaths(reader) });
const readMultiReply = (reader: JuteReader) => ({ results: readMulti(reader) });

const readers = {
  create: readPathReply,
  create2: readCreateReply,
  createContainer: readCreateReply,
  createTtl: readCreateReply,
  delete: readNothing,
  check: readNothing,
  exists: readStatReply,
  getData: readDataReply,
  setData: readStatReply,
  getAcl: (reader: JuteReader) => ({ acl: readAcls(reader) ?? [], stat: readStat(reader) }),
  setAcl: readStatReply,
  getChildren: readChildrenReply,
  getChildren2: (reader: JuteReader) => ({ ...readChildrenReply(reader), ...readStatReply(reader) }),
  sync: readPathReply,
  multi: readMultiReply,
  multiRead: readMultiReply,
  addWatch: readNothing,
  checkWatches: readNothing,
  removeWatches: readNothing,
  reconfig: readDataReply,
  whoAmI: (reader: JuteReader) => ({ ids: readIds(reader) }),
  getEphemerals: (reader: JuteReader) => ({ paths: readPaths(reader) }),
  getAllChildrenNumber: (reader: JuteReader) => ({ count: reader.int() }),
  ping: readNothing,
  closeSession: readNothing,
  auth: readNothing,
  setWatches: readNothing,
  setWatches2: readNothing,
} satisfies { readonly [Op in ClientOp]: (reader: JuteReader) => object };

/** The record that follows a reply header without an error, by request. */
export type ClientReplies = { readonly [Op in ClientOp]: Readonly<ReturnType<(typeof readers)[Op]>> };

/** Reads what follows the reply header. Throws `JuteError` when the bytes are malformed. */
export function readReply<Op extends ClientOp>(op: Op, reader: JuteReader): ClientReplies[Op] {
  return readers[op](reader) as ClientReplies[Op];
}

function readPaths(reader: JuteReader): string[] {
  return reader.vector(pathBytesMin, (from) => from.string("path"));
}

function readMulti(reader: JuteReader): MultiResult[] {
  const parts: MultiResult[] = [];
  for (;;) {
    const type = reader.int();
    const done = reader.boolean();
    reader.int();
    if (done) return parts;
    if (type === opCode.error) parts.push({ op: "error", error: reader.int() });
    else parts.push(readPart(type, reader));
  }
}

const writeOps = ["create", "create2", "createContainer", "createTtl", "delete", "setData", "check"] as const;
const readOps = ["getData", "getChildren"] as const;

function readPart(type: number, reader: JuteReader): MultiResult {
  const op = [...writeOps, ...readOps].find((each) => opCode[each] === type);
  if (op === undefined) throw new JuteError(`a multi answers with the unknown operation ${type}`);
  return { op, ...readers[op](reader) } as MultiResult;
}
