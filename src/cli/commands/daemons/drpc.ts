/** `storm-lab drpc` runs the daemon in the foreground until Ctrl-C. */
import { defineCommand } from "../../define-command.ts";
import { confOptions } from "../shared/storm-conf.ts";
import { runDaemon } from "./daemon.ts";
import { drpcBenchCommand } from "./drpc-bench.ts";
import { drpcCallCommand } from "./drpc-call.ts";
import { pidFileOption } from "./pid-file.ts";

export const drpcCommand = defineCommand({
  name: "drpc",
  examples: [
    ["drpc --standalone", { en: "a server without a cluster", zh: "不属于集群的服务器" }],
    ["drpc --config storm.yaml", { en: "a DRPC server for a cluster", zh: "属于集群的服务器" }],
  ],
  summary: {
    en: "run a DRPC server until Ctrl-C: it forwards function calls to topologies",
    zh: "在前台运行 DRPC 服务器，直到 Ctrl-C：它接收调用，由 topology 回答",
  },
  description: {
    en:
      "Clients call functions on port 3772, and over HTTP on 3774; topologies fetch the calls on 3773 and return the results. " +
      "Speaks Storm's Thrift, so that stock clients and topologies work with it. Reads storm.yaml as Storm does.",
    zh: "客户端通过 3772 端口（HTTP 为 3774）调用函数；topology 从 3773 端口取走调用并送回结果。使用 Storm 的 Thrift 协议，现有的客户端和 topology 都能用。和 Storm 一样读取 storm.yaml。",
  },
  options: [
    ...confOptions,
    pidFileOption,
    {
      flags: "--standalone",
      summary: {
        en: "run without a cluster, and listen on this machine only. A storm.yaml is read only with --config",
        zh: "不属于任何集群：除 --config 指定的以外不读 storm.yaml，只在本机监听",
      },
    },
  ],
  subcommands: [drpcCallCommand, drpcBenchCommand],
  run: async (context, input) => {
    const { startDRPC } = await import("../../../storm/drpc/index.ts");
    const presets = input.options.standalone ? [hereOnly] : [];
    return runDaemon(
      context,
      input,
      "drpc",
      (runtime, conf, signal, onUse) => startDRPC({ runtime, conf, signal, onUse }),
      presets,
    );
  },
});

const hereOnly = "storm.local.hostname=localhost";
