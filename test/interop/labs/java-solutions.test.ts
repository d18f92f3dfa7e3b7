/** Runs the solution of a Java lab on Apache ZooKeeper. engines/solution-cases.ts runs others on Apache Storm. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { createTemporaryDirectory, startStormLab, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { linkStorm } from "../shared-storm.ts";
import { installLibraries, javaLabs, readSolution, writeFiles } from "./java-labs.ts";
import { javaSolutions, testedAlone } from "./java-solution-table.ts";

describe("the table of the Java solutions", () => {
  it("lists every Java lab", () => {
    const named = [...javaSolutions.map(({ lab }) => lab), ...Object.keys(testedAlone).map(Number)];
    assert.deepEqual(new Set(named), new Set(javaLabs.map(({ number }) => number)));
  });
});

it("lab 7 on Apache ZooKeeper: the second candidate leads when the first has ended", {
  skip: interopSkipped,
}, async () => {
  await using server = await startApacheZooKeeper({ config: ["maxSessionTimeout=10000"] });
  await using directory = await createTemporaryDirectory();
  const home = directory.join("home");
  await linkStorm(home);
  await installLibraries(home);
  const cwd = directory.join("lab");
  await writeFiles(await readSolution(7), cwd);
  // Only the address of the servers is changed, since the labs' own ports must stay free on this machine.
  const source = `${cwd}/src/main/java/org/example/Leader.java`;
  await writeFile(source, (await readFile(source, "utf8")).replace(/127\.0\.0\.1:2181[^"]*/, server.connectString));
  const start = (name: string) => startStormLab(["run", ".", name], { cwd, env: { STORM_LAB_HOME: home } });

  await using anna = start("anna");
  await anna.waitForLine(/^anna leads$/, timeouts.cluster);
  await using ben = start("ben");
  await ben.waitForLine(/^ben waits for candidate-0+$/, timeouts.cluster);
  anna.signal("SIGINT");
  await ben.waitForLine(/^ben leads$/, timeouts.command);
  ben.signal("SIGINT");
  await Promise.all([anna, ben].map((candidate) => candidate.exit(timeouts.reaction)));
});
