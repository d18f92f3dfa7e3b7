/** Tests which nodes the page calls by their names. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { listNodeNames } from "../../../../src/web/ui/log-folders.ts";

it("a node is shown by name only if it has its own loopback address", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "here", name: "ui" });
  const listNames = async () => {
    for (const [index, host] of ["127.0.0.1", "127.0.0.2", "127.0.0.1", "lab-pc-7"].entries()) {
      const folder = `/cluster/node${index + 1}/conf`;
      await runtime.fs.makeDirectory(folder);
      await runtime.fs.writeFile(`${folder}/storm.yaml`, Buffer.from(`storm.local.hostname: "${host}"\n`));
    }
    return listNodeNames(runtime, { clusterFolder: "/cluster" });
  };
  assert.deepEqual(await world.finish(listNames(), { what: "the names" }), [{ name: "node2", host: "127.0.0.2" }]);
});
