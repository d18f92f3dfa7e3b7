/**
 * Keeps a task on the host whose disk has its data: a SQLite file, or the files that it reads (docs/design/state.md).
 */
import {
  defineError,
  type ErrorData,
  exitCodes,
  isStormLabError,
  quoteTypedArg,
  type StormLabError,
  suggestCommand,
} from "../../platform/base/index.ts";
import { isLoopback } from "../../runtime/index.ts";
import { replacesState } from "./state-generation.ts";
import type { SystemContext } from "./system-context.ts";

/** The conf key that pins all workers of a topology to one host. */
export const topologyHostKey = "storm-lab.topology.host";

/** The conf key that records the host if a worker, rather than the user, set `topologyHostKey`. */
export const automaticHostKey = "storm-lab.topology.host.automatic";

type Hint = ErrorData["hint"];
type Task = Pick<SystemContext, "defersTaskIds" | "host" | "conf" | "topologyName" | "reportError">;

/** Different loopback addresses count as the same machine, because the nodes of a local cluster share one disk. */
export function isSameMachine(a: string, b: string): boolean {
  return a === b || (isLoopback(a) && isLoopback(b));
}

/**
 * Handles a file that was last used on another machine, `dataHost`. Normally it throws SL-DATA-ELSEWHERE, and the
 * worker then asks nimbus to move the topology there. If the topology is pinned to the current host, the task continues
 * without the old data, and reports SL-DATA-LEFT unless the submission replaced the state.
 */
export function requireDataHost(task: Task, path: string, dataHost: string): void {
  const { host, conf, topologyName, reportError } = task;
  if (conf[topologyHostKey] !== host) {
    // Apache's scheduler ignores `topologyHostKey`, so the topology cannot be moved.
    if (task.defersTaskIds) throw dataElsewhereError(host, path, dataHost, getCopyHint(host, dataHost));
    const conf = JSON.stringify({ [topologyHostKey]: dataHost });
    const command = `storm-lab rebalance ${quoteTypedArg(topologyName)} -w 0 -t ${quoteTypedArg(conf)}`;
    throw dataElsewhereError(host, path, dataHost, suggestCommand(command));
  }
  if (!replacesState(conf)) reportError(dataLeftError(path, dataHost, host));
}

/**
 * Like `requireDataHost`, for a state. It also throws if an automatic move pinned the topology to this host, because
 * only the user may decide to leave a state behind.
 */
export function requireStateHost(task: Task, path: string, dataHost: string): void {
  const { host, conf } = task;
  if (conf[automaticHostKey] === host) throw dataElsewhereError(host, path, dataHost, getCopyHint(host, dataHost));
  requireDataHost(task, path, dataHost);
}

function getCopyHint(host: string | null, dataHost: string): Hint {
  return {
    en: `use Redis for states on several hosts; or copy the data from ${dataHost}, and submit again with --conf ${topologyHostKey}=${host}`,
    zh: `多台主机上的状态请使用 Redis；或者从 ${dataHost} 复制数据，再加上 --conf ${topologyHostKey}=${host} 重新提交`,
  };
}

export const dataOnOtherHostError = defineError({
  code: "SL-DATA-ELSEWHERE",
  meaning: {
    en:
      "A task runs on one host, and its SQLite file, or the files that it reads, are on another. The worker asks nimbus to run the " +
      "whole topology there. You see this error if that fails, and on Apache Storm.",
    zh: "task 在一台主机上运行，而它的 SQLite 文件或它读取的文件在另一台上。worker 会请 nimbus 把整个 topology 移过去。这一步失败时，或在 Apache Storm 上，你会看到这个错误。",
  },
  hint: {
    en: "Follow the hint in the error. For states on several hosts, use Redis.",
    zh: "按错误信息的提示操作。要在多台主机上保存状态，请使用 Redis。",
  },
});

function dataElsewhereError(host: string | null, path: string, dataHost: string, hint: Hint): StormLabError {
  return dataOnOtherHostError({
    what: {
      en: `${path} is on ${dataHost}, but this task runs on ${host}`,
      zh: `${path} 在 ${dataHost} 上，而这个 task 在 ${host} 上`,
    },
    why: { en: "here the task would continue with empty or old data", zh: "在这里继续，用到的会是空的或过时的数据" },
    hint,
    exitCode: exitCodes.conflict,
    details: { dataHost },
  });
}

/** Returns the data's host from an SL-DATA-ELSEWHERE error, or null for any other error. */
export function readDataHost(thrown: unknown): string | null {
  return isStormLabError(thrown, "SL-DATA-ELSEWHERE") ? (thrown.details.dataHost ?? null) : null;
}

const dataLeftError = defineError({
  code: "SL-DATA-LEFT",
  canHeal: false,
  meaning: {
    en: "storm-lab.topology.host is not the host that has a task's files. The task continues with the files on its new host.",
    zh: "storm-lab.topology.host 指定的主机不是 task 的文件所在的主机。task 会用新主机上现有的内容继续运行。",
  },
  hint: {
    en: "If the results need the old data, copy the files before you name the new host.",
    zh: "如果结果需要旧数据，请先复制文件，再指定新主机。",
  },
  describe: (path: string, dataHost: string, host: string | null) => ({
    what: {
      en: `${path} was last used on ${dataHost}; the task now uses what it finds on ${host}`,
      zh: `${path} 上次是在 ${dataHost} 上使用的；task 现在改用 ${host} 上现有的内容`,
    },
    why: {
      en: `the topology runs only on ${host}, by your choice or for another of its files (${topologyHostKey})`,
      zh: `topology 只在 ${host} 上运行：这是你指定的，或因为它的另一个文件在这里（${topologyHostKey}）`,
    },
    hint: {
      en: `if you have not copied the data from ${dataHost}, the results lack it`,
      zh: `如果你没有从 ${dataHost} 复制数据，结果里就缺少这部分`,
    },
  }),
});
