/** Answers calls at a DRPC server like a topology of storm-lab, and reconnects after an outage. */
import { connectThrift } from "../../src/network/rpc/index.ts";
import { DistributedRPCInvocations } from "../../src/platform/wire/thrift/index.ts";
import { runtime } from "./zookeeper-process.ts";

export interface Responder extends AsyncDisposable {
  /** Drops the connection and its pending calls, and reconnects immediately. */
  disconnect(): Promise<void>;
}

const retryMs = 20;

export function startResponder(
  invocationsPort: number,
  functionName: string,
  getResult: (args: string) => string,
): Responder {
  const over = new AbortController();
  let current: { close(): Promise<void> } | null = null;
  const serve = async (): Promise<void> => {
    const options = { runtime, host: "127.0.0.1", port: invocationsPort, service: DistributedRPCInvocations };
    await using connection = await connectThrift(options);
    current = connection;
    const { calls } = connection;
    for (;;) {
      const requests = await calls.fetchRequests({ functionName, max: 1024, waitMs: 30_000 });
      for (const results of toBatches(
        requests.map(({ request_id, func_args }) => ({ request_id, result: getResult(func_args) })),
      ))
        calls.results({ results }).catch(() => {});
    }
  };
  const loop = async (): Promise<void> => {
    while (!over.signal.aborted) {
      await serve().catch(() => {});
      if (!over.signal.aborted) await new Promise<void>((resolve) => runtime.timers.after(retryMs, resolve));
    }
  };
  const ended = loop();
  return {
    disconnect: async () => current?.close(),
    async [Symbol.asyncDispose]() {
      over.abort();
      await current?.close();
      await ended;
    },
  };
}

/** Splits results into batches. A long result gets its own batch, because messages have a maximum size. */
function toBatches<T extends { readonly result: string }>(results: readonly T[]): T[][] {
  const long = results.filter(({ result }) => result.length > longResult);
  const short = results.filter(({ result }) => result.length <= longResult);
  return [...(short.length === 0 ? [] : [short]), ...long.map((result) => [result])];
}

const longResult = 500;
