/** Compiles storm-lab's own Java classes with the oldest JDK and the oldest Storm that it supports. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { it } from "node:test";
import { fetchStormJars } from "../../../../scripts/interop/apache-storm-jars.ts";
import { installJdk8 } from "../../../../scripts/windows/install.ts";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { compileSupportJar, findSupportSources } from "../../../../src/software/javac/index.ts";
import { interopSkipped } from "../../interop.ts";

for (const [jar, className] of [
  ["launcher", "Launcher"],
  ["bridge", "RemovedMethods"],
] as const)
  it(`JDK 8 compiles the ${jar} against Storm 2.3`, { skip: interopSkipped }, async () => {
    const runtime = createRealRuntime({ name: "test", self: { command: [] } });
    const { paths } = await findSupportSources(runtime.fs, jar);
    const stormJars = globSync(`${await fetchStormJars("2.3.0")}/*.jar`);
    const bytes = await compileSupportJar(runtime, `${installJdk8()}/bin/java`, paths, stormJars);
    assert.ok(bytes.includes(`stormlab/${jar}/${className}.class`));
  });
