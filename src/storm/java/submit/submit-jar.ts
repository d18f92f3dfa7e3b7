/** Runs the program in a jar on this machine, like `storm jar`. The program's StormSubmitter uploads and submits the topology. */

import type { SpawnOptions } from "../../../runtime/index.ts";
import {
  type ApacheSoftware,
  type Artifact,
  type ArtifactRepository,
  apacheStormVersion,
  buildJarProcess,
  formatLoggingFile,
  getArtifacts,
  listUtf8Options,
  workerLibrary,
} from "../../../tools/index.ts";
import { fetchJavaEngineInfo, type NimbusClient } from "../../client/index.ts";
import { findIgnoredKeys } from "../../conf/index.ts";
import { type SubmittedTopology, waitForAssignment } from "../../submit/index.ts";
import type { Conf } from "../../topology/index.ts";
import { findCompatibleJava } from "../bytecode.ts";
import type { JarOptions, JavaContext } from "../context.ts";
import { addressesInExceptions, NeedReader } from "../failure/unmet-need.ts";
import { type JarClasses, listJarClasses } from "../jar-classes.ts";
import { noJavaOnNodesError, requireClass, submissionBrokenError, wrongClassError } from "../jar-errors.ts";
import { launcherClass, writeLauncher, writeSubmitterLogging } from "../jar-launcher/shared-files.ts";
import { linkJars } from "../link/link-jars.ts";
import { ErrorOutput, ownClusterError, programFailedError } from "../program-failure.ts";
import { installStorm, resolveStorm, uploadStorm } from "../storm-home.ts";
import { openNimbusProxy, type ProxyContext, type ProxyOptions } from "./nimbus-proxy.ts";
import { OwnClusterGuard } from "./own-cluster.ts";

/** What a submission must know about the place where the cluster lives. A `Site` of provision is one, and explains the fields. */
interface JarSite {
  readonly software: readonly ApacheSoftware[];
  readonly javaSource: "local" | "image" | "host";
  readonly sharesDownloads: boolean;
}

export interface SubmitJarContext extends ProxyContext {
  /** Where the cluster lives. Null: `up` has not made it. */
  readonly site: JarSite | null;
}

export interface SubmitJarOptions extends JarOptions, ProxyOptions {
  /** Maven artifacts for the program and the workers. Default: none. */
  readonly artifacts?: readonly Artifact[];
  /** Further repositories for `artifacts`. Default: none. */
  readonly repositories?: readonly ArtifactRepository[];
  /** False: does not wait until the topologies have slots. Default: true. */
  readonly wait?: boolean;
  /** True: the program shares this process's standard output, and only its errors come as events. Default: false. */
  readonly inheritStdout?: boolean;
}

export type SubmitJarResult =
  | { readonly status: "interrupted" }
  /** `topologies` is empty if the program has submitted none. */
  | { readonly status: "finished"; readonly mainClass: string; readonly topologies: readonly SubmittedTopology[] };

/** A key in the conf of the topologies that this run submits, since others may submit at the same time. */
const runKey = "storm-lab.submit.run";

/** Most programs end within seconds, before Java's better compiler pays. */
const quickStart = "-XX:TieredStopAtLevel=1";

/** This is in Java's stack when the connection breaks during the submission itself. */
const brokenSubmission = /TTransportException: (?!.*Timeout)[\s\S]*Nimbus\$Client\.\w+_submitTopology/;

/**
 * Runs the program to its end, and returns the topologies that it has submitted. Throws SL-JAR, SL-JAR-CLASS, SL-JAR-LINK, SL-JAR-JAVA,
 * SL-JAR-ARTIFACTS, SL-APACHE-JAVA and SL-APACHE-HOME before Java starts, and SL-JAR-FAILED if the program fails.
 */
export async function submitJar(context: SubmitJarContext, options: SubmitJarOptions): Promise<SubmitJarResult> {
  const { runtime, client, site, labHome, onEvent } = context;
  const { jar, argv, jars = [] } = options;
  const found = new Map<string, JarClasses>();
  for (const path of [jar, ...jars]) found.set(path, await listJarClasses(runtime.fs, path));
  const classes = new Set([...found.values()].flatMap((each) => [...each.keys()]));
  const mainClass = requireClass("submit", jar, argv, classes);
  const { engine, whyNoJava, oldestJava, stormVersion, callBytesMax } = await fetchJavaEngineInfo(client.calls);
  if (whyNoJava !== null) throw noJavaOnNodesError(whyNoJava, site?.javaSource === "image");
  const version =
    engine === "storm-lab" ? (stormVersion ?? apacheStormVersion) : (await client.calls.getLeader()).version;
  // Apache's nimbus wants a client of its own version. The cluster's own programs have one, even if Maven Central does not.
  const ofCluster = site?.software.find(({ program }) => program === "apache-storm");
  const software = resolveStorm(labHome, options.stormHome || (ofCluster?.source ?? version));
  const java = await findCompatibleJava(runtime, found, mainClass, oldestJava, software);
  const storm = await installStorm(context, software);
  const artifacts = await downloadArtifacts(context, options);
  const running = { mainClass, java, stormHome: storm.home, stormVersion: storm.version ?? version };
  await using linked = await linkJars(context, {
    ...running,
    jars: [jar, ...jars],
    artifacts: Object.values(artifacts),
  });
  const [linkedJar = jar, ...linkedJars] = linked.paths;
  // Nodes on this machine have the same folder.
  if (engine === "storm-lab" && site?.sharesDownloads !== true) await uploadStorm(context, client, storm.home, version);
  const before = new Set((await client.calls.getTopologySummaries()).map(({ id }) => id));
  const run = `run-${runtime.random.uint32()}`;
  const logging = `-Dlog4j.configurationFile=${formatLoggingFile(await writeSubmitterLogging(runtime, labHome))}`;
  // The proxy writes into `labHome`, which the line above has made.
  await using proxy = await openNimbusProxy(context, options);
  const { args } = buildJarProcess({
    ...{ home: storm.home, library: workerLibrary, jar: linkedJar, jars: linkedJars, artifacts, config: proxy.config },
    ...{ launcher: await writeLauncher({ ...context, ...running }), mainClass: launcherClass, args: argv },
    overrides: [...proxy.overrides, `${runKey}=${run}`],
    flags: [
      quickStart,
      logging,
      addressesInExceptions,
      ...listUtf8Options(options.inheritStdout),
      ...(options.jvmOptions ?? []),
    ],
  });
  const output = options.inheritStdout === true ? "terminal" : "pipe";
  const cwd = options.workingFolder ?? ".";
  const { code, errors, need, hasOwnCluster } = await runJava(context, { program: java, args, output, cwd });
  if (context.signal.aborted) return { status: "interrupted" };
  if (hasOwnCluster)
    throw ownClusterError(mainClass, argv.slice(1), [...(await fetchSubmittedConfs(run, before, client)).keys()]);
  if (code !== 0 && brokenSubmission.test(errors)) throw submissionBrokenError(callBytesMax);
  if (code !== 0 && !classes.has(mainClass)) throw wrongClassError("submit", jar, argv, classes);
  if (code !== 0) {
    const stormVersion = storm.version ?? version;
    throw programFailedError(
      { command: "submit", jar, mainClass, args: argv.slice(1), stormVersion },
      code,
      errors,
      need,
    );
  }
  const codeBytes = (await runtime.fs.stat(linkedJar))?.size ?? 0;
  const topologies: SubmittedTopology[] = [];
  for (const [name, conf] of await fetchSubmittedConfs(run, before, client)) {
    for (const key of engine === "storm-lab" ? findIgnoredKeys(conf) : []) onEvent({ type: "keyIgnored", key, name });
    const topology = { name, codeBytes, info: options.wait === false ? null : await waitForAssignment(context, name) };
    onEvent({ type: "submitted", topology });
    topologies.push(topology);
  }
  return { status: "finished", mainClass, topologies };
}

/** Returns the files by their coordinates. Throws SL-JAR-ARTIFACTS. */
async function downloadArtifacts(
  { runtime, onEvent }: JavaContext,
  { artifacts = [], repositories = [] }: SubmitJarOptions,
): Promise<Readonly<Record<string, string>>> {
  if (artifacts.length === 0) return {};
  onEvent({ type: "artifactsDownloadStarted", artifacts });
  return getArtifacts(runtime, artifacts, repositories);
}

/** Returns the confs of the topologies that this run has submitted, by their names. `before` holds the ids that already existed. */
async function fetchSubmittedConfs(
  run: string,
  before: ReadonlySet<string>,
  { calls }: NimbusClient,
): Promise<Map<string, Conf>> {
  const confs = new Map<string, Conf>();
  for (const { id, name } of await calls.getTopologySummaries()) {
    const conf = before.has(id) ? {} : (JSON.parse(await calls.getTopologyConf({ id })) as Conf);
    if (conf[runKey] === run) confs.set(name, conf);
  }
  return confs;
}

/** Returns the program's exit code, which is null after a signal, and the part of its standard error that explains a failure. */
async function runJava(
  { runtime, signal, onEvent }: SubmitJarContext,
  options: Pick<SpawnOptions, "program" | "args" | "cwd"> & { readonly output: "terminal" | "pipe" },
) {
  const child = await runtime.processes.spawn({ ...options, pipesErrors: true });
  const errors = new ErrorOutput();
  const needs = new NeedReader();
  const guard = new OwnClusterGuard(child);
  child.onOutput((stream, line) => {
    if (guard.handleLine(line)) return;
    onEvent({ type: "output", stream, line });
    errors.add(line);
    needs.add(line);
  });
  signal.addEventListener("abort", () => child.signal("SIGTERM"));
  const { code } = await child.exited;
  await guard.removeFolders(runtime.fs);
  return { code, errors: errors.text, need: needs.first, hasOwnCluster: guard.hasOwnCluster };
}
