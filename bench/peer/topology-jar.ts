/** Builds the measured topologies in Java. */
import { execFile } from "node:child_process";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { fetchStorm1 } from "../../test/interop/client/old-storm/old-jars.ts";

const run = promisify(execFile);
const sources = fileURLToPath(new URL("java/", import.meta.url));

/** Builds all topologies for Storm 2 as one jar. */
export async function buildTopologyJar(folder: string): Promise<string> {
  const server = fileURLToPath(new URL("../../test/interop/drpc/stock-server.java", import.meta.url));
  const files = [...(await readdir(sources)).map((name) => join(sources, name)), server];
  return buildJar(folder, await fetchStormJars(), files);
}

/** Builds the shape `tutorial` against Storm 1.1.1. */
export async function buildTutorialJar(folder: string): Promise<string> {
  // Maven packs the project's pom, from which storm-lab reads the version.
  const pom = join(folder, "classes/META-INF/maven/org.example/tutorial/pom.xml");
  const storm = "<dependency><artifactId>storm-core</artifactId><version>1.1.1</version></dependency>";
  await mkdir(dirname(pom), { recursive: true });
  await writeFile(pom, `<project><dependencies>${storm}</dependencies></project>`);
  const files = ["../storm-1/tutorial.java", "meter.java", "sentences.java"].map((name) => join(sources, name));
  return buildJar(folder, await fetchStorm1(), files);
}

async function buildJar(folder: string, storm: string, files: readonly string[]): Promise<string> {
  const classes = join(folder, "classes");
  const jar = join(folder, "topology.jar");
  await mkdir(classes, { recursive: true });
  await run("javac", ["-nowarn", "-proc:none", "--release", "11", "-d", classes, "-cp", join(storm, "*"), ...files]);
  await run("jar", ["--create", "--file", jar, "-C", classes, "."]);
  return jar;
}
