/**
 * The memory limit of a worker, and the errors of a worker that approaches or exceeds a limit. This code is pure.
 */
import {
  confValueError,
  defineError,
  exitCodes,
  quoteTypedArg,
  type StormLabError,
  translateHeadline,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Conf } from "../topology/index.ts";
import { knownKeys } from "./known-keys.ts";

const key = "worker.heap.memory.mb";
/** V8's default heap limit on a large machine. */
const v8HeapMb = 4096;

/** The largest state in a worker, summed over the component's tasks in that worker. */
export interface LargestState {
  readonly componentId: string;
  /** The state's name, or null for the state of a stateful bolt. */
  readonly name: string | null;
  readonly keys: number;
}

export interface MemoryProblem {
  /**
   * `conf`: `worker.heap.memory.mb`. `heap`: V8's limit for the objects of a thread.
   * `machine`: the memory of the machine or container.
   */
  readonly limit: "conf" | "heap" | "machine";
  readonly limitMb: number;
  readonly usedMb: number;
  /** Null if the worker does not know of any state. */
  readonly state: LargestState | null;
}

/** The machine-readable content of a memory error. */
export interface MemoryReport {
  /** True if the worker died, false for a warning. */
  readonly isFatal: boolean;
  /** The limit that the report suggests. Null means that a higher one would not help. */
  readonly suggestedMb: number | null;
  /** The component that the report names, if any. */
  readonly component: string | undefined;
}

/**
 * Returns the user's memory limit in MB, or null if there is none. Storm's default value is meant for Java, so it
 * applies only if the topology sets it explicitly. Throws SL-CONF-VALUE.
 */
export function readMemoryLimitMb(topologyConf: Conf, nodeConf: Conf = {}): number | null {
  const value = topologyConf[key] ?? (nodeConf[key] === knownKeys[key]?.default ? null : nodeConf[key]) ?? null;
  if (value === null || (typeof value === "number" && value > 0)) return value;
  throw confValueError({
    what: {
      en: `${key} is set to ${JSON.stringify(value)} in the topology configuration`,
      zh: `topology 配置中 ${key} 的值为 ${JSON.stringify(value)}`,
    },
    why: { en: `${key} must be a number greater than 0`, zh: `${key} 必须是大于 0 的数` },
    hint: {
      en: "set it to the memory limit per worker in MB, such as 2048",
      zh: "请将其设为每个 worker 的内存上限（MB），例如 2048",
    },
  });
}

/**
 * Returns the option that sets V8's heap limit somewhat above the worker's memory limit. The worker then reports its
 * own error, which names the largest state, before V8 aborts the process.
 */
export function toHeapOption(limitMb: number | null): { readonly heapMbMax?: number } {
  return limitMb === null ? {} : { heapMbMax: Math.ceil(1.25 * limitMb + 64) };
}

/** `topologyName` is null in a local run. */
export const memoryLowError = defineError({
  code: "SL-MEMORY-LOW",
  meaning: {
    en: `A worker has used 80% of its memory limit, which is set by worker.heap.memory.mb, the V8 heap or the machine's \
memory. The warning identifies the largest state.`,
    zh: "worker 的内存用量已达上限（worker.heap.memory.mb、V8 堆或机器内存）的 80%。警告中会指出最大的状态。",
  },
  hint: {
    en: "Keep fewer keys, use more workers, or raise worker.heap.memory.mb.",
    zh: "请减少保存的 key、增加 worker，或调高 worker.heap.memory.mb。",
  },
  describe: (problem: MemoryProblem, topologyName: string | null) => {
    const { usedMb, limitMb, limit } = problem;
    const source = describeLimit(limit);
    return {
      what: {
        en: `the worker is using ${usedMb} of ${limitMb} MB (${source.en})`,
        zh: `worker 已使用 ${usedMb} MB 内存，上限为 ${limitMb} MB（${source.zh}）`,
      },
      ...explain(problem, topologyName),
    };
  },
});

const outOfMemoryError = defineError({
  code: "SL-MEMORY-FULL",
  meaning: {
    en: "A worker ran out of memory and exited. On a cluster it is restarted, and its in-memory states are lost.",
    zh: "worker 因内存耗尽而退出。在集群上，worker 会自动重启，但内存中的状态会丢失。",
  },
  hint: {
    en: "Keep fewer keys, use more workers, or raise worker.heap.memory.mb.",
    zh: "请减少保存的 key、增加 worker，或调高 worker.heap.memory.mb。",
  },
});

export function memoryFullError(problem: Omit<MemoryProblem, "usedMb">, topologyName: string | null): StormLabError {
  const source = describeLimit(problem.limit);
  return outOfMemoryError({
    what: {
      en: `the worker ran out of memory at ${problem.limitMb} MB (${source.en})`,
      zh: `worker 内存耗尽，上限为 ${problem.limitMb} MB（${source.zh}）`,
    },
    ...explain(problem, topologyName),
  });
}

/** Returns the error for a worker that V8 aborted. `warned` is its last warning, and `limitMb` is the user's limit. */
export function heapFullError(
  warned: MemoryProblem | null,
  limitMb: number | null,
  topologyName: string | null,
): StormLabError {
  const state = warned?.state ?? null;
  if (limitMb !== null) return memoryFullError({ limit: "conf", limitMb, state }, topologyName);
  if (warned?.limit === "heap") return memoryFullError(warned, topologyName);
  return outOfMemoryError({
    what: { en: "the worker ran out of memory (V8 heap limit)", zh: "worker 内存耗尽（V8 堆上限）" },
    ...explain({ limit: "heap", limitMb: v8HeapMb, state }, topologyName),
  });
}

/** True for the line that Node prints before it aborts a process whose heap is full. */
export function isHeapFullLine(line: string): boolean {
  return /^FATAL ERROR: .*out of memory/.test(line);
}

/** The error must begin its line or follow an exception, because a program's data may mention it, too. */
const javaErrorPrefix = String.raw`^(?:(?:Caused by|[\w.$]*(?:Exception|Error)): |Exception in thread "[^"]*" )*`;
const javaHeapLine = new RegExp(
  String.raw`${javaErrorPrefix}java\.lang\.OutOfMemoryError(?:: Java heap space|: GC overhead| thrown from)|^Halting due to Out Of Memory`,
  "m",
);

/**
 * True if the text has Java's error for a full heap, or the line that Java or Storm prints when there is no memory left
 * even for its stack trace.
 */
export function isJavaHeapFull(text: string): boolean {
  return javaHeapLine.test(text);
}

/** `component` is the one whose thread got the error, or null if unknown. `topologyName` is null in a local run. */
export function javaHeapError(heapMb: number, component: string | null, topologyName: string | null): StormLabError {
  return outOfMemoryError({
    what: {
      en: `the ${heapMb} MB Java heap is full${component === null ? "" : ` in component "${component}"`}`,
      zh: `${component === null ? "" : `运行组件“${component}”时，`}Java 堆内存（${heapMb} MB）已耗尽`,
    },
    why: {
      en: "all components in a process share one heap; look for a large array, or a list or map that keeps growing",
      zh: "同一进程中的组件共用一个堆；请检查是否有过大的数组，或只增不减的列表或 map",
    },
    hint: suggestLimit({ en: "keep less data in memory", zh: "请减少内存中保存的数据" }, 2 * heapMb, topologyName),
    exitCode: exitCodes.refused,
  });
}

/** Formats a memory error for the topology's error list. The text begins with the error code. */
export function formatMemoryError(thrown: StormLabError): { error: string; headline_zh?: string } {
  const { code, message, why, hint } = thrown;
  return { error: `${code} ${message}; ${why}\n${hint}`, ...translateHeadline(thrown) };
}

/** Extracts the code and the suggested limit from a topology's error. Returns null if it is not a memory error. */
export function parseMemoryError(text: string): MemoryReport | null {
  const [, code] = /^(SL-MEMORY-(?:LOW|FULL)) /.exec(text) ?? [];
  if (code === undefined) return null;
  const [, suggested] = /worker\.heap\.memory\.mb=(\d+)/.exec(text) ?? [];
  const [, component] = /component "(.*?)"/.exec(text) ?? [];
  return {
    component,
    isFatal: code === "SL-MEMORY-FULL",
    suggestedMb: suggested === undefined ? null : Number(suggested),
  };
}

/** Returns the arguments for a rebalance that restarts the workers with the new limit. */
export function formatRaiseArgs(topologyName: string, limitMb: number): string {
  return `rebalance ${quoteTypedArg(topologyName)} -w 0 -c ${key}=${limitMb}`;
}

function describeLimit(limit: MemoryProblem["limit"]) {
  if (limit === "conf") return { en: key, zh: key };
  if (limit === "heap") return { en: "V8 heap limit", zh: "V8 堆上限" };
  return { en: "total system memory", zh: "本机内存总量" };
}

function explain(problem: Omit<MemoryProblem, "usedMb">, topologyName: string | null) {
  return { why: describeState(problem.state), hint: chooseHint(problem, topologyName), exitCode: exitCodes.refused };
}

function describeState(state: LargestState | null) {
  if (state === null)
    return {
      en: "no large state was found, so look for a list or map that keeps growing",
      zh: "未发现过大的状态，请检查是否有只增不减的列表或 map",
    };
  const { componentId, name } = state;
  const keys = state.keys.toLocaleString("en-US");
  const quoted = name === null ? null : JSON.stringify(name);
  return {
    en: `its largest state is ${quoted ?? "that"} of component "${componentId}", with ${keys} keys`,
    zh: `最大的状态是组件“${componentId}”的${quoted === null ? "状态" : ` ${quoted}`}，共 ${keys} 个 key`,
  };
}

function chooseHint({ limit, limitMb }: Omit<MemoryProblem, "usedMb">, topologyName: string | null) {
  if (limit === "machine")
    return {
      en: "keep fewer keys, keep them in a database, or spread them over more machines",
      zh: "请减少保存的 key，或将其存入数据库，或分散到更多机器上",
    };
  const raisedMb = Math.ceil(2 * limitMb);
  // The heap limit of a running process cannot be raised, so a local run needs worker processes.
  const workers = raisedMb > v8HeapMb || limit === "heap" ? "--workers 2 " : "";
  const saving = { en: "keep fewer keys, use more workers", zh: "请减少保存的 key、增加 worker" };
  return suggestLimit(saving, raisedMb, topologyName, workers);
}

/** `saving` says how to need less memory. `localOptions` are further options for a local run. */
function suggestLimit(saving: Text, raisedMb: number, topologyName: string | null, localOptions = "") {
  const options = `${localOptions}--conf ${key}=${raisedMb}`;
  const command = topologyName === null ? null : `storm-lab ${formatRaiseArgs(topologyName, raisedMb)}`;
  return {
    en: `${saving.en}, or allow more memory: ${command ?? `run it with ${options}`}`,
    zh: `${saving.zh}，或允许使用更多内存：${command ?? `运行时加上 ${options}`}`,
    commands: command === null ? [] : [command],
  };
}
