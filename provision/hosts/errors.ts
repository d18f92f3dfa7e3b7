/** The errors that several files of this folder throw. */
import { defineError, exitCodes, type StormLabError, suggest, verbatim } from "../../src/platform/base/index.ts";
import type { Host } from "../site/host.ts";

export const hostConnectionError = defineError({
  code: "SL-HOST-LOST",
  meaning: { en: "The connection to a host broke during a command.", zh: "在主机上执行操作时，连接断开了。" },
  hint: { en: "Run the same command again when the host answers.", zh: "等主机应答后再运行同一条命令。" },
  exitCode: exitCodes.access,
  retriable: true,
});

export const hostLeftError = defineError({
  code: "SL-HOST-LEFT",
  meaning: {
    en: "A command could not reach a host. It completed on the other hosts, and left that host unchanged.",
    zh: "命令连不上某台主机。其他主机上的工作已经完成，那台主机保持原样。",
  },
  hint: {
    en: "Run the command again when the host is back. If it never comes back, run `storm-lab down --forget`.",
    zh: "主机恢复后再运行同一条命令；如果它不会再回来，运行 storm-lab down --forget。",
  },
  exitCode: exitCodes.partlyDone,
});

export const hostProgramError = defineError({
  code: "SL-HOST-PROGRAM",
  meaning: {
    en: "storm-lab on a host of the cluster exited without a response, or could not read its logs.",
    zh: "集群某台主机上的 storm-lab 没有应答就结束了，或者读不了那里的日志。",
  },
  hint: {
    en: "Run `storm-lab up`: it installs the right version there. If the error persists, read the program's output.",
    zh: "运行 storm-lab up，它会在主机上安装正确的版本；如果仍然失败，请查看程序的输出。",
  },
  exitCode: exitCodes.preflight,
});

export function noResponseError(host: Host, code: number | null, stderr: string): StormLabError {
  const output = stderr.trim().split("\n").slice(0, linesShown).join(" · ");
  return hostProgramError({
    what: {
      en: `storm-lab on ${host.name} (${host.address}) gave no response: ${output || `it exited with code ${code}`}`,
      zh: `${host.name}（${host.address}）上的 storm-lab 没有给出应答：${output || `它以退出码 ${code} 结束了`}`,
    },
    why: {
      en: "storm-lab is missing there, has another version, or cannot run on that machine",
      zh: "那里没有这个程序、版本不同，或者它不能在那台机器上运行",
    },
    hint: suggest({ en: "{0}   installs the right version there", zh: "{0}   会在那里安装正确的版本" }, "storm-lab up"),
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
      en: `the new storm-lab does not run on ${host}, so the installed version was kept`,
      zh: `新的 storm-lab 无法在 ${host} 上运行，所以保留了已安装的版本`,
    },
    why: output === "" ? { en: "it failed without a message", zh: "它失败了，但没有给出任何信息" } : verbatim(output),
    hint: {
      en: `fix that problem on ${host}, then run the command again`,
      zh: `在 ${host} 上解决这个问题，再运行一次这条命令`,
    },
  });
}

const linesShown = 3;
