/**
 * Does the work of `storm-lab submit APP.jar CLASS`. It runs the program on this machine, like `storm jar`. The program's StormSubmitter
 * uploads and submits the topology.
 */
import { resolve } from "node:path";
import {
  apacheStormVersion,
  clusterNames,
  jarProcess,
  launcherClass,
  loadCluster,
  siteOf,
  writeLauncher,
  writeSubmitterLogging,
} from "../../../../provision/index.ts";
import { type Child, exitCodes, type Runtime } from "../../../base/index.ts";
import { javaEngineOf, NimbusClient } from "../../../client/index.ts";
import { classesInJar, type JarClasses } from "../../../code/index.ts";
import { findIgnoredKeys } from "../../../conf/index.ts";
import type { Conf } from "../../../topology/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { clusterHome, placeOf } from "../cluster/place.ts";
import { tellsRetry } from "../nimbus-call.ts";
import { openClient } from "../storm-conf.ts";
import { placed, tellNext, tellSubmitted } from "../submitted.ts";
import { commandSay, warn } from "../texts.ts";
import { artifactsOptions, filesOf } from "./artifacts.ts";
import { javaFor } from "./bytecode.ts";
import { noJavaThere, notForJars, requireClass, submissionBroken, wrongClass } from "./jar-errors.ts";
import { javaOptions } from "./java-program.ts";
import { ErrorOutput, programFailed } from "./program-failure.ts";
import { giveStorm, readStormVersion, stormAsked, stormHome } from "./storm-home.ts";
import { wayToNimbus } from "./way-to-nimbus.ts";

/** `storm jar` handles these options itself. */
const mavensOptions = ["--mavenLocalRepositoryDirectory", "--proxyUrl", "--proxyUsername", "--proxyPassword"];

/** A key in the conf of the topologies that this run submits, since others may submit at the same time. */
const runKey = "storm-lab.submit.run";

/** Most programs end within seconds, before Java's better compiler pays. */
const quickStart = "-XX:TieredStopAtLevel=1";

/** This is in Java's stack when the connection breaks during the submission itself. */
const brokenSubmission = /TTransportException: (?!.*Timeout)[\s\S]*Nimbus\$Client\.\w+_submitTopology/;

export async function submitJar(context: CommandContext, input: CommandInput, jar: string): Promise<number> {
  const { options, rest } = input;
  for (const option of ["name", "inactive", "dryRun"]) if (options[option] !== undefined) throw notForJars(option);
  for (const option of mavensOptions) {
    if (rest.includes(option)) warn(context, commandSay(context)("mavensOption", { option }));
  }
  const wanted = artifactsOptions(options);
  const seat = await openClient(context, input, "submit");
  const { runtime, conf, cluster } = seat;
  const jars = String(options.jars ?? "")
    .split(",")
    .filter((path) => path !== "")
    .map((path) => resolve(path));
  const found = new Map<string, JarClasses>();
  for (const path of [jar, ...jars]) found.set(path, await classesInJar(runtime.fs, path));
  const classes = new Set([...found.values()].flatMap((each) => [...each.keys()]));
  const mainClass = requireClass("submit", jar, rest, classes);
  await using client = new NimbusClient({ runtime, conf, signal: context.interrupted, onRetry: tellsRetry(context) });
  const { engine, whyNoJava, oldestJava, stormVersion, callBytesMax } = await javaEngineOf(client.calls);
  const place = placeOf(context, runtime, { onlyLooks: true });
  const layout = (await clusterNames(place)).includes(cluster) ? await loadCluster(place, cluster) : null;
  const site = layout === null ? null : siteOf(place, layout);
  if (whyNoJava !== null) throw noJavaThere(whyNoJava, site?.javaSource === "image");
  const version =
    engine === "storm-lab" ? (stormVersion ?? apacheStormVersion) : (await client.calls.getLeader()).version;
  // Apache's nimbus wants a client of its own version. The cluster's own programs have one, even if Maven Central does not.
  const ofCluster = site?.software.find(({ program }) => program === "apache-storm");
  const storm = stormAsked(options.stormHome, ofCluster?.source ?? version);
  const java = await javaFor(runtime, found, mainClass, oldestJava, storm);
  const home = await stormHome(context, runtime, storm);
  // Nodes on this machine have the same folder.
  if (engine === "storm-lab" && site?.sharesDownloads !== true)
    await giveStorm(context, runtime, client, home, version);
  const artifacts = await filesOf(context, runtime, wanted);
  const before = new Set((await client.calls.getTopologySummaries()).map(({ id }) => id));
  const run = `run-${runtime.random.uint32()}`;
  await using way = await wayToNimbus(context, seat, client.calls);
  const logging = `-Dlog4j.configurationFile=${await writeSubmitterLogging(runtime, clusterHome())}`;
  const words = jarProcess({
    ...{ home, library: "lib-worker", jar, jars, artifacts, config: way.config },
    ...{ launcher: await writeLauncher(runtime, clusterHome()), mainClass: launcherClass, args: rest },
    overrides: [...((options.conf ?? []) as readonly string[]), `${runKey}=${run}`],
    flags: [quickStart, logging, ...javaOptions(process.env.STORM_JAR_JVM_OPTS)],
  });
  const { code, errors } = await runJava(context, runtime, java, words.args);
  if (context.interrupted.aborted) return exitCodes.interrupted;
  if (code !== 0 && brokenSubmission.test(errors)) throw submissionBroken(callBytesMax);
  if (code !== 0 && !classes.has(mainClass)) throw wrongClass("submit", jar, rest, classes);
  if (code !== 0) {
    const stormVersion = (await readStormVersion(runtime, home)) ?? version;
    throw programFailed({ command: "submit", jar, mainClass, args: rest.slice(1), stormVersion }, code, errors);
  }
  const submitted = await submittedBy(run, before, client);
  if (submitted.size === 0) warn(context, commandSay(context)("nothingSubmitted", { program: mainClass }));
  const bytes = (await runtime.fs.stat(jar))?.size ?? 0;
  for (const [name, topologyConf] of submitted) {
    const ignored = engine === "storm-lab" ? findIgnoredKeys(topologyConf) : [];
    for (const key of ignored) warn(context, commandSay(context)("ignoredInTopology", { key, name }));
    const info = options.wait === false ? null : await placed(context, runtime, client, name);
    tellSubmitted(context, cluster, name, bytes, info);
  }
  const [first] = submitted.keys();
  if (first !== undefined) tellNext(context, first, options);
  return exitCodes.done;
}

/** Returns the confs of the topologies that this run has submitted, by their names. `before` holds the ids that already existed. */
async function submittedBy(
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
  { globals, stderr, interrupted }: CommandContext,
  runtime: Runtime,
  program: string,
  args: readonly string[],
) {
  // With JSON, standard output is only for the list of submitted topologies.
  const output = globals.output === "text" ? "terminal" : "pipe";
  const child: Child = await runtime.processes.spawn({ program, args, output, pipesErrors: true });
  const errors = new ErrorOutput();
  child.onOutput((_stream, line) => {
    stderr.write(`${line}\n`);
    errors.add(line);
  });
  interrupted.addEventListener("abort", () => child.signal("SIGTERM"));
  const { code } = await child.exited;
  return { code, errors: errors.text };
}
