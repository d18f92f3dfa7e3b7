/** Runs one jar on the old Storm that it was built for, with Java 8, and with storm-lab. Both must print the same. */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { fetchMavenJars } from "../../../scripts/interop/maven-jars.ts";
import { commandTexts } from "../../../src/cli/index.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { isSoak, startStormLab, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { buildOldJar, fetchStorm1, runOnJdk8 } from "./old-storm/old-jars.ts";

const getSource = (name: string) => join(import.meta.dirname, "old-storm", name);
const listSeen = (output: string) => output.match(/^seen .*$/gm) ?? [];
const storm010 = { group: "org.apache.storm", artifact: "storm-core", version: "0.10.2" };
const storms = [
  { version: "0.10.2", root: "backtype.storm", fetch: () => fetchMavenJars("whole-storm-core-0.10.2", [storm010]) },
  { version: "1.1.1", root: "org.apache.storm", fetch: fetchStorm1 },
];

describe("behaviour that changed in Storm 2", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  before(async () => {
    lab = await createClusterHome();
    await warmHome(lab.home);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  /** Runs the jar locally, and returns stdout and stderr. */
  async function runLocal(jar: string, mainClass: string): Promise<string> {
    await using local = startStormLab(["local", jar, mainClass], {
      env: { STORM_LAB_HOME: lab.home, STORM_JAR_JVM_OPTS: "-Xmx288m" },
    });
    await local.assertExit(0, timeouts.largeCluster);
    return local.stdout + local.stderr;
  }

  // The bridge has one set of old behaviours, and storm-0-programs-soak.test.ts covers the names of Storm 0.x.
  for (const { version, root, fetch } of isSoak ? storms : storms.slice(1))
    it(`is preserved for a jar that was built against Storm ${version}`, async () => {
      const storm = await fetch();
      const source = lab.directory.join(`${version}.java`);
      const template = await readFile(getSource("behaviour.java"), "utf8");
      const trident = `${root.replace("backtype.", "")}.trident`;
      await writeFile(source, template.replaceAll("STORM", root).replaceAll("TRIDENT", trident));
      const jar = await buildOldJar(lab.directory.join(version), storm, [source]);
      const expected = listSeen(await runOnJdk8(storm, jar, "Behaviour"));
      assert.equal(expected.length, 8, "aggregates, a conf, a changed list, an undeclared stream, and four tasks");
      const output = await runLocal(jar, "Behaviour");
      assert.deepEqual(listSeen(output), expected);
      assert.match(output, textPattern(commandTexts.oldStorm));
    });

  it("bounds the tuples and acks of a spout that never returns, and ends its wait at a kill", async () => {
    const jar = await buildOldJar(lab.directory.join("full"), await fetchStorm1(), [getSource("full-queue.java")]);
    const output = await runLocal(jar, "FullQueue");
    const [, lead, firstAck] = /^ahead by (\d+), first ack after (\d+)$/m.exec(output) ?? [];
    // The bolt's queue holds 32,768 tuples, and the outbox 1,024. With this heap, the inbox defers about 145,000 acks.
    assert.ok(Number(lead) < 35_000, output);
    assert.ok(Number(firstAck) > 131_072 && Number(firstAck) < 300_000, output);
    assert.match(output, /endless has not returned .* ack and fail are now called within emit/);
  });

  it("includes JAXB for a class that only catches its exception", async () => {
    const jar = await buildOldJar(lab.directory.join("jaxb"), await fetchStorm1(), [getSource("catches-jaxb.java")]);
    await runLocal(jar, "CatchesJaxb");
  });

  it("lets a scanner list the class path through Java 8's URLClassLoader", async () => {
    const jar = await buildOldJar(lab.directory.join("scan"), await fetchStorm1(), [getSource("scanner.java")]);
    assert.match(await runLocal(jar, "Scans"), /^found true$/m);
  });

  it("is not emulated for a Storm 2 jar, whose stateful bolt commits with two workers", async () => {
    const jar = await buildOldJar(lab.directory.join("state"), await fetchStormJars(), [getSource("stateful.java")]);
    const output = await runLocal(jar, "Checkpoints");
    assert.match(output, /^committed$/m);
    assert.doesNotMatch(output, textPattern(commandTexts.oldStorm));
  });
});
