/**
 * Sends requests through the package node-zookeeper-client, and turns its results into replies of the protocol.
 * Requests that the package lacks fail with "unimplemented".
 */

import {
  type Acl,
  type ClientRequest,
  errorCode,
  type MultiOperation,
  type MultiResult,
  opCode,
  type Stat,
} from "../../platform/wire/zookeeper/index.ts";
import { ACL, Id, type PackageAcl, type PackageClient, type PackageStat, type Watcher } from "./package-library.ts";
import type { Outcome } from "./session-adapter.ts";

export type OutcomeCallback = (outcome: Outcome<ClientRequest>) => void;

/** Sends one request. Throws synchronously if the package rejects an argument. */
export function sendThroughPackage(
  client: PackageClient,
  request: ClientRequest,
  watcher: Watcher,
  done: OutcomeCallback,
): void {
  switch (request.op) {
    case "exists":
    case "getData":
    case "getChildren":
    case "getChildren2":
      read(client, request, request.watch ? watcher : undefined, done);
      return;
    case "create":
    case "delete":
    case "setData":
      write(client, request, done);
      return;
    case "getAcl":
      client.getACL(request.path, (error, acls, stat) => {
        if (error) done(toFailure(error));
        else done(toSuccess({ acl: acls.map(fromPackageAcl), stat: toStat(stat) }));
      });
      return;
    case "setAcl":
      client.setACL(request.path, request.acl.map(toPackageAcl), request.version, (error, stat) =>
        done(error ? toFailure(error) : toSuccess({ stat: toStat(stat) })),
      );
      return;
    case "multi":
      multi(client, request.operations, (error, results) => done(error ? toFailure(error) : toSuccess({ results })));
      return;
    case "sync":
      // The package has no sync. A transaction that changes nothing also passes through the leader,
      // which is all that sync needs.
      multi(client, [{ op: "check", path: "/", version: -1 }], (error) =>
        done(error ? toFailure(error) : toSuccess({ path: request.path })),
      );
      return;
    default:
      done(unimplemented);
  }
}

/** Returns the `errorCode` of an error of the package. */
export function getErrorCode(error: Error): number {
  return "code" in error && typeof error.code === "number" ? error.code : errorCode.systemError;
}

export function readLong(bytes: Buffer): number {
  return Number(bytes.readBigInt64BE(0));
}

const unimplemented = { error: errorCode.unimplemented, reply: null } as const;

type Read = Extract<ClientRequest, { readonly watch: boolean }>;

function read(client: PackageClient, { op, path }: Read, watcher: Watcher | undefined, done: OutcomeCallback): void {
  if (op === "exists") {
    client.exists(path, watcher, (error, stat) => {
      if (error) done(toFailure(error));
      else done(stat === null ? { error: errorCode.noNode, reply: null } : toSuccess({ stat: toStat(stat) }));
    });
  } else if (op === "getData") {
    client.getData(path, watcher, (error, data, stat) =>
      done(error ? toFailure(error) : toSuccess({ data: data ?? null, stat: toStat(stat) })),
    );
  } else {
    client.getChildren(path, watcher, (error, children, stat) =>
      done(error ? toFailure(error) : toSuccess({ children, stat: toStat(stat) })),
    );
  }
}

type Write = Exclude<MultiOperation, { readonly op: "check" }>;

function write(client: PackageClient, request: Write, done: OutcomeCallback): void {
  if (request.op === "delete") {
    client.remove(request.path, request.version, (error) => done(error ? toFailure(error) : toSuccess({})));
  } else if (request.op === "setData") {
    if (request.data === null) done(unimplemented);
    else {
      client.setData(request.path, Buffer.from(request.data), request.version, (error, stat) =>
        done(error ? toFailure(error) : toSuccess({ stat: toStat(stat) })),
      );
    }
  } else if (request.op === "create") {
    const acl = request.acl.map(toPackageAcl);
    client.create(request.path, toBuffer(request.data), acl, request.flags, (error, path) =>
      done(error ? toFailure(error) : toSuccess({ path })),
    );
  } else done(unimplemented);
}

function multi(
  client: PackageClient,
  operations: readonly MultiOperation[],
  done: (error: Error | null, results: MultiResult[]) => void,
): void {
  const transaction = client.transaction();
  for (const part of operations) {
    if (part.op === "create") {
      transaction.create(part.path, toBuffer(part.data), part.acl.map(toPackageAcl), part.flags);
      continue;
    }
    if (part.op === "setData") transaction.setData(part.path, toBuffer(part.data), part.version);
    else if (part.op === "delete") transaction.remove(part.path, part.version);
    else if (part.op === "check") transaction.check(part.path, part.version);
    else throw new Error(`${part.op} is not part of protocol 3.4`);
    // Set the version directly, because the package would replace version 0 with "any version".
    const last = transaction.ops.at(-1);
    if (last !== undefined) last.version = part.version;
  }
  transaction.commit((error, results) => {
    // When there are results, the error only repeats them.
    if (results === undefined) done(error ?? new Error("no results"), []);
    else done(null, results.map(toMultiResult));
  });
}

function toMultiResult(result: {
  readonly type: number;
  readonly path?: string;
  readonly stat?: PackageStat;
  readonly err?: number;
}): MultiResult {
  if (result.path !== undefined) return { op: "create", path: result.path };
  if (result.stat !== undefined) return { op: "setData", stat: toStat(result.stat) };
  if (result.type === opCode.error) return { op: "error", error: result.err ?? errorCode.systemError };
  return { op: result.type === opCode.check ? "check" : "delete" };
}

function toStat(stat: PackageStat): Stat {
  return {
    czxid: readLong(stat.czxid),
    mzxid: readLong(stat.mzxid),
    ctimeMs: readLong(stat.ctime),
    mtimeMs: readLong(stat.mtime),
    version: stat.version,
    cversion: stat.cversion,
    aversion: stat.aversion,
    ephemeralOwner: stat.ephemeralOwner.readBigInt64BE(0),
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
    pzxid: readLong(stat.pzxid),
  };
}

function toPackageAcl({ perms, scheme, id }: Acl): PackageAcl {
  return new ACL(perms, new Id(scheme, id));
}

function fromPackageAcl({ permission, id }: PackageAcl): Acl {
  return { perms: permission, scheme: id.scheme, id: id.id };
}

function toBuffer(data: Uint8Array | null): Buffer | null {
  return data === null ? null : Buffer.from(data);
}

function toSuccess(reply: object): Outcome<ClientRequest> {
  return { error: errorCode.ok, reply } as Outcome<ClientRequest>;
}

function toFailure(error: Error): Outcome<ClientRequest> {
  return { error: getErrorCode(error), reply: null };
}
