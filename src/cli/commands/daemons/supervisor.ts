/** `storm-lab supervisor`, `kill_workers` and `node-health-check` are the commands of a worker node. */

import { existsSync } from "node:fs";
import { hostname } from "node:os";
import { exitCodes } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import { getLabHome, thisSystem } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { defineCommand, type OptionsInput } from "../../define-command.ts";
import { confOptions, listDaemonConfFiles, parseConfSource, readConf, rereadDaemonConf } from "../shared/storm-conf.ts";
import { getCommandTranslator, printResult } from "../shared/texts.ts";
import { apacheOption, execApacheDaemon } from "./apache-daemon.ts";
import { runDaemon } from "./daemon.ts";
import { pidFileOption } from "./pid-file.ts";

export const supervisorCommand = defineCommand({
  name: "supervisor",
  examples: [
    ["supervisor", { en: "use conf/storm.yaml in the current folder", zh: "使用当前文件夹的 conf/storm.yaml" }],
  ],
  summary: {
    en: "run a supervisor in the foreground to start and stop this node's workers",
    zh: "在前台运行 supervisor，启动和停止本节点的 worker",
  },
  options: [...confOptions, pidFileOption, apacheOption],
  run: async (context, input) => {
    if (input.options.apache !== undefined) return execApacheDaemon(context, input, "supervisor", input.options.apache);
    const [{ startSupervisor }, { isSecretKey }, { createNodeJava }, { createLogService }] = await Promise.all([
      import("../../../storm/supervisor/index.ts"),
      import("../../../storm/conf/index.ts"),
      import("../../../storm/java/daemon/index.ts"),
      import("../../../web/ui/log-service.ts"),
    ]);
    return runDaemon(context, input, "supervisor", (runtime, conf, signal) =>
      startSupervisor({
        runtime,
        conf,
        signal,
        hostName: hostname(),
        system: thisSystem,
        workerArgs: buildWorkerArgs(input, isSecretKey),
        rereadConf: () => rereadDaemonConf(runtime, parseConfSource(input)),
        confFile: input.options.config,
        logs: createLogService(runtime, conf),
        java: {
          ...createNodeJava(runtime, getLabHome(), conf.get("storm-lab.java.storm.version")?.toString()),
          unzip: async (file, directory) =>
            (await import("../../../storm/user-code/index.ts")).unpackZip(runtime.fs, file, directory),
        },
        unpack: async ({ fs }, archive, directory) =>
          (await import("../../../storm/user-code/index.ts")).unpackCode(fs, archive, directory),
      }),
    );
  },
});

export const killWorkersCommand = defineCommand({
  name: "kill_workers",
  examples: [
    ["kill_workers --config storm.yaml", { en: "kill all workers on this node", zh: "杀掉本节点的所有 worker" }],
  ],
  summary: {
    en: "kill all workers on this node; stop the supervisor first",
    zh: "杀掉本节点的所有 worker；请先停止 supervisor",
  },
  options: confOptions,
  run: async (context, input) => {
    const { killWorkers, readSupervisorSettings } = await import("../../../storm/supervisor/index.ts");
    const runtime = context.openRuntime({ name: "kill_workers", level: "error" });
    const conf = await readConf(context, runtime, parseConfSource(input), "daemon");
    const ports = await killWorkers(runtime, readSupervisorSettings(conf, hostname()));
    const t = getCommandTranslator(context);
    const message = ports.length === 0 ? t("noWorkersRan") : t("endedWorkers", { ports: ports.join(", ") });
    printResult(context, { killed: ports }, `${message}\n`);
  },
});

export const nodeHealthCheckCommand = defineCommand({
  name: "node-health-check",
  examples: [
    [
      "node-health-check --config storm.yaml",
      { en: "run the scripts and print their results", zh: "运行脚本并打印结果" },
    ],
  ],
  summary: { en: "run this node's health check scripts once", zh: "运行一次本节点的健康检查脚本" },
  options: confOptions,
  run: runHealthCheck,
});

async function runHealthCheck(
  context: CommandContext,
  input: OptionsInput<(typeof confOptions)[number]>,
): Promise<number> {
  const { checkHealth, readSupervisorSettings } = await import("../../../storm/supervisor/index.ts");
  const runtime = context.openRuntime({ name: "node-health-check", level: "error" });
  const conf = await readConf(context, runtime, parseConfSource(input), "daemon");
  const { healthCheckDir: directory, healthCheckTimeoutMs: timeoutMs } = readSupervisorSettings(conf, hostname());
  const faults = await checkHealth(runtime, { directory, timeoutMs });
  const lines = faults.map(({ script, why }) => `${script}: ${why}\n`).join("");
  printResult(
    context,
    { healthy: faults.length === 0, faults },
    lines || `${getCommandTranslator(context)("healthy")}\n`,
  );
  return faults.length === 0 ? exitCodes.done : exitCodes.preflight;
}

/**
 * A worker reads the same configuration as its supervisor. All users of the machine can see a process's arguments,
 * so secrets are left out.
 */
function buildWorkerArgs(
  { options }: OptionsInput<(typeof confOptions)[number]>,
  isSecretKey: (key: string) => boolean,
): string[] {
  // A worker with blobs has another working folder, so it would not find conf/storm.yaml by itself.
  const path = options.config ?? listDaemonConfFiles(process.env).find((candidate) => existsSync(candidate));
  const file = path === undefined ? [] : ["--config", resolve(path)];
  const confArgs = options.conf;
  const overrides = confArgs
    .filter((confArg) => !isSecretKey(confArg.split("=")[0]?.trim() ?? ""))
    .flatMap((confArg) => ["-c", confArg]);
  return [...file, ...overrides];
}
