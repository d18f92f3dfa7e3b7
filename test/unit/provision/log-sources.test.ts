import assert from "node:assert/strict";
import { it } from "node:test";
import { layoutCluster } from "../../../provision/cluster/compute-layout.ts";
import { defaultSpec, logSources, type ProvisionContext } from "../../../provision/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

it("a topology's name selects the logs of its last submission, even after a restart of nimbus", async () => {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "a", name: "logs" });
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the test ends" });
  for (const [node, id] of [
    ["node2", "wc-9-100"],
    ["node2", "wc-1-200"],
    ["node2", "wc-2-200"],
    ["node3", "wc-2-200"],
  ])
    await finish(runtime.fs.makeDirectory(`/clusters/c/${node}/logs/workers-artifacts/${id}/6700`));
  const sources = await finish(
    logSources({ runtime } as ProvisionContext, layoutCluster(defaultSpec, "/clusters/c", true), "wc"),
  );
  assert.deepEqual(
    sources.map(({ name }) => name),
    ["node2:6700 wc-2-200", "node3:6700 wc-2-200"],
  );
});

it("a worker's metrics file counts as a log once a consumer has written to it", async () => {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "a", name: "logs" });
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the test ends" });
  for (const [port, text] of Object.entries({ 6700: "", 6701: "seen 6" })) {
    const folder = `/clusters/c/node2/logs/workers-artifacts/wc-1-200/${port}`;
    await finish(runtime.fs.makeDirectory(folder));
    await finish(runtime.fs.writeFile(`${folder}/worker.log.metrics`, Buffer.from(text)));
  }
  const sources = await finish(
    logSources({ runtime } as ProvisionContext, layoutCluster(defaultSpec, "/clusters/c", true), "wc"),
  );
  assert.deepEqual(
    sources.map(({ name }) => name),
    ["node2:6700 wc-1-200 (Java)", "node2:6701 wc-1-200 (Java)", "node2:6701 wc-1-200 (metrics)"],
  );
});
