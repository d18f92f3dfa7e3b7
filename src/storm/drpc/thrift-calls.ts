/**
 * The two Thrift services of a DRPC server: `execute` for clients, and the calls by which topologies fetch
 * requests and return results.
 */
import type { CallerConnection, Handlers } from "../../network/rpc/index.ts";
import type { DistributedRPC, DistributedRPCInvocations, DRPCRequest } from "../../platform/wire/thrift/index.ts";
import type { DRPC } from "./drpc.ts";
import { Fetcher, type Request } from "./request.ts";

export function createClientHandlers(drpc: DRPC): Handlers<typeof DistributedRPC.methods> {
  return {
    execute: ({ functionName, funcArgs = "" }, call) =>
      new Promise((onResult, onFailure) => {
        const request = drpc.execute(functionName, funcArgs, { onResult, onFailure });
        if (request !== null) call.onClientGone(() => drpc.cancel(request));
      }),
  };
}

export function createInvocationHandlers(drpc: DRPC): Handlers<typeof DistributedRPCInvocations.methods> {
  const fetchers = new WeakMap<CallerConnection, Fetcher>();
  const getFetcher = (connection: CallerConnection): Fetcher => {
    let fetcher = fetchers.get(connection);
    if (fetcher === undefined) {
      const created = new Fetcher();
      fetcher = created;
      fetchers.set(connection, created);
      connection.onGone(() => drpc.onFetcherGone(created));
    }
    return fetcher;
  };
  return {
    fetchRequest: ({ functionName }) => {
      const request = drpc.fetch(functionName);
      return request === null ? emptyRequest : toWireRequest(request);
    },
    fetchRequests: ({ functionName, max, waitMs }, { connection }) =>
      new Promise((resolve) => {
        const timeoutMs = clamp(waitMs, 1, waitMaxMs);
        drpc.poll(functionName, clamp(max, 1, fetchMax), timeoutMs, getFetcher(connection), (requests) =>
          resolve(requests.map(toWireRequest)),
        );
      }),
    result: ({ id, result = "" }) => drpc.result(id, result),
    results: ({ results }) => {
      for (const { request_id, result = "", failure } of results) {
        if (failure === undefined) drpc.result(request_id, result);
        else drpc.fail(request_id, failure);
      }
    },
    failRequest: ({ id }) => drpc.fail(id, null),
    failRequestV2: ({ id, e }) => drpc.fail(id, e),
  };
}

const emptyRequest: DRPCRequest = { func_args: "", request_id: "" };
const waitMaxMs = 60_000;
const fetchMax = 1024;

function toWireRequest({ id, args }: Request): DRPCRequest {
  return { func_args: args, request_id: id };
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
