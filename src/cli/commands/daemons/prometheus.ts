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
  summary: { en: "run this machine's Prometheus for a cluster", zh: "为集群运行本机的 Prometheus" },
  options: [
    { flags: "--config <file>", summary: { en: "its prometheus.yml", zh: "它的 prometheus.yml" } },
    { flags: "--listen <address>", summary: { en: "host:port of its web UI", zh: "它的网页的 主机:端口" } },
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
    en: "cluster.yaml asks for a Prometheus server, but Prometheus is not installed on this machine.",
    zh: "集群要运行 Prometheus，但本机没有安装。",
  },
  hint: {
    en: "install Prometheus, and add it to the PATH; on Debian and Ubuntu: sudo apt-get install prometheus",
    zh: "安装 Prometheus 并加入 PATH；在 Debian 和 Ubuntu 上：sudo apt-get install prometheus",
  },
  exitCode: exitCodes.usage,
  describe: () => ({
    what: { en: "the program prometheus is not on the PATH", zh: "PATH 里没有 prometheus 这个程序" },
    why: { en: "cluster.yaml says prometheus: server", zh: "cluster.yaml 里写着 prometheus: server" },
  }),
});
