/** Does the work of `storm-lab submit`. */
import { resolve } from "node:path";
import { exitCodes, type Runtime } from "../../base/index.ts";
import { engineOf, NimbusClient, uploadFile } from "../../client/index.ts";
import {
  checkForApacheStorm,
  checkModuleFile,
  defineTopology,
  jsonConf,
  openModule,
  type PackedCode,
  packCode,
  type SubmissionArguments,
  submissionVariable,
  topologyToThrift,
} from "../../code/index.ts";
import { belongsToTopology, parseOverrides } from "../../conf/index.ts";
import {
  type Conf,
  type ConfLike,
  type StormTopology,
  toConf,
  validateConf,
  validateTopologyName,
} from "../../topology/index.ts";
import type { TopologyInfo } from "../../wire/thrift/index.ts";
import type { CommandContext, CommandInput } from "../command.ts";
import { requireFreeName } from "./free-name.ts";
import { refuseJarsOptions } from "./java/jar-errors.ts";
import { tellEngine, tellsRetry } from "./nimbus-call.ts";
import { openClient } from "./storm-conf.ts";
import { placed, tellNext, tellSubmitted, uploadBar } from "./submitted.ts";
import { warn } from "./texts.ts";

interface Submission {
  readonly name: string;
  readonly conf: ConfLike | null;
  readonly topology: StormTopology;
}

export interface Submitting {
  readonly context: CommandContext;
  /** The options of the command `submit`. */
  readonly options: CommandInput["options"];
  readonly runtime: Runtime;
  readonly client: NimbusClient;
  /** People know the cluster by this name. */
  readonly cluster: string;
}

export interface Submitted {
  readonly name: string;
  readonly topology: StormTopology;
  /** Null: the command did not wait for it. */
  readonly info: TopologyInfo | null;
}

export async function runSubmit(context: CommandContext, input: CommandInput): Promise<number> {
  const file = resolve(String(input.args.file));
  if (file.endsWith(".jar")) return (await import("./java/submit-jar.ts")).submitJar(context, input, file);
  refuseJarsOptions(input.options, file);
  const { runtime, conf, cluster, ifOwn } = await openClient(context, input, "submit");
  await using client = new NimbusClient({ runtime, conf, signal: context.interrupted, onRetry: tellsRetry(context) });
  const doing = { context, options: input.options, runtime, client, cluster };
  // A dry run needs no cluster.
  if (input.options.dryRun !== true) await tellEngine(context, ifOwn, client.calls);
  const [submitted] = await submitFile(doing, file, input.rest);
  if (submitted !== undefined && input.options.dryRun !== true) tellNext(context, submitted.name, input.options);
  return exitCodes.done;
}

/** Submits every topology that the file makes, and prints each on standard output. */
export async function submitFile(doing: Submitting, path: string, args: readonly string[]): Promise<Submitted[]> {
  const { runtime } = doing;
  await checkModuleFile(runtime, path);
  const given: SubmissionArguments = { path, args, workingDirectory: process.cwd() };
  const submitted: Submitted[] = [];
  const only = Number(process.env[submissionVariable] ?? 0);
  const enough = Promise.withResolvers<void>();
  let received = 0;
  const { build, imports } = await openModule({
    runtime,
    given,
    // The user's program continues after its submit, as with Storm. A worker runs the program again only up to the submit that it needs.
    enough: enough.promise,
    receive: async (submission, record) => {
      received++;
      if (received < only) return;
      const packed = await packCode({ runtime, given, imports: record, build: "program", name: submission.name });
      submitted.push(await submit(doing, submission, packed));
      if (only === 0) return;
      enough.resolve();
      await new Promise(() => {});
    },
  });
  try {
    if (build !== null) {
      const { name, conf: own = null, topology } = await defineTopology(given, build);
      const packed = await packCode({ runtime, given, imports, build: "function", name });
      submitted.push(await submit(doing, { name, conf: own, topology }, packed));
    }
  } finally {
    imports.close();
  }
  return submitted;
}

async function submit(doing: Submitting, submission: Submission, packed: PackedCode): Promise<Submitted> {
  const { context, options, runtime, client } = doing;
  const { archive, entry } = packed;
  const { description } = submission.topology;
  const name = String(options.name ?? submission.name);
  // The command line overrides the author's conf, as in Storm.
  const conf = { ...toConf(submission.conf), ...topologyKeys((options.conf ?? []) as readonly string[]) };
  validateTopologyName(name);
  validateConf(conf, "the topology's conf");
  const ours = { topology: topologyToThrift(description, entry), jsonConf: jsonConf(conf, "the topology's conf") };
  for (const warning of description.warnings) warn(context, warning);
  if (options.dryRun === true) {
    const { tellDryRun } = await import("./submit-dry-run.ts");
    tellDryRun(context, { name, conf, description, codeBytes: archive.length });
    return { name, topology: submission.topology, info: null };
  }
  const isApache = (await engineOf(client.calls)) === "apache-storm";
  if (isApache) checkForApacheStorm(description);
  await requireFreeName(context, runtime, client, name);
  const progress = uploadBar(context);
  const sent = isApache
    ? await (await import("./submit-to-apache.ts")).forApacheStorm(doing, { description, packed, conf }, progress)
    : ours;
  const location = await uploadFile(client, archive, progress);
  await client.calls.submitTopologyWithOpts({
    name,
    uploadedJarLocation: location,
    ...sent,
    options: { initial_status: options.inactive === true ? "INACTIVE" : "ACTIVE" },
  });
  const info = options.wait === false ? null : await placed(context, runtime, client, name);
  tellSubmitted(context, doing.cluster, name, archive.length, info);
  return { name, topology: submission.topology, info };
}

/** Leaves out Storm's keys that do not belong to a topology, since they only say where the cluster is. */
function topologyKeys(overrides: readonly string[]): Conf {
  const entries = Object.entries(parseOverrides(overrides));
  return Object.fromEntries(entries.filter(([key]) => belongsToTopology(key)));
}
