/** Loads a topology from a module, a program or a YAML file. Each task gets new component instances. */

import { isPromise, must } from "../../../platform/base/index.ts";
import { dirname, resolve } from "../../../platform/base/paths.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  type StormTopology,
  type TopologyDefinition,
  type TopologyFunction,
  toConf,
  validateConf,
  validateTopologyName,
  withRebuildPerTask,
} from "../../topology/index.ts";
import type { Submission } from "../submit/submission-receiver.ts";
import { checkModuleFile } from "./module-file.ts";
import type { SubmissionArguments } from "./submission-arguments.ts";
import { defineTopology, openModule } from "./user-module.ts";

export type LoadedTopology = Awaited<ReturnType<typeof loadTopology>>;

/**
 * `args`: the arguments for the module's function, or for a program's `process.argv`.
 * Throws SL-FILE-MISSING, SL-FILE-DIRECTORY, SL-FILE-UNREADABLE, SL-TOPOLOGY-PARSE, SL-TOPOLOGY-LOAD,
 * SL-TOPOLOGY-EXPORT, SL-PROGRAM-SILENT, and the errors of `createTopology`.
 */
export async function loadTopology(runtime: Runtime, file: string, args: readonly string[]) {
  const path = resolve(file);
  await checkModuleFile(runtime, path);
  return loadCheckedTopology(runtime, path, args);
}

/** Works like `loadTopology`, for the absolute path of a file that is known to be a module. */
export async function loadCheckedTopology(runtime: Runtime, path: string, args: readonly string[]) {
  const given = { path, args, workingDirectory: resolve() };
  const { name, conf, topology, files } = await createTopology(runtime, given);
  const plain = toConf(conf);
  validateTopologyName(name);
  validateConf(plain, { en: "the topology configuration", zh: "topology 配置" });
  return {
    name,
    conf: plain,
    topology,
    files,
    /** The folder of the module. */
    codeDirectory: dirname(path),
  };
}

/**
 * When a program submits several topologies, returns the one with that name, or the first.
 * `files`: the modules that it has imported.
 */
export async function createTopology(
  runtime: Runtime,
  given: SubmissionArguments,
  expected?: string,
): Promise<TopologyDefinition & { readonly files: readonly string[] }> {
  const { promise: captured, resolve: capture } = Promise.withResolvers<Submission>();
  const { build, imports } = await openModule({
    runtime,
    given,
    enough: captured,
    receive: (submission) => {
      if (expected !== undefined && submission.name !== expected) return Promise.resolve();
      capture(submission);
      // Suspend the program forever, because its code after the submission should run only in the submitting process.
      return new Promise(() => {});
    },
  });
  imports.close();
  const files = [...imports.files];
  if (build === null) {
    const { name, conf, topology } = await captured;
    return { name, conf: conf ?? {}, topology, files };
  }
  const pending = defineTopology(given, build);
  const first = await pending;
  const topology = isPromise(pending)
    ? await prebuild(given, build, first)
    : rebuildOnDemand(given, build, first.topology);
  return { ...first, topology, files };
}

function rebuildOnDemand(given: SubmissionArguments, build: TopologyFunction, first: StormTopology): StormTopology {
  return withRebuildPerTask(first, () => (defineTopology(given, build) as TopologyDefinition).topology);
}

/**
 * The user's function may be asynchronous, but creating a component is not, so one topology for each task is built in
 * advance.
 */
async function prebuild(
  given: SubmissionArguments,
  build: TopologyFunction,
  first: TopologyDefinition,
): Promise<StormTopology> {
  const expected = countComponentUses(first);
  const spare: StormTopology[] = [];
  for (let made = 0; made < expected; made++) spare.push((await defineTopology(given, build)).topology);
  return withRebuildPerTask(first.topology, () => must(spare.pop(), "a build of the topology for each task"));
}

/** Returns an upper bound on the instances needed: one per task, plus one per custom grouping of each task. */
function countComponentUses({ topology }: TopologyDefinition): number {
  const { components } = topology.description;
  const tasks = components.map(({ conf, parallelismHint }) =>
    Math.max(parallelismHint, (conf["topology.tasks"] as number | undefined) ?? 0),
  );
  const custom = components.flatMap(({ inputs }) => inputs.filter(({ grouping }) => grouping.type === "custom"));
  return tasks.reduce((sum, count) => sum + count, 0) * (1 + custom.length);
}
