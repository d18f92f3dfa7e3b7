/** Runs the recipes of Curator 5.9.0 on three of storm-lab's servers, whose leader is killed meanwhile. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { fetchMavenJars } from "../../../scripts/interop/maven-jars.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { createTemporaryDirectory, startProcess, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { killLeader } from "./kill-leader.ts";

const version = "5.9.0";

test("Curator's lock, leader latch and cache hold while our ensemble loses its leader", {
  skip: interopSkipped,
}, async () => {
  const jars = await fetchMavenJars(`apache-curator-${version}`, [
    { group: "org.apache.curator", artifact: "curator-recipes", version },
  ]);
  await using directory = await createTemporaryDirectory();
  const ours = await startOurs(3, { config: [`maxSessionTimeout=${timeouts.command}`] });
  await using _ensemble = { [Symbol.asyncDispose]: () => ours.stop() };
  const program = join(import.meta.dirname, "curator-recipes.java");
  await using java = startProcess("java", [
    "-cp",
    join(jars, "*"),
    program,
    ours.connectString,
    directory.join("killed"),
  ]);
  await java.waitForLine(/^working$/, timeouts.cluster);
  await killLeader(ours);
  await writeFile(directory.join("killed"), "");
  await java.assertExit(0, timeouts.cluster);
  assert.deepEqual(java.stdout.trim().split("\n"), [
    "working",
    "leaders 1",
    "missing increments 0",
    "overlaps 0, lost sessions 0, all were suspended true",
  ]);
});
