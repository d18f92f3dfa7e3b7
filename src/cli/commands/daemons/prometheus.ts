/** The internal command with which `up` starts Prometheus. It replaces this process, so the pid file stays valid. */

import { defineError, exitCodes } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import { replaceProcess } from "../../../runtime/index.ts";
import { defineCommand } from "../../define-command.ts";
import { onPath } from "../../shell.ts";
import { pidFileOption } from "./pid-file.ts";

export const prometheusCommand = defineCommand({
  name: "prometheus",
  hidden: true,
  summary: { en: "run the locally installed Prometheus for a cluster", zh: "为集群运行本机的 Prometheus" },
  options: [
    { flags: "--config <file>", summary: { en: "the path of prometheus.yml", zh: "prometheus.yml 的路径" } },
    {
      flags: "--listen <address>",
      summary: { en: "host:port for the Prometheus web UI", zh: "Prometheus Web UI 的 主机:端口" },
    },
    pidFileOption,
  ],
  run: async (context, { options }) => {
    const program = onPath("prometheus");
    if (program === null) throw notInstalledError();
    const runtime = context.openRuntime({ name: "prometheus" });
    const { writePidFile } = await import("../../../../provision/index.ts");
    if (options.pidFile !== undefined) await writePidFile(runtime, resolve(options.pidFile));
    const args = [
      `--config.file=${options.config}`,
      `--web.listen-address=${options.listen}`,
      `--storage.tsdb.path=${resolve("prometheus-data")}`,
    ];
    return replaceProcess(program, args, process.env);
  },
});

const notInstalledError = defineError({
  code: "SL-PROMETHEUS-MISSING",
  meaning: {
    en: "cluster.yaml enables a Prometheus server, but Prometheus is not installed on this machine.",
    zh: "cluster.yaml 启用了 Prometheus 服务器，但本机未安装 Prometheus。",
  },
  hint: {
    en: "install Prometheus and add it to your PATH; on Debian and Ubuntu, run: sudo apt-get install prometheus",
    zh: "安装 Prometheus 并加入 PATH；在 Debian 和 Ubuntu 上：sudo apt-get install prometheus",
  },
  exitCode: exitCodes.usage,
  describe: () => ({
    what: { en: "prometheus not found on the PATH", zh: "在 PATH 中未找到 prometheus" },
    why: { en: "cluster.yaml sets prometheus: server", zh: "cluster.yaml 中设置了 prometheus: server" },
  }),
});
