/** Checks what `migrateCluster` decides before it changes anything, for a stopped cluster in a simulated world. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { parseClusterFile } from "../../../../provision/index.ts";
import { type MigrateOptions, migrateCluster } from "../../../../provision/migrate/index.ts";
import { listFiles, readTextIfExists } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { createCallbacks, createContext } from "./fixtures.ts";

const clusterFile = "/labs/clusters/classroom/cluster.yaml";
const text = "zookeeper: { servers: 1 }\n";
// Call this once in advance, because it lazily imports the schema, and virtual time does not wait for imports.
await parseClusterFile(text, null);

/** Runs the migration, and asserts that no file has changed and that the lock is released. */
async function migrateNothing(options: MigrateOptions) {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const context = createContext(world);
  const { fs } = context.runtime;
  const run = async () => {
    await fs.makeDirectory("/labs/clusters/classroom");
    await fs.writeFile(clusterFile, Buffer.from(text));
    try {
      return await migrateCluster(context, "classroom", options, createCallbacks([]));
    } finally {
      assert.deepEqual(await listFiles(fs, "/labs"), ["clusters/classroom/cluster.yaml"]);
      assert.equal(await readTextIfExists(fs, clusterFile), text);
    }
  };
  return world.finish(run(), { what: "migrate ends" });
}

describe("migrateCluster", () => {
  it("changes nothing when the cluster already has the engine", async () => {
    assert.deepEqual(await migrateNothing({ engine: "storm-lab", yes: true }), { outcome: "unchanged" });
  });

  it("changes nothing in a dry run, and returns the steps", async () => {
    const result = await migrateNothing({ engine: "apache-storm", zookeeper: "storm-lab", dryRun: true });
    assert.ok(result.outcome === "planned");
    const steps = result.plan.steps.map(({ en }) => en).join("\n");
    assert.match(
      steps,
      /^download Apache Storm .*\nstop nimbus .*\nchange .*: engine apache-storm, ZooKeeper storm-lab\nstart Apache Storm/,
    );
  });

  it("changes nothing when the user refuses the plan", async () => {
    await assert.rejects(migrateNothing({ engine: "apache-storm" }), /refused/);
  });
});
