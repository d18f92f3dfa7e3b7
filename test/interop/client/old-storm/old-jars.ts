/** Builds jars against the real jars of older Storms, with class files for Java 8. */
import { execFile } from "node:child_process";
import { copyFile, mkdir, readdir } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { fetchBareMavenJars, fetchMavenJars } from "../../../../scripts/interop/maven-jars.ts";
import { installJdk8 } from "../../../../scripts/windows/install.ts";
import { startProcess, timeouts, waitForOutput } from "../../../kit/index.ts";
import { buildJar } from "../../word-count-jar.ts";

const group = "org.apache.storm";

/** Returns the folder with Storm 1.1.1 and what it needs. Maven Central lacks ring-cors, which only Storm's UI uses. */
export function fetchStorm1(): Promise<string> {
  const without = [{ group: "ring-cors", artifact: "ring-cors" }];
  return fetchMavenJars("storm-core-1.1.1", [{ group, artifact: "storm-core", version: "1.1.1", without }]);
}

export function fetchOldStorm(version: string, artifacts: readonly string[]): Promise<string> {
  return fetchBareMavenJars(
    `${artifacts[0]}-${version}`,
    artifacts.map((artifact) => ({ group, artifact, version })),
  );
}

/** Builds `FOLDER.jar` from the sources and from the files that `folder` holds already. `storm`: a folder of jars. */
export async function buildOldJar(folder: string, storm: string, sources: readonly string[]): Promise<string> {
  await mkdir(folder, { recursive: true });
  await run(
    "javac",
    [
      "-nowarn",
      "-encoding",
      "UTF-8",
      "-proc:none",
      "-sourcepath",
      "",
      "--release",
      "8",
      "-d",
      folder,
      "-cp",
      join(storm, "*"),
      ...sources,
    ],
    folder,
  );
  return buildJar(`${folder}.jar`, folder, ["."]);
}

/**
 * Adds Storm 1.1.1 with its logging and its serializer to the classes in `folder`, as a pom without `provided` does.
 */
export async function buildFatJar(jar: string, folder: string): Promise<void> {
  const storm = await fetchStorm1();
  for (const name of await readdir(storm))
    if (/^(log4j|slf4j|kryo)/.test(name)) await run("jar", ["xf", join(storm, name)], folder);
  await copyFile(join(storm, "storm-core-1.1.1.jar"), jar);
  await run("jar", ["-u", "-M", "-0", "-f", jar, "."], folder);
}

/** Runs a class with its arguments on the old Storm in the folder `storm`, beside the jar. Returns the output. */
export function runOnJdk8(storm: string, jar: string, ...argv: string[]): Promise<string> {
  const cwd = dirname(jar);
  const args = [`-Djava.io.tmpdir=${cwd}`, "-cp", [join(storm, "*"), jar].join(delimiter), ...argv];
  // Replace the JVM options that the other tests use, because Java 8 does not support them.
  const env = { JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xverify:none -Dfile.encoding=UTF-8" };
  return waitForOutput(startProcess(join(installJdk8(), "bin", "java"), args, { cwd, env }), timeouts.job);
}

async function run(program: string, args: readonly string[], cwd: string): Promise<void> {
  await promisify(execFile)(program, args, { cwd, timeout: timeouts.command });
}
