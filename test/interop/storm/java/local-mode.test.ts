/** Tests Java programs under `storm-lab local`: other machines cannot reach their LocalCluster, and a run does not end too early. */
import assert from "node:assert/strict";
import { mkdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import {
  apacheStormVersion,
  fetchStormJars,
  olderApacheStormVersion,
} from "../../../../scripts/interop/apache-storm-jars.ts";
import {
  createTemporaryDirectory,
  findFreePort,
  findListeningSockets,
  startStormLab,
  timeouts,
} from "../../../kit/index.ts";
import { interopSkipped } from "../../interop.ts";
import { buildJar, compileJava } from "../../word-count-jar.ts";

for (const version of [apacheStormVersion, olderApacheStormVersion])
  it(`a LocalCluster of Storm ${version} listens only on loopback`, { skip: interopSkipped }, async () => {
    await using folder = await createTemporaryDirectory();
    await mkdir(folder.join("storm"));
    await symlink(await fetchStormJars(version), folder.join("storm/lib"));
    const classes = await compileJava(folder.join("classes"), [join(import.meta.dirname, "own-cluster.java")]);
    const jar = await buildJar(folder.join("app.jar"), classes, ["."]);
    const env = { STORM_LAB_HOME: folder.join("home"), STORM_HOME: folder.join("storm") };
    const nimbusPort = await findFreePort();
    await using local = startStormLab(["local", jar, "OwnCluster", `${nimbusPort}`], { cwd: folder.path, env });
    const [, pid] = await local.waitForLine(/a word came in process (\d+)/, timeouts.largeCluster);
    const sockets = findListeningSockets(Number(pid));
    local.signal("SIGINT");
    await local.exit(timeouts.command);
    assert.deepEqual(
      sockets.map(({ isLoopback }) => isLoopback),
      [true, true, true, true],
      `ZooKeeper, nimbus and two workers: ${JSON.stringify(sockets)}`,
    );
    assert.doesNotMatch(local.stdout + local.stderr, /other machines can reach/);
  });

it("a local run waits for spouts and bolts that start slowly", { skip: interopSkipped }, async () => {
  await using folder = await createTemporaryDirectory();
  await mkdir(folder.join("storm"));
  await symlink(await fetchStormJars(), folder.join("storm/lib"));
  const classes = await compileJava(folder.join("classes"), [join(import.meta.dirname, "slow-start.java")]);
  const jar = await buildJar(folder.join("app.jar"), classes, ["."]);
  const env = { STORM_LAB_HOME: folder.join("home"), STORM_HOME: folder.join("storm") };
  await using local = startStormLab(["local", jar, "SlowStart"], { cwd: folder.path, env });
  await local.waitForLine(/executed storm$/, timeouts.largeCluster);
  await local.assertExit(0, timeouts.process);
});
