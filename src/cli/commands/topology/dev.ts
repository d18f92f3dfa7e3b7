/** `storm-lab dev FILE [args]` reruns a topology whenever a file is saved. */
import type { ArgumentSpec, OptionSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { serviceOptions, untilOption } from "../shared/service-options.ts";
import { fileOption } from "../shared/storm-conf.ts";
import { mainInWorkerOption, programOptions, workersOption } from "./program-options.ts";

const args = [
  {
    name: "<file>",
    summary: {
      en: "a topology in TypeScript, JavaScript or YAML; a Java source file; a project's folder; or a jar",
      zh: "TypeScript、JavaScript 或 YAML 写的 topology；Java 源文件；项目的文件夹；或 jar",
    },
  },
] as const satisfies readonly ArgumentSpec[];

const options = [
  {
    flags: "--cluster [name]",
    summary: {
      en: "run it on a cluster; the name is needed only if this machine has several",
      zh: "在集群上运行；只有本机有多个集群时才需要写名字",
    },
    completes: "cluster",
  },
  fileOption,
  {
    flags: "--replace",
    summary: {
      en: "on a cluster: also kill a topology of the same name that this command has not submitted",
      zh: "用于集群：同名的 topology 即使不是这条命令提交的，也终止它",
    },
  },
  ...serviceOptions,
  workersOption,
  mainInWorkerOption,
  untilOption,
  ...programOptions,
] as const satisfies readonly OptionSpec[];

export const devCommand = defineCommand({
  name: "dev",
  offersJdk: true,
  examples: [
    ["dev topology.ts", { en: "on this machine, without a cluster", zh: "在本机运行，不需要集群" }],
    ["dev topology.ts --cluster", { en: "on the cluster", zh: "在集群上运行" }],
    ["dev WordCountTopology.java", { en: "Java, without Maven", zh: "Java，不需要 Maven" }],
  ],
  summary: {
    en: "run a topology, show its results and errors, and run it again whenever you save",
    zh: "运行 topology，显示结果和错误，每次保存后重新运行",
  },
  description: {
    en:
      "Runs the topology as storm-lab local does. When you save the file, or one that it imports, the run ends and a new one begins. " +
      "Each run starts from scratch: it removes the offsets and states that storm-lab keeps under the topology's name. " +
      "Arguments after the file go to the topology.\n" +
      "With --cluster or --config, each run is a submit --replace --fresh. Ctrl-C kills the topology, and so does closing the terminal.",
    zh:
      "像 storm-lab local 一样运行 topology。保存这个文件或它 import 的文件后，本次运行结束，新的一次开始。" +
      "每次运行都从头开始：storm-lab 以这个 topology 的名字保存的 offset 和状态会被删除。写在文件后面的参数都交给 topology。\n" +
      "加上 --cluster 或 --config 后，每次运行相当于 submit --replace --fresh。按 Ctrl-C 或关闭终端都会终止这个 topology。",
  },
  args,
  options,
  refuses: {
    "--debugger": {
      why: {
        en: "each save starts a new process, which the debugger would lose",
        zh: "每次保存都会启动新进程，调试器会断开",
      },
      hint: { en: "run the same command with local instead of dev", zh: "把同一条命令里的 dev 换成 local" },
    },
  },
  takesRest: true,
  run: async (context, input): Promise<void> => (await import("./dev/run-dev.ts")).runDev(context, input),
});

/** The internal command for a single run. `dev` starts it with the same arguments. */
export const devRunCommand = defineCommand({
  name: "dev-run",
  summary: { en: "one run of storm-lab dev", zh: "storm-lab dev 的一次运行" },
  hidden: true,
  args,
  options,
  takesRest: true,
  run: async (context, input): Promise<void> => (await import("./dev/run-once.ts")).runOnce(context, input),
});
