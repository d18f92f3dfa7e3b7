/** The errors of an ensemble that runs by itself, outside of a cluster. */

import {
  defineError,
  exitCodes,
  pluralize,
  quoteTypedArg,
  type StormLabError,
  suggest,
  suggestCommand,
  verbatim,
} from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { readExitReason } from "../machine/exit-reason.ts";
import { connectString, type EnsembleLayout, type EnsembleServer } from "./layout.ts";
import type { ServerStatus } from "./servers.ts";

export function requireSame(found: EnsembleLayout, expected: EnsembleLayout): void {
  const listPorts = (layout: EnsembleLayout) =>
    JSON.stringify(layout.servers.map((server) => [server.clientPort, server.quorumPort, server.electionPort]));
  if (listPorts(found) === listPorts(expected)) return;
  throw zkEnsembleExistsError(found.dir, found.servers);
}

export const noEnsembleError = defineError({
  code: "SL-ZK-ENSEMBLE-NONE",
  meaning: {
    en: "The folder contains no ensemble, or the ensemble does not have the specified server.",
    zh: "文件夹里没有 ZooKeeper 集群（ensemble），或没有指定的那台服务器。",
  },
  hint: {
    en: "Write one with storm-lab zookeeper ensemble --servers 3, or name the right folder with --dir.",
    zh: "用 storm-lab zookeeper ensemble --servers 3 创建一个，或用 --dir 指定正确的文件夹。",
  },
  exitCode: exitCodes.noCluster,
  describe: (dir: string, id?: number) => {
    const there = quoteTypedArg(dir);
    return {
      what:
        id === undefined
          ? { en: `there is no ensemble under ${dir}`, zh: `${dir} 下没有 ZooKeeper 集群` }
          : { en: `the ensemble under ${dir} has no server ${id}`, zh: `${dir} 下的 ZooKeeper 集群没有服务器 ${id}` },
      why: {
        en: "its folder zk-cluster has no zoo.cfg for it",
        zh: "那里的 zk-cluster 文件夹里没有对应的 zoo.cfg",
      },
      hint:
        id === undefined
          ? suggest({ en: "{0}   creates one", zh: "{0}   会创建一个" }, `storm-lab zookeeper ensemble --dir ${there}`)
          : suggestCommand(`storm-lab zookeeper ensemble status --dir ${there}`),
    };
  },
});

export async function startFailed(runtime: Runtime, { id, outputFile }: EnsembleServer): Promise<StormLabError> {
  const { what, why, hint } = await readExitReason(runtime, outputFile);
  return zkEnsembleStartError({ id, what, why, hint, outputFile });
}

export const noQuorumError = defineError({
  code: "SL-ZK-ENSEMBLE-QUORUM",
  meaning: {
    en: "The servers run, but no majority of them agrees on a leader.",
    zh: "服务器都在运行，但没有选出得到过半数支持的 leader。",
  },
  hint: {
    en: "read the end of each log in the ensemble's folder: zk-cluster/*/logs/zookeeper.out",
    zh: "查看 ZooKeeper 集群文件夹里每份日志的末尾：zk-cluster/*/logs/zookeeper.out",
  },
  exitCode: exitCodes.deadline,
  describe: (states: readonly ServerStatus[], timeoutMs: number) => {
    const roles = states.map(({ id, role }) => `server ${id} ${role}`).join(", ");
    return {
      what: {
        en: `no majority of the ZooKeeper servers works after ${timeoutMs / 1000} s: ${roles}`,
        zh: `${timeoutMs / 1000} 秒后仍没有多数服务器可用：${roles}`,
      },
      why: { en: "the servers run but do not agree on a leader", zh: "服务器在运行，但没有选出同一个 leader" },
    };
  },
});

const zkEnsembleExistsError = defineError({
  code: "SL-ZK-ENSEMBLE-EXISTS",
  meaning: {
    en: "The folder holds an ensemble with other servers or other ports; it may hold data, so it is left as it is.",
    zh: "文件夹里已有一个服务器数或端口不同的 ZooKeeper 集群；其中可能有数据，所以没有改动。",
  },
  hint: {
    en: "Start it with storm-lab zookeeper ensemble start, or choose another folder with --dir.",
    zh: "用 storm-lab zookeeper ensemble start 启动它，或用 --dir 换一个文件夹。",
  },
  exitCode: exitCodes.conflict,
  describe: (dir: string, servers: readonly EnsembleServer[]) => ({
    what: {
      en: `${dir}/zk-cluster holds another ensemble: ${pluralize(servers.length, "server")}, clients at ${connectString(servers)}`,
      zh: `${dir}/zk-cluster 里是另一个集群：${servers.length} 台服务器，客户端地址 ${connectString(servers)}`,
    },
    why: {
      en: "its servers, ports or both differ from what was asked for, and it may hold data",
      zh: "它的服务器数或端口与要求的不同，而且里面可能有数据",
    },
    hint: suggest(
      {
        en: "{0}   starts that one; or choose another folder with --dir",
        zh: "{0}   会启动它；或用 --dir 换一个文件夹",
      },
      `storm-lab zookeeper ensemble start --dir ${quoteTypedArg(dir)}`,
    ),
  }),
});

const zkEnsembleStartError = defineError({
  code: "SL-ZK-ENSEMBLE-START",
  meaning: {
    en: "A server exited during startup. The error shows its last output.",
    zh: "一台服务器启动时就退出了。错误信息里附有它最后的输出。",
  },
  hint: {
    en: "Read the end of zk-cluster/800N/logs/zookeeper.out.",
    zh: "看 zk-cluster/800N/logs/zookeeper.out 的末尾。",
  },
  exitCode: exitCodes.preflight,
  describe: ({
    id,
    what,
    why,
    hint,
    outputFile,
  }: {
    id: number;
    what: string;
    why: Text;
    hint: string | null;
    outputFile: string;
  }) => ({
    what: { en: `server ${id} exited during startup: ${what}`, zh: `服务器 ${id} 启动时退出了：${what}` },
    why,
    hint: hint === null ? { en: `read ${outputFile}`, zh: `查看 ${outputFile}` } : verbatim(hint),
  }),
});
