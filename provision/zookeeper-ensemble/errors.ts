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
    en: "Create one with `storm-lab zookeeper ensemble --servers 3`, or specify the correct folder with --dir.",
    zh: "请用 `storm-lab zookeeper ensemble --servers 3` 创建，或用 --dir 指定正确的文件夹。",
  },
  exitCode: exitCodes.noCluster,
  describe: (dir: string, id?: number) => {
    const there = quoteTypedArg(dir);
    return {
      what:
        id === undefined
          ? { en: `no ensemble found in ${dir}`, zh: `${dir} 下没有 ZooKeeper 集群` }
          : {
              en: `server ${id} not found in the ensemble in ${dir}`,
              zh: `${dir} 下的 ZooKeeper 集群没有服务器 ${id}`,
            },
      why: {
        en: "the zk-cluster folder has no matching zoo.cfg",
        zh: "zk-cluster 文件夹中没有对应的 zoo.cfg",
      },
      hint:
        id === undefined
          ? suggest(
              { en: "run `{0}` to create one", zh: "运行 `{0}` 进行创建" },
              `storm-lab zookeeper ensemble --dir ${there}`,
            )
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
    en: "The servers are running, but no majority has agreed on a leader.",
    zh: "服务器都在运行，但没有选出得到过半数支持的 leader。",
  },
  hint: {
    en: "check the end of each log in the ensemble folder: zk-cluster/*/logs/zookeeper.out",
    zh: "查看 ZooKeeper 集群文件夹里每份日志的末尾：zk-cluster/*/logs/zookeeper.out",
  },
  exitCode: exitCodes.deadline,
  describe: (states: readonly ServerStatus[], timeoutMs: number) => {
    const roles = states.map(({ id, role }) => `server ${id} ${role}`).join(", ");
    return {
      what: {
        en: `the ZooKeeper servers have no quorum after ${timeoutMs / 1000} s: ${roles}`,
        zh: `${timeoutMs / 1000} 秒后可用的 ZooKeeper 服务器仍未过半：${roles}`,
      },
      why: {
        en: "the servers are running but have not agreed on a leader",
        zh: "服务器正在运行，但未能就 leader 达成一致",
      },
    };
  },
});

const zkEnsembleExistsError = defineError({
  code: "SL-ZK-ENSEMBLE-EXISTS",
  meaning: {
    en: "The folder contains an ensemble with different servers or ports. It may hold data, so it was left unchanged.",
    zh: "文件夹里已有一个服务器数或端口不同的 ZooKeeper 集群；其中可能有数据，所以没有改动。",
  },
  hint: {
    en: "Start it with `storm-lab zookeeper ensemble start`, or choose another folder with --dir.",
    zh: "请用 `storm-lab zookeeper ensemble start` 启动，或用 --dir 指定其他文件夹。",
  },
  exitCode: exitCodes.conflict,
  describe: (dir: string, servers: readonly EnsembleServer[]) => ({
    what: {
      en: `${dir}/zk-cluster contains a different ensemble: ${pluralize(servers.length, "server")}, clients at ${connectString(servers)}`,
      zh: `${dir}/zk-cluster 里是另一个集群：${servers.length} 台服务器，客户端地址 ${connectString(servers)}`,
    },
    why: {
      en: "its servers or ports differ from those requested, and it may hold data",
      zh: "其服务器数或端口与指定的不同，且其中可能有数据",
    },
    hint: suggest(
      {
        en: "run `{0}` to start the existing ensemble, or choose another folder with --dir",
        zh: "运行 `{0}` 启动已有的集群，或用 --dir 指定其他文件夹",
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
    en: "Check the end of zk-cluster/800N/logs/zookeeper.out.",
    zh: "请查看 zk-cluster/800N/logs/zookeeper.out 的末尾。",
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
    what: { en: `server ${id} exited during startup: ${what}`, zh: `服务器 ${id} 在启动时退出：${what}` },
    why,
    hint: hint === null ? { en: `see ${outputFile}`, zh: `查看 ${outputFile}` } : verbatim(hint),
  }),
});
