/** Tests `storm-lab drpc` as a process: its output, its clients, and what waiting clients get when it ends. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { connectThrift, type ThriftClient } from "../../src/network/rpc/index.ts";
import {
  DistributedRPC,
  DistributedRPCInvocations,
  DRPCExecutionException,
} from "../../src/platform/wire/thrift/index.ts";
import { createTemporaryDirectory, startStormLab, timeouts, withDeadline } from "../kit/index.ts";
import { freePorts, startDRPCProcess } from "./drpc-process.ts";
import { runtime } from "./zookeeper-process.ts";

const host = "127.0.0.1";
const functionName = "exclamation";

it("the DRPC daemon serves clients and topologies without a cluster, and fails pending calls on SIGTERM", async () => {
  await using folder = await createTemporaryDirectory();
  await using child = startDRPCProcess(folder, freePorts);
  const { port, invocationsPort } = await child.ports;
  await using client = await connectThrift({ runtime, host, port, service: DistributedRPC });
  const service = DistributedRPCInvocations;
  await using topology = await connectThrift({ runtime, host, port: invocationsPort, service });
  const answered = client.calls.execute({ functionName, funcArgs: "hello" });
  const pushed = await topology.calls.fetchRequests({ functionName, max: 10, waitMs: 60_000 });
  const results = pushed.map(({ request_id, func_args }) => ({ request_id, result: `${func_args}!` }));
  await topology.calls.results({ results });
  assert.equal(await withDeadline(answered, timeouts.command, "the answer"), "hello!");
  await callFromAShell(`${host}:${port}`, topology.calls);
  const waiting = client.calls.execute({ functionName, funcArgs: "nobody" }).catch((error: unknown) => error);
  assert.equal((await topology.calls.fetchRequests({ functionName, max: 10, waitMs: 60_000 })).length, 1);
  child.process.signal("SIGTERM");
  const failure = await withDeadline(waiting, timeouts.command, "the end of the other call");
  assert.ok(DRPCExecutionException.is(failure), String(failure));
  assert.equal(failure.value.type, "SERVER_SHUTDOWN");
  await child.process.assertExit(143, timeouts.command);
});

async function callFromAShell(
  server: string,
  topology: ThriftClient<typeof DistributedRPCInvocations.methods>["calls"],
): Promise<void> {
  let isOver = false;
  const respond = async (): Promise<void> => {
    while (!isOver) {
      const requests = await topology.fetchRequests({ functionName, max: 10, waitMs: 1000 });
      const results = requests.map(({ request_id, func_args }) => ({ request_id, result: `${func_args}!` }));
      if (results.length > 0) await topology.results({ results });
    }
  };
  const answered = respond();
  await using call = startStormLab(["drpc", "call", functionName, "grüß dich", "--server", server]);
  await call.assertExit(0, timeouts.command);
  assert.equal(call.stdout, "grüß dich!\n");
  const args = ["drpc", "bench", "--clients", "4", "--calls", "100", "-o", "json", "--server", server];
  await using bench = startStormLab(args);
  await bench.assertExit(0, timeouts.command);
  assert.equal((JSON.parse(bench.stdout) as { calls: number }).calls, 100);
  await using nobody = startStormLab(["drpc", "call", "nobody", "--server", server]);
  await nobody.assertExit(6, timeouts.command);
  assert.match(nobody.stderr, /SL-DRPC-NO-FUNCTION .*\Wnobody\W/);
  isOver = true;
  await answered;
}
