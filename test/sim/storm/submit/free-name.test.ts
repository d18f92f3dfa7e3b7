/** Tests the wait for a topology's name, against a nimbus that has one topology. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Handlers, serveThrift } from "../../../../src/network/rpc/index.ts";
import { Nimbus } from "../../../../src/platform/wire/thrift/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { NimbusClient } from "../../../../src/storm/client/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { requireFreeName } from "../../../../src/storm/submit/free-name.ts";
import type { SubmitEvent } from "../../../../src/storm/submit/index.ts";

/** The old topology has this status, and is gone after `goneAfterMs`. */
async function waitForName(status: string, goneAfterMs: number) {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "nimbus" });
  const startMs = world.nowMs;
  const old = { id: "a-1", name: "a", status, uptime_secs: 1, num_tasks: 1, num_executors: 1, num_workers: 1 };
  const handlers: Handlers<typeof Nimbus.methods> = {
    getLeader: () => ({ host: "nimbus", port: 6627, uptime_secs: 1, isLeader: true, version: "2.8.3" }),
    isTopologyNameAllowed: () => world.nowMs - startMs >= goneAfterMs,
    getClusterInfo: () => ({ supervisors: [], nimbuses: [], topologies: [old] }),
  };
  await world.finish(serveThrift({ runtime, port: 6627, service: Nimbus, handlers }), { what: "nimbus" });
  const client = new NimbusClient({ runtime, conf: new StormConf({ "nimbus.seeds": ["nimbus"] }) });
  const events: string[] = [];
  const onEvent = ({ type }: SubmitEvent) => events.push(type);
  const waiting = requireFreeName({ runtime, client, signal: new AbortController().signal, onEvent }, "a");
  const outcome = await world.finish(
    waiting.then(
      () => "free",
      ({ code }) => code,
    ),
    { what: "the name", deadlineMs: 240_000 },
  );
  return { outcome, seconds: Math.floor((world.nowMs - startMs) / 1000), events };
}

describe("requireFreeName", () => {
  it("refuses the name of a running topology at once", async () => {
    assert.deepEqual(await waitForName("ACTIVE", Infinity), {
      outcome: "SL-TOPOLOGY-NAME-TAKEN",
      seconds: 0,
      events: [],
    });
  });

  it("waits for a killed topology, and reports that once", async () => {
    assert.deepEqual(await waitForName("KILLED", 5000), { outcome: "free", seconds: 5, events: ["waitingForName"] });
  });

  it("gives up after three minutes", async () => {
    const { outcome, seconds } = await waitForName("KILLED", Infinity);
    assert.deepEqual([outcome, seconds], ["SL-TOPOLOGY-NAME-TAKEN", 180]);
  });
});
