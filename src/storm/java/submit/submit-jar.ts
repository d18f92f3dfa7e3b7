/**
 * Runs the program in a jar on this machine, like `storm jar`.
 * The program's StormSubmitter uploads and submits the topology.
 */

import {
  findCompatibleJava,
  fluxMainClass,
  formatNeedWarning,
  type JarClasses,
  type JarOptions,
  type JavaContext,
  type JavaSource,
  linkJars,
  listJarClasses,
  ProgramCode,
  programFailedError,
  requireClass,
  submissionBrokenError,
  wrongClassError,
} from "../../../java/index.ts";
import { installStorm, resolveStorm } from "../../../java/toolchain.ts";
import {
  type ApacheSoftware,
  type Artifact,
  type ArtifactRepository,
  apacheStormVersion,
  getArtifacts,
} from "../../../tools/index.ts";
import { ComponentNameCache, type NimbusClient } from "../../client/index.ts";
import { ComponentNames } from "../../client/ui-snapshot.ts";
import { findIgnoredKeys, hasDebugger } from "../../conf/index.ts";
import { type SubmittedTopology, waitForAssignment } from "../../submit/index.ts";
import type { Conf } from "../../topology/index.ts";
import type { JavaEvent } from "./events.ts";
import { requireJavaOnNodes } from "./java-on-nodes.ts";
import { mapServices, type Provide } from "./map-services.ts";
import { openNimbusProxy, type ProxyContext, type ProxyOptions } from "./nimbus-proxy.ts";
import { runProgram } from "./run-program.ts";
import { uploadStorm } from "./upload-storm.ts";

/**
 * What a submission must know about the place where the cluster lives.
 * A `Site` of provision is one, and explains the fields.
 */
interface JarSite {
  readonly software: readonly ApacheSoftware[];
  readonly javaSource: JavaSource;
  readonly sharesDownloads: boolean;
}

export interface SubmitJarContext extends ProxyContext {
  /** Where the cluster lives. Null: `up` has not made it. */
  readonly site: JarSite | null;
  /** The addresses of nodes that have a JDK, which their supervisors may not have found yet. Default: none. */
  readonly nodesWithJdk?: readonly string[];
}

export interface SubmitJarOptions extends JarOptions, ProxyOptions {
  /** Maven artifacts for the program and the workers. Default: none. */
  readonly artifacts?: readonly Artifact[];
  /** Further repositories for `artifacts`. Default: none. */
  readonly repositories?: readonly ArtifactRepository[];
  /** Only for a cluster that `up` has made. Default: nobody looks at what the program needs. */
  readonly provide?: Provide | undefined;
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

const longTimeouts = {
  en: "the workers have a debugger's port, so they and their tuples time out only after a day",
  zh: "worker 打开了调试端口，所以 worker 和 tuple 要过一天才会超时",
};

/** This is in Java's stack when the connection breaks during the submission itself. */
const brokenSubmission = /TTransportException: (?!.*Timeout)[\s\S]*Nimbus\$Client\.\w+_submitTopology/;

/**
 * Runs the program to its end, and returns the topologies that it has submitted.
 * Throws SL-JAR, SL-JAR-CLASS, SL-JAR-LINK, SL-JAR-JAVA, SL-JAR-ARTIFACTS, SL-APACHE-JAVA and SL-APACHE-HOME before
 * Java starts, and SL-JAR-FAILED if the program fails.
 */
export async function submitJar(context: SubmitJarContext, options: SubmitJarOptions): Promise<SubmitJarResult> {
  const { runtime, client, site, labHome, onEvent } = context;
  const { jar, argv, jars = [] } = options;
  const found = new Map<string, JarClasses>();
  for (const path of [jar, ...jars]) found.set(path, await listJarClasses(runtime.fs, path));
  const classes = new Set([...found.values()].flatMap((each) => [...each.keys()]));
  const mainClass = requireClass("submit", jar, argv, classes);
  const { engine, oldestJava, stormVersion, callBytesMax } = await requireJavaOnNodes(
    context,
    client,
    site?.javaSource,
    context.nodesWithJdk,
  );
  const version =
    engine === "storm-lab" ? (stormVersion ?? apacheStormVersion) : (await client.calls.getLeader()).version;
  // Apache's nimbus wants a client of its own version.
  // The cluster's own programs have one, even if Maven Central does not.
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
  const mapped = await mapServices({ ...context, ...running }, linked, options, site?.sharesDownloads === true);
  const run = `run-${runtime.random.uint32()}`;
  await runtime.fs.makeDirectory(labHome);
  await using proxy = await openNimbusProxy(context, options);
  const { code, errors, need } = await runProgram(context, {
    ...options,
    ...{ java, stormHome: storm.home, jar: linkedJar, jars: linkedJars, front: linked.front, artifacts },
    config: proxy.config,
    overrides: [...proxy.overrides, ...mapped.overrides, `${runKey}=${run}`],
    inheritStdout: options.inheritStdout === true,
    jvmOptions: [...mapped.jvmOptions, ...(options.jvmOptions ?? [])],
  });
  if (context.signal.aborted) return { status: "interrupted" };
  if (code !== 0 && brokenSubmission.test(errors)) throw submissionBrokenError(callBytesMax);
  if (code !== 0 && !classes.has(mainClass) && mainClass !== fluxMainClass)
    throw wrongClassError("submit", jar, argv, classes);
  if (code !== 0) {
    const stormVersion = storm.version ?? version;
    const { ownClasses } = await ProgramCode.read(runtime.fs, { home: storm.home, linked, run: running });
    throw programFailedError(
      { command: "submit", jar, mainClass, args: argv.slice(1), stormVersion, ownClasses },
      code,
      errors,
      need,
    );
  }
  if (need !== null) onEvent({ type: "jarWarning", text: formatNeedWarning(need, "submit") });
  const codeBytes = (await runtime.fs.stat(linkedJar))?.size ?? 0;
  const topologies: SubmittedTopology[] = [];
  for (const [name, conf] of await fetchSubmittedConfs(run, before, client)) {
    for (const key of engine === "storm-lab" ? findIgnoredKeys(conf) : []) onEvent({ type: "keyIgnored", key, name });
    if (engine === "storm-lab" && hasDebugger(conf)) onEvent({ type: "jarWarning", text: longTimeouts });
    const topology = { name, codeBytes, info: options.wait === false ? null : await waitForAssignment(context, name) };
    const names =
      topology.info === null
        ? new ComponentNames()
        : await new ComponentNameCache(client.calls).fetch(topology.info.id);
    onEvent({ type: "submitted", topology, names });
    topologies.push(topology);
  }
  return { status: "finished", mainClass, topologies };
}

/** Returns the files by their coordinates. Throws SL-JAR-ARTIFACTS. */
async function downloadArtifacts(
  { runtime, onEvent }: JavaContext<JavaEvent>,
  { artifacts = [], repositories = [] }: SubmitJarOptions,
): Promise<Readonly<Record<string, string>>> {
  if (artifacts.length === 0) return {};
  onEvent({ type: "artifactsDownloadStarted", artifacts });
  return getArtifacts(runtime, artifacts, repositories);
}

/**
 * Returns the confs of the topologies that this run has submitted, by their names.
 * `before` holds the ids that already existed.
 */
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
