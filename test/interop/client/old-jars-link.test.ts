/**
 * Checks whether jars built for older Storm versions link against Apache Storm 2.8.3. docs/java-programs.md lists these
 * cases.
 */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { apacheStormVersion } from "../../../scripts/interop/apache-storm-jars.ts";
import { commandTexts } from "../../../src/cli/index.ts";
import { linkJars } from "../../../src/java/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { startStormLab, testLanguage, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { buildOldJar, fetchOldStorm, fetchStorm1 } from "./old-storm/old-jars.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const getSource = (name: string) => join(import.meta.dirname, "old-storm", name);
const pom = `<project><properties><storm.version>1.1.1</storm.version></properties><dependencies><dependency>
  <groupId>org.apache.storm</groupId><artifactId>storm-core</artifactId><version>\${storm.version}</version>
</dependency></dependencies></project>`;
const plain = "class Plain { public static void main(String[] args) { new org.apache.storm.Config(); } }";

/** The jar, its main class, and what the error says: the version, the cause and the hint. Only one.jar has a pom. */
const refusals: readonly (readonly [string, string, string, RegExp, RegExp])[] = [
  ["zero", "Transactional", "1.2", /transactional\.TransactionalTopologyBuilder/, /TridentTopology/],
  ["one", "Json", "1.1.1", /^Json\.execute .*shade\.org\.json\.simple\.JSONValue, [^.]*$/, /import org\.json\.simple/],
  ["one", "Joda", "1.1.1", /shade\.org\.joda\.time\.DateTime, [^.]*$/, /java\.time/],
  ["one", "Transactional", "1.1.1", /transactional\.TransactionalTopologyBuilder/, /TridentTopology/],
  [
    "one",
    "Constructors",
    "1.1.1",
    /new NimbusClient\(Map, String, int\).*new LocalCluster\(Map\)/,
    /port, null.*LocalCluster\.Builder/,
  ],
  ["one", "Unlisted", "1.1.1", /^Unlisted\$1\.start .*Time\.startSimulating\(\), /, /Storm 2\.8\.3 .*pom\.xml/],
  ["two", "Json", "2.5", /shade\.org\.json\.simple\.JSONValue/, /import org\.json\.simple/],
  ["two", "Hook", "2.8.0", /^Hook .*IWorkerHook\.start/, /start\(Map, WorkerUserContext\)/],
];

describe("a jar for an older Storm", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  before(async () => {
    lab = await createClusterHome();
    await warmHome(lab.home);
    const { directory } = lab;
    await mkdir(directory.join("one/META-INF/maven/a/a"), { recursive: true });
    await writeFile(directory.join("one/META-INF/maven/a/a/pom.xml"), pom);
    await copyFile(getSource("library.java"), directory.join("Library.java"));
    const sources = [getSource("storm-1.java"), getSource("tutorial.java"), directory.join("Library.java")];
    await buildOldJar(directory.join("one"), await fetchStorm1(), sources);
    await buildOldJar(directory.join("zero"), await fetchOldStorm("0.9.7", ["storm-core"]), [
      getSource("storm-0-transactional.java"),
    ]);
    const storm2 = await fetchOldStorm("2.4.0", ["storm-client", "storm-shaded-deps"]);
    await buildOldJar(directory.join("two"), storm2, [getSource("storm-2.java")]);
    await writeFile(directory.join("Plain.java"), plain);
    await buildOldJar(directory.join("plain"), storm2, [directory.join("Plain.java")]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function link(jar: string, mainClass: string) {
    const warnings: string[] = [];
    const stormHome = join(lab.home, "apache", `apache-storm-${apacheStormVersion}`);
    await using linked = await linkJars(
      { runtime, labHome: lab.home, onEvent: (event) => event.type === "jarWarning" && warnings.push(event.text.en) },
      {
        jars: [lab.directory.join(`${jar}.jar`)],
        mainClass,
        java: "java",
        stormHome,
        stormVersion: apacheStormVersion,
      },
    );
    return { warnings, path: linked.paths[0] ?? "" };
  }

  for (const [jar, mainClass, version, why, hint] of refusals)
    it(`is refused with its Storm ${version}, the cause and the fix: ${mainClass}`, async () => {
      const message = new RegExp(`^${jar}\\.jar .*Storm ${RegExp.escape(version)} .*Storm 2\\.8\\.3$`);
      await assert.rejects(link(jar, mainClass), { code: "SL-JAR-LINK", message, why, hint });
    });

  it("is accepted without a warning if only unreachable code fails to link", async () => {
    assert.deepEqual((await link("one", "Harmless")).warnings, []);
    assert.deepEqual((await link("two", "ShutdownHook")).warnings, []);
  });

  it("gets only a warning if the missing class is used by a library, which may never need it", async () => {
    const { warnings } = await link("one", "UsesLibrary");
    assert.match(warnings.join(), /org\.example\.Library\.log .*joda\.time\.DateTime/);
  });

  it("adds the current methods to Trident's old emitters", async () => {
    assert.deepEqual((await link("two", "Opaque")).warnings, []);
    assert.deepEqual((await link("two", "Partitioned")).warnings, []);
  });

  it("is copied only if it needs the bridge, and the copy is deleted afterwards", async () => {
    assert.equal((await link("plain", "Plain")).path, lab.directory.join("plain.jar"));
    const { path, warnings } = await link("one", "OldCalls");
    assert.deepEqual([existsSync(path), warnings], [false, []]);
  });

  it("is refused by the command before Java starts, unless STORM_LAB_LINK_CHECK is warn", async () => {
    assert.match(await lab.run(["local", "two.jar", "Hook"], 3), /^✗ SL-JAR-LINK two\.jar /);
    const env = { STORM_LAB_HOME: lab.home, STORM_LAB_LINK_CHECK: "warn" };
    await using local = startStormLab(["local", "two.jar", "Hook"], { cwd: lab.directory.path, env });
    await local.assertExit(0, timeouts.command);
    assert.match(local.stderr, new RegExp(`^${commandTexts.warning[testLanguage]}.*Hook .*IWorkerHook\\.start`, "m"));
  });
});
