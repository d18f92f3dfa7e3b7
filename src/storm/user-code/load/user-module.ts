/**
 * Imports a topology's module. It either exports a function that builds the topology, or it is a program that submits
 * it, like Storm's own drivers. A YAML file counts as a function.
 */

import {
  decodeDamagedText,
  defineError,
  exitCodes,
  isPromise,
  isStormLabError,
  quoteTypedArg,
  requireKnownOptions,
  suggest,
} from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { type Runtime, redirectUsualPorts, stretchTimeout, withTimeout } from "../../../runtime/index.ts";
import type { TopologyDefinition, TopologyFunction } from "../../topology/index.ts";
import { ImportRecord } from "../archive/import-record.ts";
import { LocalRunWatch } from "../submit/local-runs.ts";
import { receiveSubmissions, type Submission } from "../submit/submission-receiver.ts";
import { importModule, loadError, type ModuleExports } from "./module-file.ts";
import { resolvePackageToThisProgram } from "./program-package.ts";
import { type SubmissionArguments, useArguments, withArguments } from "./submission-arguments.ts";
import { isYaml, openYaml } from "./yaml-topology.ts";

export interface OpenOptions {
  readonly runtime: Runtime;
  readonly given: SubmissionArguments;
  /** Gets every topology that the module submits, now or later in this process. */
  readonly receive: (submission: Submission, imports: ImportRecord) => Promise<void>;
  /** Settles when no further submission is needed. The program may then be left suspended. */
  readonly enough: Promise<unknown>;
}

export interface UserModule {
  /** Null if the module is a program, and has submitted something. */
  readonly build: TopologyFunction | null;
  readonly imports: ImportRecord;
}

/** How long a program may take until its first submission, once its code is loaded. */
const submissionMs = 30_000;

/**
 * Throws SL-TOPOLOGY-PARSE, SL-TOPOLOGY-LOAD, SL-TOPOLOGY-EXPORT, SL-PROGRAM-SILENT, SL-PROGRAM-RAN-ITSELF,
 * and errors that the code has caused.
 */
export async function openModule({ runtime, given, receive, enough }: OpenOptions): Promise<UserModule> {
  resolvePackageToThisProgram();
  redirectUsualPorts();
  const imports = new ImportRecord(given.path);
  if (isYaml(given.path)) return { build: await openYaml(runtime, given, imports), imports };
  const { promise: submitted, resolve: onSubmitted } = Promise.withResolvers<void>();
  let submissions = 0;
  receiveSubmissions((submission) => {
    submissions++;
    onSubmitted();
    return receive(submission, imports);
  });
  const localRuns = new LocalRunWatch();
  const leave = useArguments(given);
  try {
    const evaluated = importModule(runtime, given.path, imports.files);
    // Errors after the program was stopped do not matter.
    evaluated.catch(() => {});
    const module = await Promise.race([evaluated, enough.then(() => null)]);
    if (module === null || submissions > 0) return { build: null, imports };
    const isProgram =
      typeof module.default !== "function" && (localRuns.hasRun() || (await mentionsSubmitter(runtime, imports)));
    if (isProgram) {
      await withTimeout(
        runtime.timers,
        stretchTimeout(runtime.timers, submissionMs),
        Promise.race([submitted, localRuns.waitForRun()]),
        () => {
          throw nothingSubmittedError(given.path);
        },
      );
      // A program may run its own LocalClusters as long as it likes, and submit afterwards.
      if (submissions === 0) await Promise.race([submitted, localRuns.waitForEnd()]);
      if (submissions === 0) throw ranItselfError(given.path);
      return { build: null, imports };
    }
    return { build: getTopologyFunction(given.path, module), imports };
  } finally {
    leave();
  }
}

/**
 * Calls the user's function, which may be asynchronous.
 * Throws SL-TOPOLOGY-LOAD, SL-TOPOLOGY-EXPORT and the builder's errors.
 */
export function defineTopology(
  given: SubmissionArguments,
  build: TopologyFunction,
): TopologyDefinition | Promise<TopologyDefinition> {
  const rethrow = (thrown: unknown): never => {
    if (isStormLabError(thrown)) throw thrown;
    throw loadError(given.path, thrown, "threw an error while building its topology");
  };
  let definition: TopologyDefinition | Promise<TopologyDefinition>;
  try {
    definition = withArguments(given, () => build(given.args));
  } catch (thrown) {
    return rethrow(thrown);
  }
  if (isPromise(definition)) return definition.then((made) => checkDefinition(given.path, made), rethrow);
  return checkDefinition(given.path, definition);
}

function checkDefinition(path: string, definition: TopologyDefinition): TopologyDefinition {
  const topology = (definition as Partial<TopologyDefinition> | null | undefined)?.topology;
  if (typeof topology?.makeComponent === "function") {
    requireKnownOptions("TopologyDefinition", definition, { name: true, conf: true, topology: true });
    return definition;
  }
  throw noTopologyError(
    { en: `the default export of ${path} did not return a topology`, zh: `${path} 的默认导出没有返回 topology` },
    { en: "it must return { name, conf, topology }", zh: "默认导出的函数必须返回 { name, conf, topology }" },
  );
}

function getTopologyFunction(path: string, module: ModuleExports): TopologyFunction {
  if (typeof module.default === "function") return module.default as TopologyFunction;
  // Node treats a file without import and export as CommonJS. The default export is then the empty `module.exports`.
  const isEmpty = isObject(module.default) && Object.keys(module.default).length === 0;
  const exported = Object.keys(module).filter((name) => name !== "default" && name !== "module.exports");
  const what = {
    en: `${path} has no default export that builds a topology`,
    zh: `${path} 没有生成 topology 的默认导出`,
  };
  if (module.default === undefined || isEmpty) {
    const names = exported.join(", ");
    throw noTopologyError(what, {
      en: `the file exports ${names || "nothing"}`,
      zh: `该文件导出的内容：${names || "无"}`,
    });
  }
  const kind = isObject(module.default) ? "an object" : `of type ${typeof module.default}`;
  throw noTopologyError(what, {
    en: `its default export is ${kind}, not a function`,
    zh: `默认导出是 ${typeof module.default}，而不是函数`,
  });
}

/**
 * Returns true if the user's files mention StormSubmitter or LocalCluster. This distinguishes a program that has not
 * submitted yet from a module that lacks its default export.
 */
async function mentionsSubmitter(runtime: Runtime, imports: ImportRecord): Promise<boolean> {
  for (const path of imports.files) {
    if (path.includes("/node_modules/")) continue;
    const bytes = await runtime.fs.readFile(path);
    if (/\b(StormSubmitter|LocalCluster)\b/.test(decodeDamagedText(bytes))) return true;
  }
  return false;
}

const nothingSubmittedError = defineError({
  code: "SL-PROGRAM-SILENT",
  meaning: {
    en:
      "A program uses StormSubmitter but did not submit a topology when it was loaded. Workers reload the program and " +
      "use the topology that it passes to StormSubmitter.submitTopology.",
    zh: "程序使用了 StormSubmitter，但加载时未提交 topology。worker 会重新加载该程序，并使用其传给 StormSubmitter.submitTopology 的 topology。",
  },
  hint: {
    en: "call submitTopology whenever the file is loaded, not only under import.meta.main; do not wait for input first",
    zh: "每次加载文件时都应调用 submitTopology，不要只在 import.meta.main 下调用，也不要先等待输入",
  },
  exitCode: exitCodes.deadline,
  describe: (path: string) => ({
    what: {
      en: `${path} did not submit a topology within ${submissionMs / 1000} s`,
      zh: `${path} 在 ${submissionMs / 1000} 秒内没有提交 topology`,
    },
    why: {
      en: "workers reload the program and use the topology that it passes to StormSubmitter.submitTopology",
      zh: "worker 会重新加载该程序，并使用其传给 StormSubmitter.submitTopology 的 topology",
    },
  }),
});

const ranItselfError = defineError({
  code: "SL-PROGRAM-RAN-ITSELF",
  meaning: {
    en: "A program ran its topologies in a LocalCluster and did not submit any to the cluster.",
    zh: "程序在 LocalCluster 中运行了 topology，未向集群提交。",
  },
  hint: {
    en: "Pass the arguments that make the program submit a topology, or run it with `storm-lab local FILE`.",
    zh: "请传入使程序提交 topology 的参数，或用 `storm-lab local FILE` 运行。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string) => ({
    what: {
      en: `${path} ran its topologies in a LocalCluster and did not submit any`,
      zh: `${path} 在 LocalCluster 中运行了 topology，未向集群提交`,
    },
    why: {
      en: "with these arguments, the program does not call StormSubmitter.submitTopology",
      zh: "使用当前参数时，程序不会调用 StormSubmitter.submitTopology",
    },
    hint: suggest(
      {
        en: "pass the arguments that make the program submit a topology, or run it locally with `{0}`",
        zh: "请传入使程序提交 topology 的参数，或用 `{0}` 在本地运行",
      },
      `storm-lab local ${quoteTypedArg(path)}`,
    ),
  }),
});

const noTopologyError = defineError({
  code: "SL-TOPOLOGY-EXPORT",
  meaning: {
    en: "The file has no default export that returns { name, conf, topology }.",
    zh: "文件的默认导出必须是返回 { name, conf, topology } 的函数。",
  },
  hint: {
    en: "export default (args) => ({ name, conf, topology: builder.createTopology() })",
    zh: "export default (args) => ({ name, conf, topology: builder.createTopology() })",
  },
  exitCode: exitCodes.usage,
  describe: (what: Text, why: Text) => {
    const example = 'export default () => ({ name: "mine", conf: {}, topology: builder.createTopology() })';
    const hint = {
      en: `add a default export to the file, such as: ${example}`,
      zh: `请为文件添加默认导出，例如：${example}`,
    };
    return {
      what,
      why,
      hint,
    };
  },
});

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
