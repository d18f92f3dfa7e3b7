/**
 * Tests what `storm-lab migrate` prints before it changes anything. A real migration needs Java, and the access-log lab
 * tests it.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { exitCodes } from "../../src/platform/base/index.ts";
import { inOrder, repositoryRoot } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";

const small = "zookeeper: { servers: 1 } # small\nsupervisors: { count: 1, slots: 3 }\nui: { count: 0 }\n";

const shout = join(repositoryRoot, "test/kit", "shout-topology.ts");

describe("storm-lab migrate", () => {
  it("prints a plan, and changes nothing if Apache Storm cannot run one of the topologies", async () => {
    await using lab = await createClusterHome();
    const file = lab.directory.join("cluster.yaml");
    await writeFile(file, small);
    await lab.up();
    assert.match(await lab.run(["migrate", "storm-lab"]), /^.*\Wclassroom\W.* storm-lab\W.*\n$/);
    assert.match(await lab.run(["migrate", "java"], 2), /SL-COMMAND-VALUE/);

    await lab.run(["submit", join(repositoryRoot, "src/examples/word-count/topology.ts")]);
    const before = await lab.listProcesses();
    const plan = await lab.run(["migrate", "apache-storm", "--dry-run"]);
    assert.match(plan, /^.*\Wclassroom\W.* Apache Storm\n/);
    const download = /^(?=.*Maven Central).*Apache Storm [\d.]+.*\d MB\W$/;
    assert.match(
      plan,
      inOrder(download, "word-count", /cluster\.yaml\W.*apache-storm\W+ZooKeeper.* apache$/, /word-count$/),
    );

    assert.match(await lab.run(["migrate", "apache-storm", "--yes"], exitCodes.access), /SL-APACHE-EXPOSED/);

    await lab.run(["submit", shout, "own-grouping"]);
    const refusal = await lab.run(["migrate", "apache-storm", "--yes"], 10);
    assert.match(refusal, /SL-MIGRATE-LACKS Apache Storm .* shout\W/);
    assert.match(refusal, / {2}shout\W.*customGrouping/);
    const listDaemons = async () => (await lab.listProcesses()).filter(({ role }) => role !== "worker");
    // A configuration key that the daemons would reject must not cause any of them to be stopped.
    await writeFile(file, `${small}storm: { storm.meta.serialization.delegate: other }\n`);
    assert.match(await lab.run(["up", "--ports", "free"], 10), /SL-CONF-REFUSED (?=.*storm:).*cluster\.yaml/);
    assert.deepEqual(
      await listDaemons(),
      before.filter(({ role }) => role !== "worker"),
    );
    // `up` points to the command that can change the engine.
    await writeFile(file, `engine: apache-storm\n${small}`);
    assert.match(await lab.run(["up", "--ports", "free"], 5), /SL-CLUSTER-MOVED[\s\S]*storm-lab migrate apache-storm/);
  });
});
