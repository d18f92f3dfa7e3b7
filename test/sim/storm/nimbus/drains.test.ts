/** A command that is killed while it drains a topology must not leave it deactivated. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../../src/platform/base/index.ts";
import { NimbusClient } from "../../../../src/storm/client/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { DrainLease, drainLeaseMs } from "../../../../src/storm/drain/index.ts";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture } from "./nimbus-fixture.ts";

/** Starts a cluster, and a command that drains its topology. */
async function startDrain() {
  const fixture = new NimbusFixture(1);
  const nimbus = fixture.startNimbus();
  fixture.startSupervisor("s1");
  await fixture.until(() => nimbus.leads, "nimbus leads");
  await fixture.submit("wc", buildWordCountThrift(), { "topology.workers": 1 });
  const id = must((await fixture.finish(fixture.state.listTopologyIds()))[0], "the topology");
  const { runtime, pid } = fixture.world.start({ host: "laptop", name: "stop" });
  const command = { kill: () => fixture.world.kill(pid) };
  const { calls } = new NimbusClient({ runtime, conf: new StormConf({ "nimbus.seeds": ["n1"] }) });
  const lease = new DrainLease(runtime, calls, await fixture.finish(calls.getTopologyInfo({ id })));
  await fixture.finish(lease.deactivate());
  const readStatus = async (afterMs = 2 * drainLeaseMs) => {
    await fixture.world.run({ forMs: afterMs });
    return (await fixture.finish(fixture.state.getStormBase(id)))?.status;
  };
  return { fixture, nimbus, command, lease, readStatus };
}

describe("a drained topology", () => {
  it("stays inactive while its command runs, and is active once that has finished", async () => {
    const { fixture, lease, readStatus } = await startDrain();
    assert.equal(await readStatus(), "INACTIVE");
    await fixture.finish(lease.release());
    assert.equal(await readStatus(0), "ACTIVE");
  });

  it("is activated after its command was killed", async () => {
    const { command, readStatus } = await startDrain();
    command.kill();
    assert.equal(await readStatus(), "ACTIVE");
  });

  it("is activated by the next nimbus", async () => {
    const { fixture, nimbus, command, readStatus } = await startDrain();
    command.kill();
    nimbus.kill();
    const next = fixture.startNimbus();
    await fixture.until(() => next.leads, "the next nimbus leads");
    assert.equal(await readStatus(), "ACTIVE");
  });

  it("is active after a rebalance that outlasts the lease", async () => {
    const { fixture, command, readStatus } = await startDrain();
    await fixture.call((calls) => calls.rebalance({ name: "wc", options: { wait_secs: 20 } }));
    command.kill();
    assert.equal(await readStatus(), "ACTIVE");
  });

  it("stays inactive if the user has deactivated it meanwhile", async () => {
    const { fixture, lease, readStatus } = await startDrain();
    await fixture.call((calls) => calls.deactivate({ name: "wc" }));
    await fixture.finish(lease.release());
    assert.equal(await readStatus(), "INACTIVE");
  });
});
