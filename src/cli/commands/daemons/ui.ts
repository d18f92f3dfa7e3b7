/** `storm-lab ui` runs the daemon in the foreground until Ctrl-C. */

import { basename, dirname, join } from "../../../platform/base/paths.ts";
import { getPackageFolder, type Runtime } from "../../../runtime/index.ts";
import type { StormConf } from "../../../storm/conf/index.ts";
import type { HealthSource } from "../../../storm/health/index.ts";
import type { CommandContext } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { confOptions } from "../shared/storm-conf.ts";
import { runDaemon } from "./daemon.ts";
import { pidFileOption } from "./pid-file.ts";

export const uiCommand = defineCommand({
  name: "ui",
  examples: [
    ["ui", { en: "with conf/storm.yaml here", zh: "使用当前文件夹的 conf/storm.yaml" }],
    ["ui -c ui.port=8081", { en: "on another port", zh: "使用另一个端口" }],
  ],
  summary: {
    en: "run the UI until Ctrl-C: the web page, Storm's REST API, and a stream of events",
    zh: "在前台运行 UI，直到 Ctrl-C：网页、Storm 的 REST API 和实时事件",
  },
  description: {
    en:
      "Serves Storm's REST API at http://127.0.0.1:8080/api/v1/ (the list: /api/v1/openapi.json), and streams events at /api/v1/events. " +
      "It listens on this machine alone unless ui.host says otherwise. Reads storm.yaml as Storm does.",
    zh:
      "在 http://127.0.0.1:8080/api/v1/ 下提供 Storm 的 REST 路径（列表见 /api/v1/openapi.json），在 /api/v1/events 推送事件。除非 ui.host " +
      "另有设置，只在本机监听。和 Storm 一样读取 storm.yaml。",
  },
  options: [...confOptions, pidFileOption],
  run: async (context, input) => {
    const { startUi } = await import("../../../web/ui/index.ts");
    const { openServices } = await import("../shared/cluster-services.ts");
    const pageFolder = join(getPackageFolder(), "dist");
    return runDaemon(context, input, "ui", (runtime, conf, signal, onUse) =>
      startUi({
        runtime,
        conf,
        signal,
        onUse,
        pageFolder,
        services: openServices(runtime),
        openHealthSource: () => openOwnCluster(context, runtime, conf),
      }),
    );
  },
});

/** Returns null if `up` did not create the daemon's cluster. The code is loaded on the first request. */
async function openOwnCluster(
  context: CommandContext,
  runtime: Runtime,
  conf: StormConf,
): Promise<HealthSource | null> {
  const folder = conf.get("storm-lab.logviewer.cluster.dir");
  if (typeof folder !== "string" || (await runtime.fs.stat(`${folder}/cluster.yaml`)) === null) return null;
  const { loadCluster, openHealthSource } = await import("../../../../provision/index.ts");
  const { createProvisionContext } = await import("../cluster/provision-context.ts");
  const provisionContext = { ...createProvisionContext(context, runtime), home: dirname(dirname(folder)) };
  return openHealthSource(provisionContext, await loadCluster(provisionContext, basename(folder)));
}
