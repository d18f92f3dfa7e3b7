/** `storm-lab nimbus` runs the daemon in the foreground until Ctrl-C. */

import { hostname, userInfo } from "node:os";
import { defineCommand } from "../../define-command.ts";
import { confOptions } from "../shared/storm-conf.ts";
import { apacheOption, execApacheDaemon } from "./apache-daemon.ts";
import { runDaemon } from "./daemon.ts";
import { pidFileOption } from "./pid-file.ts";

export const nimbusCommand = defineCommand({
  name: "nimbus",
  examples: [
    ["nimbus", { en: "with conf/storm.yaml here", zh: "使用当前文件夹的 conf/storm.yaml" }],
    [
      "nimbus --config storm.yaml -c nimbus.thrift.port=6627",
      { en: "override one key of the file", zh: "覆盖文件里的一个配置项" },
    ],
  ],
  summary: {
    en: "run a nimbus until Ctrl-C: it accepts and schedules topologies",
    zh: "在前台运行 nimbus，直到 Ctrl-C：它接收 topology 并分配到各个 worker",
  },
  description: {
    en:
      "Assigns topologies to supervisors and stores their code; speaks Storm 2.8's Thrift, so that Storm's own commands work with it. " +
      "Reads storm.yaml as Storm does. Several nimbuses of one cluster elect a leader.",
    zh: "把 topology 分给 supervisor 并保管它们的代码；使用 Storm 2.8 的 Thrift 协议，Storm 自己的命令也能用。和 Storm 一样读取 storm.yaml。同一集群的多个 nimbus 会选出一个 leader。",
  },
  options: [...confOptions, pidFileOption, apacheOption],
  run: async (context, input) => {
    if (input.options.apache !== undefined) return execApacheDaemon(context, input, "nimbus", input.options.apache);
    const { startNimbus } = await import("../../../storm/nimbus/index.ts");
    const { openServices } = await import("../shared/cluster-services.ts");
    const { watchServices } = await import("../../../../provision/data-loss/watch-services.ts");
    return runDaemon(context, input, "nimbus", (runtime, conf, signal, onUse) =>
      startNimbus({
        runtime,
        conf,
        signal,
        onUse,
        hostName: hostname(),
        user: getUserName(),
        services: openServices(runtime),
        onJoin: (scope, readTopologies) => watchServices(runtime, conf, scope, readTopologies),
      }),
    );
  },
});

/** Returns the user's name, or the numeric id if the user has no name, as may happen in a container. */
function getUserName(): string {
  try {
    return userInfo().username;
  } catch {
    return process.env.USER ?? String(process.getuid?.() ?? "nobody");
  }
}
