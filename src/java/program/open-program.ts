/** Prepares a program in the same way for each command, and explains its failure. docs/design/java.md says why. */
import type { StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { Scope } from "../../runtime/index.ts";
import { apacheStormVersion, getArtifacts, getCourseLibraries, resolveCourseLibraries } from "../../software/index.ts";
import { fluxMainClass } from "../bridge/flux.ts";
import { type LinkedJars, linkJars } from "../bridge/link-jars.ts";
import { findCompatibleJava } from "../bytecode.ts";
import type { BuildEvent, JarOptions, JavaContext } from "../context.ts";
import { appendSentence, formatNeedWarning } from "../diagnose/need-advice.ts";
import { type ProgramRun, programFailedError } from "../diagnose/program-failure.ts";
import type { ProgramEnd } from "../diagnose/program-output.ts";
import { addSameNameFile } from "../diagnose/same-name-file.ts";
import type { UnmetNeed } from "../diagnose/unmet-need.ts";
import { listJarClasses } from "../jar-classes.ts";
import { type JarCommand, requireClass, wrongClassError } from "../jar-errors.ts";
import { supplyJdkLibraries } from "../java-8/jdk-libraries.ts";
import { findLocaleWarning, listJava8Options } from "../java-8/locale-data.ts";
import { runsOnOlderJava, usesSecurityManager } from "../java-8/older-java.ts";
import { listNeedWarnings } from "../needs/check-needs.ts";
import type { Needs } from "../needs/find-needs.ts";
import { installStorm, resolveStorm } from "../storm-home.ts";
import type { Toolchain } from "../support/support-classes.ts";
import { ProgramCode } from "./program-code.ts";

export interface ProgramRequest extends JarOptions {
  readonly command: JarCommand;
  /**
   * Describes the target cluster. Called once the jar has been checked. Default: the program runs without a cluster.
   */
  readonly describeCluster?: () => Promise<TargetCluster>;
  /** Matches the names of classes to exclude from the analysis, because the command replaces them. Default: none. */
  readonly skippedClasses?: RegExp;
}

/** The cluster whose workers will run the program. */
export interface TargetCluster {
  /** The folder, archive or version of the cluster's Apache Storm. */
  readonly stormSource: string;
  readonly stormVersion: string;
  /** The oldest major Java version on the cluster's nodes, or null if unknown. */
  readonly oldestJava: number | null;
  /** The newest Java that a node would choose for a program that prefers an older one. Default: unknown. */
  readonly newestOlderJava?: number | null;
  /** Whether the cluster's nodes share this machine's file system. */
  readonly isLocal: boolean;
  /** True if the workers will not get the JVM option for Java 8's locale data. Default: false. */
  readonly lacksLocaleOption?: boolean;
}

/** A program that is ready to run. Disposing of it removes its temporary files. */
export interface Program extends AsyncDisposable {
  /** The path of the `java` executable. */
  readonly java: string;
  /** The folder of Apache Storm. */
  readonly home: string;
  readonly toolchain: Toolchain;
  /** The folder in which the program runs. */
  readonly workingFolder: string;
  readonly linked: LinkedJars;
  /** The artifact files to upload to a cluster, by Maven coordinates. Without a cluster, they are in `linked`. */
  readonly artifacts: Readonly<Record<string, string>>;
  readonly code: ProgramCode;
  readonly needs: Needs;
  /** True if the program should run on a Java up to `olderJavaMax` wherever one is installed. */
  readonly prefersOlderJava: boolean;
  /** The JVM options that this program needs in addition to the options of the JVM's role. */
  readonly jvmOptions: readonly string[];
  /** The details of the program that error messages use. */
  readonly run: ProgramRun;
  /** Returns SL-JAR-FAILED, SL-JAVA-MISTAKE or SL-JAR-CLASS, with advice. */
  explain(end: ProgramEnd): Promise<StormLabError>;
  /** Returns the warning for a program that continued after failing to reach a server, file or table. */
  describeNeed(need: UnmetNeed): Promise<Text>;
}

/**
 * Checks the jar and this machine's Java, installs what is missing, bridges the jars, and finds the program's needs.
 * Throws SL-JAR, SL-JAR-CLASS, SL-JAR-LINK, SL-JAR-JAVA, SL-JAR-ARTIFACTS, SL-JAVA-DATA-ENCODING, SL-APACHE-JAVA and
 * SL-APACHE-HOME.
 */
export async function openProgram(context: JavaContext<BuildEvent>, request: ProgramRequest): Promise<Program> {
  const { runtime, labHome } = context;
  const { fs } = runtime;
  const { command, jar, argv, jars = [], workingFolder = null } = request;
  const found = new Map([[jar, await listJarClasses(fs, jar)]]);
  // Scanning all libraries is slow, so do it only to find the main class or to check the Java version of a cluster's
  // nodes.
  if (request.describeCluster !== undefined || !found.get(jar)?.has(argv[0] ?? ""))
    for (const path of jars) found.set(path, await listJarClasses(fs, path));
  const classes = new Set([...found.values()].flatMap((each) => [...each.keys()]));
  const mainClass = requireClass(command, jar, argv, classes);
  const cluster = await request.describeCluster?.();
  const software = resolveStorm(labHome, request.stormHome || (cluster?.stormSource ?? apacheStormVersion));
  const installed = await findCompatibleJava(runtime, found, mainClass, cluster?.oldestJava ?? null, software);
  const workerJava = cluster?.oldestJava ?? installed.java.version;
  const { home, version } = await installStorm(context, software);
  const stormVersion = version ?? cluster?.stormVersion ?? apacheStormVersion;
  const artifacts = await downloadArtifacts(context, request);
  const files = Object.values(artifacts).filter((path) => path.endsWith(".jar"));
  const paths = cluster === undefined ? { jars: [jar, ...jars, ...files] } : { jars: [jar, ...jars], artifacts: files };
  const scope = new Scope(runtime);
  return scope.start(async () => {
    const release = found.get(jar)?.get(mainClass);
    const linkOptions = { ...paths, mainClass, release, java: `${installed.java.home}/bin/java` };
    const linked = scope.use(await linkJars(context, { ...linkOptions, stormHome: home, stormVersion }));
    const code = await ProgramCode.read(fs, { home, linked, run: { mainClass } }, request.skippedClasses);
    const supplied = await supplyJdkLibraries(context, code, workerJava);
    const calls = [...code.calls.own, ...code.calls.libraries];
    const prefersOlderJava =
      (installed.olderJava !== undefined || cluster !== undefined) &&
      (linked.isForJava8 || usesSecurityManager(calls)) &&
      runsOnOlderJava(
        await Promise.all([jar, ...jars, ...files].map(async (path) => found.get(path) ?? listJarClasses(fs, path))),
      );
    const jdk = (prefersOlderJava ? installed.olderJava : undefined) ?? installed.java;
    const java = `${jdk.home}/bin/java`;
    const onNodes = (prefersOlderJava ? cluster?.newestOlderJava : null) ?? cluster?.oldestJava ?? 0;
    const newest = Math.max(jdk.version, onNodes);
    const text = linked.isForJava8 ? findLocaleWarning(calls, newest, cluster?.lacksLocaleOption === true) : null;
    if (text !== null) context.onEvent({ type: "jarWarning", text });
    const args = argv.slice(1);
    const needs = await code.findNeeds(fs, args, workingFolder ?? ".");
    await code.requireReadableData(fs, needs, workingFolder ?? ".");
    const visible = cluster?.isLocal === false ? { ...needs, files: [] } : needs;
    const warnings = await listNeedWarnings(runtime, visible, workingFolder);
    const run: ProgramRun = {
      ...{ command, jar, mainClass, args, stormVersion },
      foreseen: warnings.length === 0 ? null : warnings.reduce((all, each) => appendSentence(all, each)),
      ownClasses: code.ownClasses,
      findLibrary: (name) => code.findLibrary(name),
    };
    return {
      ...{ java, home, code, needs, run, prefersOlderJava },
      linked: { ...linked, paths: [...linked.paths, ...supplied] },
      jvmOptions: linked.isForJava8 ? listJava8Options(jdk.version) : [],
      toolchain: { ...context, java, stormHome: home },
      workingFolder: workingFolder ?? ".",
      artifacts: cluster === undefined ? {} : artifacts,
      explain: async ({ exitCode, errors, need, firstException }) => {
        if (!classes.has(mainClass) && mainClass !== fluxMainClass) return wrongClassError(command, jar, argv, classes);
        const located = need && (await addSameNameFile(fs, workingFolder, need));
        return programFailedError(run, exitCode, errors, located, firstException);
      },
      describeNeed: async (need) => formatNeedWarning(await addSameNameFile(fs, workingFolder, need), command),
      [Symbol.asyncDispose]: () => scope.close(),
    };
  });
}

/** Returns the files by their coordinates. */
export async function downloadArtifacts(
  { runtime, labHome, onEvent }: JavaContext<BuildEvent>,
  { artifacts = [], repositories = [] }: JarOptions,
): Promise<Readonly<Record<string, string>>> {
  if (artifacts.length === 0) return {};
  const hasExclusions = artifacts.some(({ without = [] }) => without.length > 0);
  if (!hasExclusions && resolveCourseLibraries(artifacts).others.length === 0)
    return getCourseLibraries(runtime, labHome, artifacts, (coordinates) =>
      onEvent({ type: "librariesDownloadStarted", coordinates }),
    );
  onEvent({ type: "artifactsDownloadStarted", artifacts });
  return getArtifacts(runtime, artifacts, repositories);
}
