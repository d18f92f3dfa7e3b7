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
    ["drpc --standalone", { en: "run a standalone server", zh: "运行独立的服务器" }],
    ["drpc --config storm.yaml", { en: "run a DRPC server for a cluster", zh: "为集群运行 DRPC 服务器" }],
  ],
  summary: {
    en: "run a DRPC server in the foreground to forward function calls to topologies",
    zh: "在前台运行 DRPC 服务器，将函数调用转发给 topology",
  },
  description: {
    en:
      "Clients call functions on port 3772, or over HTTP on 3774; topologies fetch the calls on 3773 and return the " +
      "results. The server uses Storm's Thrift protocol, so standard clients and topologies work with it. Reads " +
      "storm.yaml the same way as Storm.",
    zh: "客户端通过 3772 端口（HTTP 为 3774）调用函数；topology 从 3773 端口取走调用并送回结果。使用 Storm 的 Thrift 协议，现有的客户端和 topology 都能用。和 Storm 一样读取 storm.yaml。",
  },
  options: [
    ...confOptions,
    pidFileOption,
    {
      flags: "--standalone",
      summary: {
        en: "run without a cluster and listen on this machine only; storm.yaml is only read if --config is given",
        zh: "脱离集群独立运行，只在本机监听；仅在指定 --config 时读取 storm.yaml",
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
