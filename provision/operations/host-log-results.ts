/** Determines from each host's `logs` result whether log entries are missing. This code is pure. */
import { findErrorJson, type StormLabError, suggest } from "../../src/platform/base/index.ts";
import { hostProgramError } from "../hosts/errors.ts";
import type { HostsRunResult } from "../site/site.ts";
import { noLogError } from "./log-sources.ts";

export interface LogsResult {
  /** The hosts that did not answer. Their entries are missing. */
  readonly lostHosts: readonly string[];
  /** The errors of hosts that could not read their logs. Their entries are missing, too. */
  readonly failures: readonly StormLabError[];
}

/** Throws if no host returned logs: the error of a failed host if there is one, and otherwise SL-CLUSTER-TARGET. */
export function checkHostResults(source: string, { ended, lost }: HostsRunResult): LogsResult {
  const failures = ended.flatMap(({ host, code, stderr }) => {
    const error = findErrorJson(stderr.split("\n"));
    if (code === 0 || error?.code === "SL-CLUSTER-TARGET") return [];
    return [hostLogsError(host, error?.message ?? (stderr.trim() || `exit code ${code}`))];
  });
  if (ended.some(({ code }) => code === 0)) return { lostHosts: lost.map(({ host }) => host), failures };
  const why = {
    en: "no host has a node, a role, a process or a topology of that name",
    zh: "没有哪台主机上有叫这个名字的节点、角色、进程或 topology",
  };
  throw lost[0]?.error ?? failures[0] ?? noLogError(source, why);
}

function hostLogsError(host: string, output: string): StormLabError {
  return hostProgramError({
    what: { en: `the logs of ${host} could not be read: ${output}`, zh: `无法读取 ${host} 的日志：${output}` },
    why: {
      en: "storm-lab is missing on that host, or has failed there",
      zh: "那台主机上没有 storm-lab，或者它运行失败了",
    },
    hint: suggest({ en: "{0}   examines the hosts", zh: "{0}   会检查各台主机" }, "storm-lab doctor"),
  });
}
