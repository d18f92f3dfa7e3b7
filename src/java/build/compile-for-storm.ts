/**
 * Compiles sources against the Storm that they were written for.
 * Their jar then runs on today's Storm, as any old jar does.
 */

import { basename } from "../../platform/base/paths.ts";
import { type Java, javaMin, type PinnedLibrary, pinnedLibraries } from "../../tools/index.ts";
import { sharedLibraries } from "../bridge/shared-libraries.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import { installStorm1 } from "../storm-home.ts";
import type { BuildFile } from "./build-file.ts";
import { type Compilation, compile } from "./javac.ts";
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
  /** The version of Storm that the sources were written for. Null means that nothing says that it is an old one. */
  readonly builtFor: string | null;
}

/** `running` is the Storm that will run the program. */
type Target = "storm09" | "storm010" | "jstorm" | "storm1" | "running";

/** What is known of the code's version if no build file tells it. JStorm has the API of Storm 0.9. */
const versions = { storm09: "0.x", storm010: "0.x", jstorm: "0.x", storm1: "1.x", running: null };

const storm1Packages = ["tuple", "topology", "task", "spout", "trident"].map((name) => `org.apache.storm.${name}`);

/** Today's Storm has newer versions of these. They run old classes, but the compiler refuses their sources. */
const oldLibraries: Readonly<Record<string, PinnedLibrary>> = {
  "org.apache.commons.io": "commonsIo",
  "com.esotericsoftware.kryo": "kryo",
};

/** These versions read the program's classes themselves, and do not know those of Java 17. */
const oldSpring = /\/spring-core-([2-4]|5\.[0-2])\.[^/]*$/;

/** No other Storm mends an error of syntax, or a package that is not Storm's. */
const notOfStorm = [
  / expected$|^(illegal |unclosed |reached end of file|not a statement)/,
  /^package (?!org\.apache\.(storm|thrift)|backtype|storm\.trident|shade)/,
];

/**
 * Tries the likeliest Storm first. If all fail, the one with the fewest errors is taken to be the one that was meant.
 */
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
  const compileFor = async (target: Target): Promise<StormCompilation> => {
    const storm = await listStormJars(context, sources, target, tools.storm);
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
    // Without a network, the user's own error is the better one.
    const next = await compileFor(target).catch(() => best);
    if (next.errors.length < best.errors.length) best = next;
  }
  return best;
}

/**
 * Downloads all that a build may need besides the libraries of a build file, for a build that has no network.
 * Throws SL-APACHE-MAVEN.
 */
export async function installCompilerLibraries(context: JavaContext<BuildEvent>): Promise<void> {
  await installStorm1(context);
  await installLibraries(context, Object.keys(pinnedLibraries) as PinnedLibrary[]);
}

/** True for a library of Storm's of which the project's own version counts. */
function isShared(path: string): boolean {
  return Object.values(sharedLibraries).some((file) => file.test(basename(path)));
}

function listTargets(sources: readonly SourceFile[], declared: string | null): [Target, ...Target[]] {
  if (usesPackage(sources, "com.alibaba.jstorm") || usesPackage(sources, "shade.storm")) return ["jstorm", "storm09"];
  // A program may have packages of its own below `storm.trident`, but none does without `backtype.storm`.
  if (usesPackage(sources, "backtype.storm"))
    return declared?.startsWith("0.10") === true
      ? ["storm010", "storm09", "jstorm"]
      : ["storm09", "storm010", "jstorm"];
  const isStorm1 = declared?.startsWith("1.") === true || sources.some(looksLikeStorm1);
  return isStorm1 ? ["storm1", "running"] : ["running", "storm1"];
}

/** Code for Storm 1.2 may compile only against today's Storm, and is old all the same. */
function chooseVersion(sources: readonly SourceFile[], target: Target, declared: string | null): string | null {
  if (target === "running" && declared === null && sources.some(hasStorm1Signatures)) return versions.storm1;
  const version = versions[target];
  const isSameMajor = declared?.[0] === (version ?? versions.storm1)[0];
  return isSameMajor ? declared : version;
}

/** The other libraries are those that the program finds when it runs. */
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
  // Most code compiles against the newer ones too, so a room without a network can do without them.
  const old = await installLibraries(context, used).catch((): string[] => []);
  return [...core, ...old, ...running.filter((path) => !/\/storm-[^/]*$/.test(path))];
}
