import assert from "node:assert/strict";
import { it } from "node:test";
import { createTemporaryDirectory, startStormLab, timeouts } from "../kit/index.ts";
import { writeTopologyFile } from "./local-runs.ts";

const bolt = `prepare(conf, context, out) {
  super.prepare(conf, context, out);
  console.log("drink", conf.drink, String(conf["topology.workers"]));
}`;

for (const workers of [1, 2])
  it(`local -c overrides keys of the topology's conf, in ${workers} worker(s)`, async () => {
    await using folder = await createTemporaryDirectory();
    const file = await writeTopologyFile(folder, { bolt, conf: '{ drink: "water" }' });
    await using local = startStormLab(["local", "-c", "drink=tea", file, "--conf", `topology.workers=${workers}`]);
    await local.assertExit(0, timeouts.command);
    assert.match(local.stdout, new RegExp(`drink tea ${workers}`));
    assert.match(local.stdout, /local --conf \S*drink=tea/);
  });
