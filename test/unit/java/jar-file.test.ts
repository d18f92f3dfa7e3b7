import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { readBuiltFor } from "../../../src/java/bridge/built-for.ts";
import { JarFile } from "../../../src/java/bridge/jar-file.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { zipFiles } from "../../../src/storm/user-code/index.ts";

function open(bytes: Uint8Array): Promise<JarFile> {
  const world = new SimulatedWorld({ seed: 1 });
  const { fs } = world.start({ host: "a" }).runtime;
  const opened = fs.writeFile("/app.jar", bytes).then(() => JarFile.open(fs, "/app.jar"));
  return world.finish(opened, { what: "the jar" });
}

async function createJar(files: Readonly<Record<string, string>>): Promise<JarFile> {
  return open(await zipFiles(new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]))));
}

describe("a jar in memory", () => {
  it("is copied with changed, added and dropped files", async () => {
    const jar = await createJar({ "词.txt": "a".repeat(500), changed: "old", dropped: "x" });
    const changes = new Map([
      ["changed", Buffer.from("new")],
      ["dropped", null],
      ["added", Buffer.from("more")],
    ]);
    const copy = await open(jar.copy(changes));
    const files = Object.fromEntries([...copy.names].map((name) => [name, copy.read(name)?.toString()]));
    assert.deepEqual(files, { "词.txt": "a".repeat(500), changed: "new", added: "more" });
  });

  it("reports its pom's Storm version, ignoring comments and exclusions, and none if its poms disagree", async () => {
    const storm = (version: string) => `<artifactId>storm-core</artifactId><version>${version}</version>`;
    const pom = (version: string) => `<dependency>${storm(version)}</dependency>`;
    const other =
      "<dependency><version>9</version><exclusions><artifactId>storm-core</artifactId></exclusions></dependency>";
    const project = (dependencies: string) => `<project><dependencies>${dependencies}</dependencies></project>`;
    const own = { "META-INF/maven/a/a/pom.xml": project(`<!-- ${pom("0.9.7")} -->${other}${pom("1.1.1")}`) };
    assert.equal(await readBuiltFor(await createJar(own)), "1.1.1");
    const second = { "META-INF/maven/b/b/pom.xml": project(pom("1.0.2")) };
    assert.equal(await readBuiltFor(await createJar({ ...own, ...second })), null);
  });
});
