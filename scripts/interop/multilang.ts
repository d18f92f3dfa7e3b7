/**
 * Installs third-party multilang adapters: Storm's own for Python, Ruby and JavaScript, and streamparse with pystorm.
 */
import { readdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { unpackCode } from "../../src/storm/user-code/index.ts";
import { apacheStormVersion as version } from "./apache-storm-jars.ts";
import { fetchMavenJars } from "./maven-jars.ts";
import { installPythonPackages } from "./python-packages.ts";

/** Writes `storm.py`, `storm.rb` and `storm.js` into `<directory>/resources/`, as in a topology's jar. */
export async function unpackStormAdapters(directory: string): Promise<void> {
  const artifacts = ["python", "ruby", "javascript"].map((language) => `multilang-${language}`);
  const coordinates = artifacts.map((artifact) => ({ group: "org.apache.storm", artifact, version }));
  const jars = await fetchMavenJars(`apache-storm-multilang-${version}`, coordinates);
  const { fs } = createRealRuntime({ name: "multilang", self: { command: [] } });
  for (const jar of await readdir(jars)) await unpackCode(fs, await readFile(join(jars, jar)), directory);
}

/** Returns the folder with streamparse's commands, `sparse` and `streamparse_run`, and a `python3` that has it. */
export async function installStreamparse(): Promise<string> {
  // streamparse needs two packages that it does not declare: pkg_resources for versions, and msgpack,
  // which pystorm then uses.
  return dirname(await installPythonPackages("streamparse", "5.0.1", ["setuptools==69.5.1", "msgpack==1.2.4"]));
}
