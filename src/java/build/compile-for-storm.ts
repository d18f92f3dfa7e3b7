/**
 * Compiles sources against the Storm that they were written for. Their jar then runs on the current Storm, as any old
 * jar does.
 */

import { basename } from "../../platform/base/paths.ts";
import { type Java, javaMin, type PinnedLibrary, pinnedLibraries } from "../../software/index.ts";
import { sharedLibraries } from "../bridge/shared-libraries.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import { installStorm1 } from "../storm-home.ts";
import type { BuildFile } from "./build-file.ts";
import { type Compilation, type CompileError, compile } from "./javac.ts";
import { installLibraries, usesPackage } from "./libraries.ts";
import { keepsParameterNames } from "./pom.ts";
import { hasStorm1Signatures, looksLikeStorm1, type SourceFile } from "./source-file.ts";

export interface Tools {
  readonly java: Java;
  /** The jars of the Storm that will run the program. */
  readonly storm: readonly string[];
  readonly libraries: readonly string[];
}

export interface StormCompilation extends Compilation {
  /** The version of Storm that the sources were written for. Null if nothing indicates an old version. */
  readonly builtFor: string | null;
}

/** The Storm to compile against. `running` is the Storm that will run the program. */
type Target = "storm09" | "storm010" | "jstorm" | "storm1" | "running";

/** The Storm version to assume for each target if no build file declares one. JStorm has the API of Storm 0.9. */
const versions = { storm09: "0.x", storm010: "0.x", jstorm: "0.x", storm1: "1.x", running: null };

const storm1Packages = ["tuple", "topology", "task", "spout", "trident"].map((name) => `org.apache.storm.${name}`);

/** Old library versions to compile against. Current versions are binary compatible, but not source compatible. */
const oldLibraries: Readonly<Record<string, PinnedLibrary>> = {
  "org.apache.commons.io": "commonsIo",
  "com.esotericsoftware.kryo": "kryo",
};

/** Spring versions that parse class files themselves, and cannot read the Java 17 format. */
const oldSpring = /\/spring-core-([2-4]|5\.[0-2])\.[^/]*$/;

/** javac is slow to open these signed jars, and Storm's API does not mention them. */
const bouncyCastle = /\/bc(prov|pkix|util)-[^/]*$/;

/** Errors that another Storm version cannot fix: syntax errors, and missing packages outside Storm. */
const notOfStorm = [
  / expected$|^(illegal |unclosed |reached end of file|not a statement)/,
  /^package (?!org\.apache\.(storm|thrift)|backtype|storm\.trident|shade)/,
];

/** Tries each Storm version, the likeliest first. If all fail, returns the result with the fewest errors. */
export async function compileForAnyStorm(
  context: JavaContext<BuildEvent>,
  sources: readonly SourceFile[],
  build: BuildFile,
  tools: Tools,
): Promise<StormCompilation> {
  const { java } = tools;
  // Nodes may have an older Java than this machine.
  const release = Math.min(java.version, Math.max(javaMin, build.release ?? 0));
  const oldRelease = tools.libraries.some((path) => oldSpring.test(path)) ? Math.max(8, build.release ?? 0) : release;
  const [lombok = null] = await installLibraries(context, usesPackage(sources, "lombok") ? ["lombok"] : []);
  const mayUseCrypto = tools.libraries.length > 0 || sources.some(({ code }) => code.includes("bouncycastle"));
  const running = tools.storm.filter((path) => mayUseCrypto || !bouncyCastle.test(path));
  const compileFor = async (target: Target): Promise<StormCompilation> => {
    const storm = await listStormJars(context, sources, target, running);
    const classPath = [...storm.filter((path) => !isShared(path)), ...tools.libraries, ...storm.filter(isShared)];
    const options = { java, sources, classPath, lombok, keepsParameterNames: keepsParameterNames(build.poms) };
    const old = oldRelease < release ? await compile(context, { ...options, release: oldRelease }) : null;
    const compilation = old?.errors.length === 0 ? old : await compile(context, { ...options, release });
    return { ...compilation, builtFor: chooseVersion(sources, target, build.stormVersion) };
  };
  const [first, ...others] = listTargets(sources, build.stormVersion);
  let best = await compileFor(first);
  for (const target of others) {
    if (best.errors.every(({ message }) => notOfStorm.some((pattern) => pattern.test(message)))) break;
    if (first === "running" && build.stormVersion?.startsWith("2.") && best.errors.every(isUndeclaredName)) break;
    // If another Storm cannot be downloaded, report the compile error rather than the network error.
    const next = await compileFor(target).catch(() => best);
    if (next.errors.length < best.errors.length) best = next;
  }
  return best;
}

/** True for a misspelt variable or a forgotten import. Trying Storm 1 for it only doubles the wait. */
function isUndeclaredName({ source, details }: CompileError): boolean {
  const [, owner] = /symbol: +(?:variable|class) \S+\s+location: class (\w+)/.exec(details.join("\n")) ?? [];
  if (source === null || owner === undefined || source.code.includes(".*;")) return false;
  return new RegExp(`\\bclass ${owner}\\b`).test(source.code);
}

/** Downloads what an offline build may need, except the build file's own dependencies. Throws SL-APACHE-MAVEN. */
export async function installCompilerLibraries(context: JavaContext<BuildEvent>): Promise<void> {
  await installStorm1(context);
  await installLibraries(context, Object.keys(pinnedLibraries) as PinnedLibrary[]);
}

/** Returns true for a library in Storm that the project may override with its own version. */
function isShared(path: string): boolean {
  return Object.values(sharedLibraries).some((file) => file.test(basename(path)));
}

function listTargets(sources: readonly SourceFile[], declared: string | null): [Target, ...Target[]] {
  if (usesPackage(sources, "com.alibaba.jstorm") || usesPackage(sources, "shade.storm")) return ["jstorm", "storm09"];
  // Test for `backtype.storm`, which all Storm 0.x code uses; `storm.trident` may be the program's own package.
  if (usesPackage(sources, "backtype.storm"))
    return declared?.startsWith("0.10") === true
      ? ["storm010", "storm09", "jstorm"]
      : ["storm09", "storm010", "jstorm"];
  const isStorm1 = declared?.startsWith("1.") === true || sources.some(looksLikeStorm1);
  return isStorm1 ? ["storm1", "running"] : ["running", "storm1"];
}

/**
 * Infers which Storm version the sources were written for. This may differ from `target`, because code for Storm 1.2
 * may compile only against the current Storm.
 */
function chooseVersion(sources: readonly SourceFile[], target: Target, declared: string | null): string | null {
  if (target === "running" && declared === null && sources.some(hasStorm1Signatures)) return versions.storm1;
  const version = versions[target];
  const isSameMajor = declared?.[0] === (version ?? versions.storm1)[0];
  return isSameMajor ? declared : version;
}

/** Returns the target Storm's jars, plus the libraries that the program will have at run time. */
async function listStormJars(
  context: JavaContext<BuildEvent>,
  sources: readonly SourceFile[],
  target: Target,
  running: readonly string[],
): Promise<readonly string[]> {
  if (target === "running") return running;
  const core = target === "storm1" ? [] : await installLibraries(context, [target]);
  // A JStorm project may also depend on Storm 1, in order to implement the interfaces of its connectors.
  if (target === "storm1" || storm1Packages.some((name) => usesPackage(sources, name)))
    core.push(await installStorm1(context));
  const used = Object.entries(oldLibraries).flatMap(([name, library]) => (usesPackage(sources, name) ? library : []));
  // Tolerate a failed download when offline, because most code also compiles against the newer libraries.
  const old = await installLibraries(context, used).catch((): string[] => []);
  return [...core, ...old, ...running.filter((path) => !/\/storm-[^/]*$/.test(path))];
}
