/** The errors that several files of this folder throw. */
import { defineError, exitCodes, type StormLabError, suggest, verbatim } from "../../src/platform/base/index.ts";
import type { Host } from "../site/host.ts";

export const hostConnectionError = defineError({
  code: "SL-HOST-LOST",
  meaning: { en: "The connection to a host was lost during a command.", zh: "在主机上执行操作时，连接断开了。" },
  hint: { en: "Run the command again when the host is reachable.", zh: "请在主机恢复连接后重新运行此命令。" },
  exitCode: exitCodes.access,
  retriable: true,
});

export const hostLeftError = defineError({
  code: "SL-HOST-LEFT",
  meaning: {
    en: "A command could not reach a host. It completed on the other hosts and left that host unchanged.",
    zh: "命令无法连接某台主机。其他主机上的操作已完成，该主机保持不变。",
  },
  hint: {
    en: "Run the command again when the host is back. If it is gone for good, run `storm-lab down --forget`.",
    zh: "请在主机恢复后重新运行此命令；如果主机不再使用，请运行 `storm-lab down --forget`。",
  },
  exitCode: exitCodes.partlyDone,
});

export const hostProgramError = defineError({
  code: "SL-HOST-PROGRAM",
  meaning: {
    en: "On one of the cluster's hosts, storm-lab exited without responding or could not read the logs.",
    zh: "集群某台主机上的 storm-lab 未返回响应即退出，或无法读取该主机的日志。",
  },
  hint: {
    en: "Run `storm-lab up` to install the correct version on the host. If the error persists, check the program's output.",
    zh: "运行 `storm-lab up` 在主机上安装正确的版本；如果仍然失败，请查看程序的输出。",
  },
  exitCode: exitCodes.preflight,
});

export function noResponseError(host: Host, code: number | null, stderr: string): StormLabError {
  const output = stderr.trim().split("\n").slice(0, linesShown).join(" · ");
  return hostProgramError({
    what: {
      en: `storm-lab on ${host.name} (${host.address}) did not respond: ${output || `it exited with code ${code}`}`,
      zh: `${host.name}（${host.address}）上的 storm-lab 未响应：${output || `已退出，退出码为 ${code}`}`,
    },
    why: {
      en: "storm-lab is not installed on that host, is a different version, or cannot run there",
      zh: "该主机未安装 storm-lab、版本不一致，或无法运行该程序",
    },
    hint: suggest(
      { en: "run `{0}` to install the correct version on the host", zh: "运行 `{0}` 在主机上安装正确的版本" },
      "storm-lab up",
    ),
  });
}

/** `stderr` is the output of the new program. */
export function upgradeFailedError(host: string, stderr: string): StormLabError {
  const output = stderr
    .trim()
    .split(/\s*\n\s*/)
    .slice(0, linesShown)
    .join(" · ");
  return hostProgramError({
    what: {
      en: `the new version of storm-lab does not run on ${host}, so the installed version was kept`,
      zh: `新的 storm-lab 无法在 ${host} 上运行，所以保留了已安装的版本`,
    },
    why:
      output === ""
        ? { en: "it failed without an error message", zh: "程序运行失败，且未输出错误信息" }
        : verbatim(output),
    hint: {
      en: `fix that problem on ${host}, then run the command again`,
      zh: `请在 ${host} 上解决该问题后重试`,
    },
  });
}

const linesShown = 3;
