/** Checks that stored data with another format number is refused, and stays untouched. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { loadCluster, type ProvisionContext, withClusterLock } from "../../../provision/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { ClassStore } from "../../../src/teaching/classroom/index.ts";
import { ProgressFile } from "../../../src/teaching/lab-engine/index.ts";
import { createContext } from "../provision/migrate/fixtures.ts";

type Use = (context: ProvisionContext, folder: string) => Promise<unknown>;

const cluster = { "cluster.yaml": "unknown: true\n", format: "1\n" };
const cases: readonly (readonly [action: string, files: Record<string, string>, use: Use])[] = [
  ["reading a cluster", cluster, (context) => loadCluster(context, "old")],
  [
    "changing a cluster",
    cluster,
    (context, folder) => withClusterLock(context, "old", () => context.runtime.fs.remove(`${folder}/format`)),
  ],
  [
    "opening a student's progress",
    { "events.ndjson": '{"v":1,"lab":"01"}\n{"v":1,' },
    ({ runtime }, folder) => ProgressFile.open(runtime, folder),
  ],
  ["opening a class", { "class.json": '{"v":1}\n' }, ({ runtime }, folder) => ClassStore.open(runtime, folder)],
];

for (const [action, files, use] of cases)
  it(`${action} in an older format fails, and changes no file`, () => {
    const world = new SimulatedWorld({ seed: 1 });
    const run = async (context: ProvisionContext) => {
      const { fs } = context.runtime;
      const folder = `${context.home}/clusters/old`;
      await fs.makeDirectory(folder);
      for (const [name, text] of Object.entries(files)) await fs.writeFile(`${folder}/${name}`, Buffer.from(text));
      await assert.rejects(use(context, folder), {
        code: "SL-DATA-FORMAT",
        message: /format 1,.* format \d+$/,
      });
      assert.deepEqual(await fs.list(folder), Object.keys(files));
      for (const [name, text] of Object.entries(files))
        assert.equal(new TextDecoder().decode(await fs.readFile(`${folder}/${name}`)), text);
    };
    return world.finish(run(createContext(world)), { what: "the test" });
  });
