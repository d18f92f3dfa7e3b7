/** Facts about requests that the session loop needs before it sends them. */
import type { ClientOp, ClientRequest } from "../../platform/wire/zookeeper/index.ts";

/** The maximum request size (jute.maxbuffer). A larger request would make the server disconnect on every retry. */
export const requestBytesMax = 0xfffff;

const reads: ReadonlySet<ClientOp> = new Set<ClientOp>([
  "exists",
  "getData",
  "getChildren",
  "getChildren2",
  "getAcl",
  "sync",
  "multiRead",
  "getEphemerals",
  "getAllChildrenNumber",
  "whoAmI",
]);

/** Returns true if the request changes nothing, so it may be sent again when its response was lost. */
export function isRead(request: ClientRequest): boolean {
  return reads.has(request.op);
}

/** Returns an upper bound for the packet's length: paths, data and a bound for the rest. */
export function countRequestBytes(request: ClientRequest): number {
  if (request.op === "multi" || request.op === "multiRead") {
    return request.operations.reduce((sum, part) => sum + countNodeBytes(part) + partOverheadBytes, 0);
  }
  return "path" in request ? countNodeBytes(request) : 0;
}

const partOverheadBytes = 9;
const headerAndLengthsBytes = 24;

function countNodeBytes(part: { readonly path: string; readonly data?: Uint8Array | null }): number {
  return headerAndLengthsBytes + Buffer.byteLength(part.path) + (part.data?.length ?? 0);
}
