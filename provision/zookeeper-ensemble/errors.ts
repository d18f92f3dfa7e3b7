/** The errors of an ensemble that runs by itself, outside of a cluster. */

import {
  exitCodes,
  quoteTypedArg,
  StormLabError,
  suggest,
  suggestCommand,
  verbatim,
} from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { readExitReason } from "../machine/exit-reason.ts";
import { connectString, type EnsembleLayout, type EnsembleServer } from "./layout.ts";
import type { ServerStatus } from "./servers.ts";

export function requireSame(found: EnsembleLayout, expected: EnsembleLayout): void {
  const listPorts = (layout: EnsembleLayout) =>
    JSON.stringify(layout.servers.map((server) => [server.clientPort, server.quorumPort, server.electionPort]));
  if (listPorts(found) === listPorts(expected)) return;
  throw new StormLabError({
    code: "SL-ZK-ENSEMBLE-EXISTS",
    what: {
      en: `${found.dir}/zk-cluster holds another ensemble: ${found.servers.length} servers, clients at ${connectString(found.servers)}`,
      zh: `${found.dir}/zk-cluster 里是另一个集群：${found.servers.length} 台服务器，客户端地址 ${connectString(found.servers)}`,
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
      `storm-lab zookeeper ensemble start --dir ${quoteTypedArg(found.dir)}`,
    ),
    exitCode: exitCodes.conflict,
  });
}

export function noEnsembleError(dir: string, id?: number): StormLabError {
  const there = quoteTypedArg(dir);
  return new StormLabError({
    code: "SL-ZK-ENSEMBLE-NONE",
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
        ? suggest({ en: "{0}   makes one", zh: "{0}   会创建一个" }, `storm-lab zookeeper ensemble --dir ${there}`)
        : suggestCommand(`storm-lab zookeeper ensemble status --dir ${there}`),
    exitCode: exitCodes.noCluster,
  });
}

export async function startFailed(runtime: Runtime, { id, outputFile }: EnsembleServer): Promise<StormLabError> {
  const { what, why, hint } = await readExitReason(runtime, outputFile);
  return new StormLabError({
    code: "SL-ZK-ENSEMBLE-START",
    what: { en: `server ${id} ended while it started: ${what}`, zh: `服务器 ${id} 启动时退出了：${what}` },
    why,
    hint: hint === null ? { en: `read ${outputFile}`, zh: `查看 ${outputFile}` } : verbatim(hint),
    exitCode: exitCodes.preflight,
  });
}

export function noQuorumError(states: readonly ServerStatus[], timeoutMs: number): StormLabError {
  const roles = states.map(({ id, role }) => `server ${id} ${role}`).join(", ");
  return new StormLabError({
    code: "SL-ZK-ENSEMBLE-QUORUM",
    what: {
      en: `no majority of the ZooKeeper servers works after ${timeoutMs / 1000} s: ${roles}`,
      zh: `${timeoutMs / 1000} 秒后仍没有多数服务器可用：${roles}`,
    },
    why: { en: "the servers run but do not agree on a leader", zh: "服务器在运行，但没有选出同一个 leader" },
    hint: {
      en: "read the end of each log in the ensemble's folder: zk-cluster/*/logs/zookeeper.out",
      zh: "查看 ZooKeeper 集群文件夹里每份日志的末尾：zk-cluster/*/logs/zookeeper.out",
    },
    exitCode: exitCodes.deadline,
  });
}
