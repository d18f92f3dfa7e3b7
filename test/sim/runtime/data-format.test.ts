/** Checks that stored data with a format number that this version does not know is refused. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { loadCluster } from "../../../provision/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { ProgressFile } from "../../../src/teaching/lab-engine/index.ts";
import { createContext } from "../provision/migrate/fixtures.ts";

const refusal = { code: "SL-DATA-FORMAT", message: /has format 99, but this storm-lab reads only format 1$/ };

function simulate(run: (context: ReturnType<typeof createContext>) => Promise<void>): Promise<void> {
  const world = new SimulatedWorld({ seed: 1 });
  return world.finish(run(createContext(world)), { what: "the test" });
}

it("a cluster folder in a different format is rejected before its files are read", () =>
  simulate(async (context) => {
    const { fs } = context.runtime;
    const folder = `${context.home}/clusters/later`;
    await fs.makeDirectory(folder);
    await fs.writeFile(`${folder}/cluster.yaml`, Buffer.from("unknown: true\n"));
    await fs.writeFile(`${folder}/format`, Buffer.from("99\n"));
    await assert.rejects(loadCluster(context, "later"), refusal);
  }));

it("a student's progress in a different format is rejected, not treated as empty", () =>
  simulate(async ({ runtime }) => {
    await runtime.fs.makeDirectory("/progress");
    await runtime.fs.writeFile("/progress/events.ndjson", Buffer.from('{"v":99,"lab":"01"}\n'));
    await assert.rejects(ProgressFile.open(runtime, "/progress"), refusal);
  }));
