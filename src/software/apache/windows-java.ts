/**
 * Finds Java on Windows, which has no `sh` for the script of java.ts. The result has the lines that the script prints.
 */
import { dirname, join } from "../../platform/base/paths.ts";
import { findProgram, listFolderIfExists, type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { runTool } from "../tool.ts";

/** Each installer has a folder of its own below `Program Files`. */
const vendors = ["Java", "Eclipse Adoptium", "Microsoft", "Zulu", "Amazon Corretto", "BellSoft", "Semeru"];
/** Folders under the user's home in which IDEs and package managers install Java. */
const inHome = [".jdks", ".gradle/jdks"];

export async function probeWindowsJava(runtime: Runtime): Promise<string> {
  const { fs, processes } = runtime;
  const { JAVA_HOME = "", PROGRAMFILES, HOME } = processes.environment;
  const onPath = await findProgram(fs, processes.environment, "java");
  const named = JAVA_HOME === "" ? [] : [join(JAVA_HOME.replaceAll('"', ""), ".").replace(/\/$/, "")];
  const usual = [...named, ...(onPath === null ? [] : [await findHome(runtime, onPath)])];
  const parents = [...vendors.map((name) => `${PROGRAMFILES}/${name}`), ...inHome.map((name) => `${HOME}/${name}`)];
  const others = await Promise.all(
    parents.map(async (parent) => (await listFolderIfExists(fs, parent)).map((name) => join(parent, name))),
  );
  const found = (await Promise.all([...usual, ...others.flat()].map((home) => readJava(runtime, home)))).flat();
  const first = found.find(({ home }) => usual.includes(home));
  return [
    ...found.map(({ home, version, isJdk }) => `java-${isJdk ? "other" : "runtime"} ${version} ${home}`),
    first === undefined ? "java-missing" : `java-home ${first.home}\njava-version ${first.version}`,
  ].join("\n");
}

/** Finds a Java's home. If only Oracle's launcher stub is on the PATH, Java itself must be run to report it. */
async function findHome(runtime: Runtime, java: string): Promise<string> {
  let home = dirname(dirname(java));
  if ((await runtime.fs.stat(`${home}/release`)) !== null) return home;
  await runTool(runtime, java, ["-XshowSettings:properties", "-version"], (line) => {
    home = join(/^ *java\.home = (.+)$/.exec(line)?.[1] ?? home);
  });
  return home;
}

async function readJava({ fs }: Runtime, home: string) {
  // Best effort: skip a JDK that cannot be read.
  const release = await readTextIfExists(fs, `${home}/release`).catch(() => null);
  const version = /^JAVA_VERSION="(?:1\.)?(\d+)/m.exec(release ?? "")?.[1];
  if (version === undefined || (await fs.stat(`${home}/bin/java.exe`)) === null) return [];
  return [{ home, version, isJdk: (await fs.stat(`${home}/bin/javac.exe`)) !== null }];
}
