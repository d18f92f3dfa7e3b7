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
    ["nimbus", { en: "use conf/storm.yaml in the current folder", zh: "使用当前文件夹的 conf/storm.yaml" }],
    [
      "nimbus --config storm.yaml -c nimbus.thrift.port=6627",
      { en: "override one setting in the file", zh: "覆盖文件里的一个配置项" },
    ],
  ],
  summary: {
    en: "run nimbus in the foreground to accept and schedule topologies",
    zh: "在前台运行 nimbus，接收并调度 topology",
  },
  description: {
    en:
      "Assigns topologies to supervisors and stores their code. Uses the Storm 2.8 Thrift protocol, so Storm's own " +
      "commands work with it. Reads storm.yaml the same way as Storm. If a cluster has several nimbuses, they elect a " +
      "leader.",
    zh: `将 topology 分配给 supervisor 并保存其代码。使用 Storm 2.8 的 Thrift 协议，兼容 Storm 自带的命令。读取 storm.yaml 的方式与 Storm 相同。同一集群的多个 \
nimbus 会选出一个 leader。`,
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
