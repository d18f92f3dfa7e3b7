/**
 * Answers DRPC calls of `exclamation` without a topology. The first argument is the server's port. The second selects
 * whether the server pushes the calls, or this program polls like Storm's spout.
 */

import { connectThrift } from "../../src/network/rpc/index.ts";
import { DistributedRPCInvocations } from "../../src/platform/wire/thrift/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";

const functionName = "exclamation";
const [port = "", mode = "push"] = process.argv.slice(2);
const runtime = createRealRuntime({ name: "answerer", self: { command: [] } });
const { calls } = await connectThrift({
  runtime,
  host: "127.0.0.1",
  port: Number(port),
  service: DistributedRPCInvocations,
});
process.stdout.write("ready\n");
if (mode === "push") await push();
else await poll();

async function push(): Promise<never> {
  for (;;) {
    const requests = await calls.fetchRequests({ functionName, max: 1024, waitMs: 30_000 });
    const results = requests.map(({ request_id, func_args }) => ({ request_id, result: `${func_args}!` }));
    if (results.length > 0) calls.results({ results }).catch(() => {});
  }
}

/** Storm's spout sleeps for a millisecond when there is no call. */
async function poll(): Promise<never> {
  for (;;) {
    const { request_id: id, func_args } = await calls.fetchRequest({ functionName });
    if (id === "") await new Promise<void>((resolve) => runtime.timers.after(1, resolve));
    else calls.result({ id, result: `${func_args}!` }).catch(() => {});
  }
}
