/**
 * The internal command with which `up` starts Kafka, Redis, MySQL, their proxies, the access daemons and the
 * forwarder. A server replaces this process, so the pid file stays valid.
 */
import type { ServiceConfig } from "../../../../provision/index.ts";
import { exitCodes, must } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import { getAllowListPath, releaseMemory, replaceProcess, waitForAbort } from "../../../runtime/index.ts";
import { allServices } from "../../../services/index.ts";
import { defineCommand } from "../../define-command.ts";
import { choiceList } from "../shared/service-options.ts";
import { pidFileOption, withPidFile } from "./pid-file.ts";
import { releaseMemoryWhenIdle } from "./release-memory.ts";

export const serviceCommand = defineCommand({
  name: "service",
  hidden: true,
  summary: { en: "run a cluster service in the current folder", zh: "在当前文件夹运行集群的一个服务" },
  args: [
    {
      name: "<service>",
      type: choiceList([...allServices, "proxy", "access", "forwarder"]),
      summary: {
        en: "kafka, redis, mysql, proxy, access or forwarder",
        zh: "kafka、redis、mysql、proxy、access 或 forwarder",
      },
    },
  ],
  options: [
    {
      flags: "--home <folder>",
      default: "",
      summary: { en: "the folder containing Kafka's jars", zh: "Kafka 的 jar 所在的文件夹" },
    },
    {
      flags: "--zookeeper <servers>",
      default: "",
      summary: { en: "the ZooKeeper address for Kafka", zh: "Kafka 使用的 ZooKeeper" },
    },
    { flags: "--config <file>", default: "", summary: { en: "the file that lists the ports", zh: "记录端口的文件" } },
    pidFileOption,
  ],
  run: async (context, input) => {
    const { args, options } = input;
    const service = must(args.service[0], "a service");
    if (service === "forwarder")
      return (await import("./forwarder-run.ts")).serveForwarder(context, input, options.config);
    if (service === "proxy") {
      // The config file is in nodeN/conf. Without an allow list, the proxy refuses all other machines.
      const allowList = getAllowListPath(resolve(options.config, "../../.."));
      const guarded = context.openRuntime({ name: service, keepsFilesPrivate: true, allowList });
      const { runServiceProxy } = await import("../../../../provision/access/service-proxy.ts");
      releaseMemoryWhenIdle(guarded, releaseMemory, false);
      await withPidFile(guarded, input, () => runServiceProxy(guarded, options.config, context.interrupted));
      return exitCodes.done;
    }
    const runtime = context.openRuntime({ name: "service", keepsFilesPrivate: true });
    if (service === "access") {
      const { openAccessPort, restartAfterExit } = await import("../../../../provision/access/access-daemon.ts");
      // This code is loaded only when somebody looks at the web UI.
      const describeNode = async (words: readonly string[]) => {
        const { describeOwnNode } = await import("../../../../provision/operations/node-reports.ts");
        return describeOwnNode(runtime, resolve(options.config, "../../.."), words);
      };
      // The port comes first, so that only one of two simultaneous restarts writes the pid file.
      const listener = await openAccessPort(runtime, options.config, describeNode);
      const run = () => restartAfterExit(runtime, options.config).then(() => waitForAbort(context.interrupted));
      releaseMemoryWhenIdle(runtime, releaseMemory, false);
      await withPidFile(runtime, input, run).finally(() => listener.close());
      return exitCodes.done;
    }
    const { writePidFile } = await import("../../../../provision/machine/managed-process.ts");
    if (options.pidFile !== undefined) await writePidFile(runtime, resolve(options.pidFile));
    const { prepareServiceDaemon } = await import("../../../services/servers.ts");
    const config: ServiceConfig = JSON.parse(Buffer.from(await runtime.fs.readFile(options.config)).toString());
    const command = await prepareServiceDaemon(runtime, service, {
      ...config,
      folder: resolve("."),
      home: options.home,
      zooKeeper: options.zookeeper,
      signal: context.interrupted,
    });
    context.interrupted.throwIfAborted();
    return replaceProcess(command.program, command.args, { ...process.env, ...command.env });
  },
});
