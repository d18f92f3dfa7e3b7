/** Tests `storm-lab up` with Apache's own programs. All commands for clusters must work with them too. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { olderApacheStormVersion } from "../../../scripts/interop/apache-storm-jars.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { assertEvery, eventually, repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { quickJava } from "./engine.ts";

const wordCount = join(repositoryRoot, "labs/02-word-count/solution/topology.ts");

describe("a cluster of Apache's daemons", { skip: interopSkipped }, () => {
  it("starts, runs a topology, is stopped and started by its scripts, and leaves no process after down", async () => {
    await using lab = await createClusterHome();
    const file = lab.directory.join("plan.yaml");
    // Use an older version, because the engine contract already tests the default one.
    const version = olderApacheStormVersion;
    const plan = `engine: apache-storm\napache: { storm: "${version}" }\nzookeeper: apache\nsupervisors: { count: 1 }\n${quickJava}`;
    await writeFile(file, plan);
    const args = ["up", "--file", file, "--ports", "free"];
    const got = await runSlowly(lab, args);
    assert.ok(got.includes(`get Apache Storm ${version} from Maven Central`), got);
    assert.match(await lab.run(["up"]), /^the cluster classroom is up: nothing to do\n/);
    assert.match(await lab.run(["status", "--exit-code"]), /✓ supervisors: 1 of 1/);

    await lab.run(["submit", wordCount]);
    const first = await findWorkerPid(lab);
    // Kill the worker as a student would. Storm's supervisor starts a new one.
    process.kill(first, "SIGKILL");
    await eventually(
      async () => ((await findWorkerPid(lab)) === first ? undefined : true),
      timeouts.cluster,
      "another worker",
    );
    const isLogged = async () => (await lab.run(["logs", "word-count"])).includes("[INFO]") || undefined;
    await eventually(isLogged, timeouts.cluster, "the log of a worker");

    await runScript(lab, "stop-all.sh");
    assertEvery(await lab.listProcesses(), ({ state }) => state === "stopped");
    await runScript(lab, "start-all.sh");
    await findWorkerPid(lab);
    await lab.run(["down", "--yes"]);
    await lab.assertNoneLeft();
  });

  it("moves a ZooKeeper between the engines with its data", async () => {
    await using lab = await createClusterHome();
    const small = lab.directory.join("plan.yaml");
    await writeFile(small, "zookeeper: { servers: 1, engine: storm-lab }\nsupervisors: { count: 0 }\n");
    await lab.up("--file", small);
    await lab.run(["zk", "create", "/kept", "yes"]);
    const own = `${lab.getFolder()}/cluster.yaml`;
    for (const engine of ["apache", "storm-lab"]) {
      const text = await readFile(own, "utf8");
      await writeFile(own, text.replace(/engine: [\w-]+/, `engine: ${engine}`));
      await runSlowly(lab, ["up", "--file", own]);
      assert.match(await lab.run(["zk", "get", "/kept"]), /yes/);
    }
  });
});

/** Runs a command with a long timeout, to allow for downloads and Java's startup. */
async function runSlowly(lab: ClusterHome, args: readonly string[]): Promise<string> {
  await using child = lab.start(args);
  await child.assertExit(0, timeouts.largeCluster);
  return child.stdout;
}

function findWorkerPid(lab: ClusterHome): Promise<number> {
  return eventually(
    async () => (await lab.listProcesses()).find(({ id }) => id.startsWith("worker"))?.pid ?? undefined,
    timeouts.cluster,
    "a worker",
  );
}

async function runScript(lab: ClusterHome, name: string): Promise<void> {
  await using child = startProcess(join(lab.getFolder(), name), [], {});
  await child.assertExit(0, timeouts.cluster);
}
