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
    ["ui", { en: "use conf/storm.yaml in the current folder", zh: "使用当前文件夹的 conf/storm.yaml" }],
    ["ui -c ui.port=8081", { en: "use a different port", zh: "使用另一个端口" }],
  ],
  summary: {
    en: "run the web UI, Storm's REST API and the event stream in the foreground",
    zh: "在前台运行 Web UI、Storm REST API 和事件流",
  },
  description: {
    en:
      "Serves Storm's REST API at http://127.0.0.1:8080/api/v1/ (described in /api/v1/openapi.json) and streams events " +
      "at /api/v1/events. Only listens on this machine unless ui.host is set. Reads storm.yaml the same way as Storm.",
    zh:
      "在 http://127.0.0.1:8080/api/v1/ 提供 Storm 的 REST API（说明见 /api/v1/openapi.json），并在 /api/v1/events 推送事件。未设置 " +
      "ui.host 时只在本机监听。读取 storm.yaml 的方式与 Storm 相同。",
  },
  options: [...confOptions, pidFileOption],
  run: async (context, input) => {
    const { startUi } = await import("../../../web/ui/index.ts");
    const { openServices } = await import("../shared/cluster-services.ts");
    const pageFolder = join(getPackageFolder(), "dist");
    let observer: Runtime | undefined;
    // The diagnosis must see what `status` sees, also beyond a partition that the user has injected.
    const getObserver = () =>
      (observer ??= context.openRuntime({ name: "ui", keepsFilesPrivate: true, ignoresFaults: true }));
    return runDaemon(context, input, "ui", (runtime, conf, signal, onUse) =>
      startUi({
        runtime,
        conf,
        signal,
        onUse,
        pageFolder,
        services: openServices(runtime),
        getObserver,
        openHealthSource: () => openOwnCluster(context, getObserver(), conf),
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
  return openHealthSource(provisionContext, await loadCluster(provisionContext, basename(folder)), true);
}
