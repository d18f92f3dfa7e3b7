/**
 * Compiles storm-lab's own Java sources into dist/java, for machines that have only a JRE. `npm run release` and
 * `npm run test:all` run it. It needs a JDK and Maven, so it is not part of the build.
 */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "../src/platform/base/paths.ts";
import { createRealRuntime, getPackageFolder } from "../src/runtime/index.ts";
import { findLocalJava, javaMin } from "../src/software/index.ts";
import { compileSupportJar, findSupportSources, type SupportJar, supportJars } from "../src/software/javac/index.ts";
import { fetchKafka } from "./interop/apache-kafka-jars.ts";
import { fetchStormJars } from "./interop/apache-storm-jars.ts";

const runtime = createRealRuntime({ name: "java-jars", self: { command: [] } });
const java = await findLocalJava(runtime);
if (typeof java === "string") throw new Error(`the jars need JDK ${javaMin} or later`);
const classPath = [await fetchStormJars(), join(await fetchKafka(), "lib")].flatMap((folder) =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".jar"))
    .map((name) => join(folder, name)),
);
const output = join(getPackageFolder(), "dist", "java");
rmSync(output, { recursive: true, force: true });
mkdirSync(output, { recursive: true });
for (const jar of Object.keys(supportJars) as SupportJar[]) {
  const { paths, releasedJar } = await findSupportSources(runtime.fs, jar);
  writeFileSync(releasedJar, await compileSupportJar(runtime, `${java.home}/bin/java`, paths, classPath));
  process.stdout.write(`${releasedJar}\n`);
}
