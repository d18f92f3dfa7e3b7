/** Builds the measured topologies in Java as one jar. */
import { execFile } from "node:child_process";
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";

const run = promisify(execFile);

export async function buildTopologyJar(folder: string): Promise<string> {
  const sources = fileURLToPath(new URL("java/", import.meta.url));
  const server = fileURLToPath(new URL("../../test/interop/drpc/stock-server.java", import.meta.url));
  const files = [...(await readdir(sources)).map((name) => join(sources, name)), server];
  const classes = join(folder, "classes");
  const jar = join(folder, "topology.jar");
  await mkdir(classes);
  const classPath = join(await fetchStormJars(), "*");
  await run("javac", ["-nowarn", "--release", "11", "-d", classes, "-cp", classPath, ...files]);
  await run("jar", ["--create", "--file", jar, "-C", classes, "."]);
  return jar;
}
