/** Checks that a project gets the libraries that Maven gives it in an IDE, in the same order, and without Storm. */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import { describe, it } from "node:test";
import { buildJavaSources } from "../../../src/java/build/index.ts";
import type { BuildEvent } from "../../../src/java/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

function formatNames(coordinates: string): string {
  const tags = ["groupId", "artifactId", "version"];
  return coordinates
    .split(":")
    .map((part, index) => `<${tags[index]}>${part}</${tags[index]}>`)
    .join("");
}

function formatDependencies(...all: string[]): string {
  return `<dependencies>${all.map((each) => `<dependency>${formatNames(each)}</dependency>`).join("")}</dependencies>`;
}

/** Builds a program that uses this class. Returns the file names of its libraries, and what is reported as missing. */
async function build(className: string, pom: string, parent = "") {
  await using lab = await createClusterHome();
  await warmHome(lab.home);
  const path = lab.directory.join("all", "app");
  await mkdir(path, { recursive: true });
  await writeFile(`${path}/../pom.xml`, `<project>${formatNames("a:all:1")}${parent}</project>`);
  await writeFile(
    `${path}/pom.xml`,
    `<project><parent>${formatNames("a:all:1")}</parent><artifactId>app</artifactId>${pom}</project>`,
  );
  await writeFile(
    `${path}/Main.java`,
    `import ${className};
    public class Main { ${className.split(".").at(-1)} used; public static void main(String[] args) {} }`,
  );
  const missing: string[] = [];
  const onEvent = (event: BuildEvent) => {
    if (event.type === "artifactMissing") missing.push(`${event.artifact.artifact} ${event.artifact.release}`);
  };
  const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
  const { jars } = await buildJavaSources(
    { runtime, labHome: lab.home, onEvent },
    { command: "local", path, argv: [] },
  );
  return { names: jars.map((jar) => basename(jar, ".jar")), missing };
}

describe("the pom of a project", { skip: interopSkipped }, () => {
  it("keeps the order of its libraries", async () => {
    for (const scala of [
      ["2.9.2", "2.10"],
      ["2.10", "2.9.2"],
    ]) {
      const pom = formatDependencies(...scala.map((each) => `org.apache.kafka:kafka_${each}:0.8.1.1`));
      const { names } = await build("kafka.Kafka", pom);
      assert.deepEqual(
        names.flatMap((name) => /^kafka_(.*)-/.exec(name)?.[1] ?? []),
        scala,
      );
    }
  });

  it("includes its old Storm's transitive dependencies, but not that Storm or its logging", async () => {
    const pom = formatDependencies("org.apache.storm:storm-core:0.9.1-incubating");
    const { names, missing } = await build("com.netflix.curator.RetryPolicy", pom);
    assert.ok(names.includes("curator-client-1.0.1"));
    assert.deepEqual([names.filter((name) => /^(storm|logback|slf4j|kryo)/.test(name)), missing], [[], []]);
  });

  it("may have a parent that needs libraries which Maven Central lacks", async () => {
    const parent = `<parent>${formatNames("org.apache.storm:storm:0.9.5")}</parent>`;
    const { names } = await build(
      "org.apache.curator.RetryPolicy",
      formatDependencies("org.apache.curator:curator-framework"),
      parent,
    );
    assert.ok(names.includes("curator-framework-2.5.0"));
  });

  it("gets the released version of a SNAPSHOT that its parent declares, and runs no Maven extension", async () => {
    const parent = `<properties><v>0.10.0-SNAPSHOT</v></properties><modules><module>gone</module></modules>
      <dependencyManagement>${formatDependencies(`org.apache.storm:storm-kafka:\${v}`)}</dependencyManagement>
      <build><extensions><extension>${formatNames("org.example.storm-lab:gone:1")}</extension></extensions></build>`;
    const { names, missing } = await build(
      "storm.kafka.ZkHosts",
      formatDependencies("org.apache.storm:storm-kafka"),
      parent,
    );
    assert.deepEqual([names[0], missing], ["storm-kafka-0.10.0", ["storm-kafka 0.10.0"]]);
  });
});
