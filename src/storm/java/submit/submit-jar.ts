/**
 * Runs the program in a jar on this machine, like `storm jar`.
 * The program's StormSubmitter uploads and submits the topology.
 */

import { type JarOptions, type JavaSource, openProgram, submissionBrokenError } from "../../../java/index.ts";
import { java8LocaleOption } from "../../../java/toolchain.ts";
import { type ApacheSoftware, apacheStormVersion } from "../../../software/index.ts";
import { findIgnoredKeys, hasDebugger } from "../../conf/index.ts";
import type { SubmittedTopology } from "../../submit/index.ts";
import type { Conf } from "../../topology/index.ts";
import { localeOptionKey, olderJavaKey } from "../worker/launch-command.ts";
import { requireJavaOnNodes } from "./java-on-nodes.ts";
import { listMainOptions } from "./main-in-worker.ts";
import { mapServices, type Provide } from "./map-services.ts";
import { openNimbusProxy, type ProxyContext, type ProxyOptions } from "./nimbus-proxy.ts";
import { type MainStandby, runProgram } from "./run-program.ts";
import { startSubmission } from "./submission.ts";
import { SubmissionGate } from "./submission-gate.ts";
import { addOmittedArtifacts, uploadStorm } from "./upload-storm.ts";

/** The properties of a cluster's site that a submission needs. They are documented at `Site` in provision. */
interface JarSite {
  readonly software: readonly ApacheSoftware[];
  readonly javaSource: JavaSource;
  readonly sharesDownloads: boolean;
}

export interface SubmitJarContext extends ProxyContext {
  /** Where the cluster runs, or null if `up` did not create it. */
  readonly site: JarSite | null;
  /** The addresses of nodes that have a JDK, which their supervisors may not have found yet. Default: none. */
  readonly nodesWithJdk?: readonly string[];
}

export interface SubmitJarOptions extends JarOptions, ProxyOptions {
  /** Set only for a cluster that `up` created. By default the program's service requirements are not analyzed. */
  readonly provide?: Provide | undefined;
  /** Whether each worker runs the program's `main` again before its components start. Default: false. */
  readonly runsMainInWorker?: boolean;
  /** Whether to wait until the topologies are assigned slots. Default: true. */
  readonly wait?: boolean;
  /** If true, the program inherits standard output, and only standard error is reported as events. Default: false. */
  readonly inheritStdout?: boolean;
  /** A JVM that runs `main` if it is suitable. Default: none. */
  readonly standby?: MainStandby | null;
}

export type SubmitJarResult =
  | { readonly status: "interrupted" }
  /** `topologies` is empty if the program has submitted none. */
  | { readonly status: "finished"; readonly mainClass: string; readonly topologies: readonly SubmittedTopology[] };

const longTimeouts = {
  en: "the workers have a debug port open, so the worker and tuple timeouts are extended to one day",
  zh: "worker 已开启调试端口，因此 worker 和 tuple 的超时时间延长为一天",
};

/** Matches Java's stack trace when the connection breaks during the submit call. */
const brokenSubmission = /TTransportException: (?!.*Timeout)[\s\S]*Nimbus\$Client\.\w+_submitTopology/;

/**
 * Runs the program to completion, and returns the topologies that it has submitted. Throws SL-JAR, SL-JAR-CLASS,
 * SL-JAR-LINK, SL-JAR-JAVA, SL-JAR-ARTIFACTS, SL-APACHE-JAVA and SL-APACHE-HOME before Java starts, and SL-JAR-FAILED
 * if the program fails.
 */
export async function submitJar(context: SubmitJarContext, options: SubmitJarOptions): Promise<SubmitJarResult> {
  const { runtime, client, labHome, onEvent } = context;
  let asked: ReturnType<typeof inspectCluster> | undefined;
  const describeCluster = () => (asked ??= inspectCluster(context, options));
  await using program = await openProgram(context, { ...options, command: "submit", describeCluster });
  const { engine, stormVersion, callBytesMax, isLocal } = await describeCluster();
  const mainOptions = listMainOptions(context, program, {
    isWanted: options.runsMainInWorker === true,
    isOwnEngine: engine === "storm-lab",
  });
  // Local nodes need no upload, because they share this machine's Storm folder.
  if (engine === "storm-lab" && !isLocal) await uploadStorm(context, client, program.home, stormVersion);
  const submission = await startSubmission(context);
  const services = await options.provide?.(program.needs);
  await using provision = services?.provision ?? null;
  const gate = new SubmissionGate(context, options, provision, program.needs.servers.includes("kafka"));
  const mapped = await mapServices(program, services?.mapping, { isLocal, mainOptions });
  await runtime.fs.makeDirectory(labHome);
  await using proxy = await openNimbusProxy(context, gate, options);
  // On Apache's engine too, because `migrate` may move the topology to ours.
  const complete = isLocal ? program : await addOmittedArtifacts(program);
  onEvent({ type: "mainStarted" });
  // The program's stack trace of a refusal would only repeat the gate's error.
  const onProgramEvent: typeof onEvent = (event) => {
    if (!(gate.hasRefused && event.type === "output" && event.stream === "stderr")) onEvent(event);
  };
  const end = await runProgram({ ...context, onEvent: onProgramEvent }, complete, {
    config: proxy.config,
    overrides: [
      ...(program.linked.isForJava8 ? [`${localeOptionKey}=${JSON.stringify(java8LocaleOption)}`] : []),
      ...(program.prefersOlderJava ? [`${olderJavaKey}=true`] : []),
      ...mapped.overrides,
      ...proxy.overrides,
      submission.override,
    ],
    inheritStdout: options.inheritStdout === true,
    standby: options.standby ?? null,
    onConnection: (connection) => gate.noteConnection(connection),
    jvmOptions: [...mapped.jvmOptions, ...(options.jvmOptions ?? [])],
  });
  onEvent({ type: "mainEnded" });
  if (context.signal.aborted) {
    await gate.keepNewTables();
    return { status: "interrupted" };
  }
  gate.throwFailure();
  if (end.exitCode !== 0) {
    const wasDropped = gate.wasDropped || brokenSubmission.test(end.errors);
    throw wasDropped ? submissionBrokenError(callBytesMax) : await program.explain(end);
  }
  await gate.keepNewTables();
  if (end.need !== null) onEvent({ type: "jarWarning", text: await program.describeNeed(end.need) });
  const inspect = (name: string, conf: Conf) => {
    if (engine !== "storm-lab") return;
    for (const key of findIgnoredKeys(conf)) onEvent({ type: "keyIgnored", key, name });
    if (hasDebugger(conf)) onEvent({ type: "jarWarning", text: longTimeouts });
  };
  const topologies = await submission.report({
    jar: program.linked.paths[0] ?? options.jar,
    wait: options.wait,
    inspect,
  });
  return { status: "finished", mainClass: program.run.mainClass, topologies };
}

/** Throws SL-APACHE-JAVA if no node can run Java. */
async function inspectCluster(context: SubmitJarContext, { overrides = [] }: SubmitJarOptions) {
  const { client, site } = context;
  const nodes = await requireJavaOnNodes(context, client, site?.javaSource, context.nodesWithJdk);
  const stormVersion =
    nodes.engine === "storm-lab" ? (nodes.stormVersion ?? apacheStormVersion) : await client.getVersion();
  // Apache's nimbus needs a client of the same version. Prefer the distribution that the cluster was installed from,
  // because Maven Central may not have that version.
  const stormSource = site?.software.find(({ program }) => program === "apache-storm")?.source ?? stormVersion;
  // Apache's supervisors ignore `localeOptionKey`.
  const lacksLocaleOption =
    nodes.engine !== "storm-lab" && !overrides.some((each) => each.includes("java.locale.providers"));
  return { ...nodes, lacksLocaleOption, stormVersion, stormSource, isLocal: site?.sharesDownloads === true };
}
