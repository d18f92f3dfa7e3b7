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
    en: `use Redis to keep state across hosts, or copy the data from ${dataHost} and resubmit with --conf ${topologyHostKey}=${host}`,
    zh: `跨主机保存状态请使用 Redis；或从 ${dataHost} 复制数据，再加上 --conf ${topologyHostKey}=${host} 重新提交`,
  };
}

export const dataOnOtherHostError = defineError({
  code: "SL-DATA-ELSEWHERE",
  meaning: {
    en:
      "A task is running on one host, but its SQLite file or input files are on another. The worker asks nimbus to " +
      "move the whole topology to that host. This error appears if the move fails, or on Apache Storm.",
    zh: "task 所在的主机与其 SQLite 文件或输入文件所在的主机不同。worker 会请求 nimbus 将整个 topology 迁移到文件所在的主机。迁移失败或使用 Apache Storm 时会出现此错误。",
  },
  hint: {
    en: "Follow the hint in the error message. To keep state across hosts, use Redis.",
    zh: "按错误信息的提示操作。要在多台主机上保存状态，请使用 Redis。",
  },
});

function dataElsewhereError(host: string | null, path: string, dataHost: string, hint: Hint): StormLabError {
  return dataOnOtherHostError({
    what: {
      en: `${path} is on ${dataHost}, but this task is running on ${host}`,
      zh: `${path} 在 ${dataHost} 上，而这个 task 在 ${host} 上`,
    },
    why: {
      en: "on this host, the task would continue with empty or stale data",
      zh: "如果在当前主机上继续运行，task 将使用空数据或过时的数据",
    },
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
    en: `storm-lab.topology.host specifies a different host from the one that holds a task's files. The task continues \
with the files on its new host.`,
    zh: "storm-lab.topology.host 指定的主机不是 task 的文件所在的主机。task 会用新主机上现有的内容继续运行。",
  },
  hint: {
    en: "If the results depend on the old data, copy the files before you switch to the new host.",
    zh: "如果结果需要旧数据，请先复制文件，再指定新主机。",
  },
  describe: (path: string, dataHost: string, host: string | null) => ({
    what: {
      en: `${path} was last used on ${dataHost}; the task is now using whatever data exists on ${host}`,
      zh: `${path} 上次是在 ${dataHost} 上使用的；task 现在改用 ${host} 上现有的内容`,
    },
    why: {
      en: `the topology is pinned to ${host} (${topologyHostKey}), either by you or because another of its files is there`,
      zh: `topology 已固定在 ${host} 上运行（${topologyHostKey}）：由你手动指定，或因为它的另一个文件位于该主机`,
    },
    hint: {
      en: `unless you copied the data from ${dataHost}, it will be missing from the results`,
      zh: `如果未从 ${dataHost} 复制数据，结果中将缺少这部分数据`,
    },
  }),
});
