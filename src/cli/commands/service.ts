/** `up` starts Kafka, Redis and MySQL with this command. The process becomes the server and keeps its id, so its pid file stays right. */
import { allServices, must } from "../../platform/base/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import { replaceProcess } from "../../runtime/index.ts";
import { defineCommand } from "../define-command.ts";
import { pidFileOption } from "./pid-file.ts";
import { choiceList } from "./service-options.ts";

export const serviceCommand = defineCommand({
  name: "service",
  hidden: true,
  summary: { en: "run a service of a cluster in the current folder", zh: "在当前文件夹运行集群的一个服务" },
  args: [
    {
      name: "<service>",
      type: choiceList(allServices),
      summary: { en: "kafka, redis or mysql", zh: "kafka、redis 或 mysql" },
    },
  ],
  options: [
    {
      flags: "--home <folder>",
      default: "",
      summary: { en: "the folder of Kafka's jars", zh: "Kafka 的 jar 所在的文件夹" },
    },
    { flags: "--zookeeper <servers>", default: "", summary: { en: "Kafka's ZooKeeper", zh: "Kafka 使用的 ZooKeeper" } },
    pidFileOption,
  ],
  run: async (context, { args, options }) => {
    const runtime = context.openRuntime({ name: "service", keepsFilesPrivate: true });
    const { writePidFile } = await import("../../../provision/machine/managed-process.ts");
    if (options.pidFile !== undefined) await writePidFile(runtime, resolve(options.pidFile));
    const { prepareServiceDaemon } = await import("../../../provision/services/index.ts");
    const command = await prepareServiceDaemon(runtime, must(args.service[0], "a service"), {
      folder: resolve("."),
      kafkaHome: options.home,
      zooKeeper: options.zookeeper,
      signal: context.interrupted,
    });
    context.interrupted.throwIfAborted();
    return replaceProcess(command.program, command.args, process.env);
  },
});
