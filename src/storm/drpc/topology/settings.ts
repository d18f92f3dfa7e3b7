/** Reads the settings of a DRPC topology's components from their conf. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import type { Conf } from "../../topology/index.ts";

export function readSettings(conf: Conf) {
  const servers = conf["drpc.servers"];
  return {
    servers: Array.isArray(servers) ? servers.map(String) : [],
    invocationsPort: toNumberOr(conf["drpc.invocations.port"], 3773),
    maxFrameBytes: toNumberOr(conf["drpc.max_buffer_size"], 1_048_576),
  };
}

export const noServersError = defineError({
  code: "SL-DRPC-TOPOLOGY-SERVERS",
  meaning: { en: "A DRPCSpout has no server to fetch calls from.", zh: "未给 DRPCSpout 配置用于获取调用的服务器。" },
  hint: {
    en: "Set `drpc.servers` in storm.yaml or in the topology configuration, or pass a LocalDRPC to the spout.",
    zh: "请在 storm.yaml 或 topology 配置中设置 drpc.servers，或向 spout 传入 LocalDRPC。",
  },
  exitCode: exitCodes.usage,
  describe: (functionName: string) => ({
    what: {
      en: `the spout of the DRPC function "${functionName}" has no server to fetch calls from`,
      zh: `DRPC 函数“${functionName}”的 spout 未配置 DRPC 服务器`,
    },
    why: {
      en: "No DRPC servers configured for topology: drpc.servers is not set in the topology configuration or in storm.yaml",
      zh: "No DRPC servers configured for topology：topology 的配置和 storm.yaml 里都没有设置 drpc.servers",
    },
    hint: {
      en: 'list the servers in storm.yaml, or call conf.put("drpc.servers", ["127.0.0.1"]); without a cluster, use a LocalDRPC',
      zh: '请在 storm.yaml 中列出服务器，或调用 conf.put("drpc.servers", ["127.0.0.1"])；没有集群时请使用 LocalDRPC',
    },
  }),
});

function toNumberOr(value: unknown, otherwise: number): number {
  return typeof value === "number" ? value : otherwise;
}
