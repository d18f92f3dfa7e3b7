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
      en: "run on a cluster; the name is only needed if this machine has several",
      zh: "在集群上运行；只有本机有多个集群时才需要写名字",
    },
    completes: "cluster",
  },
  fileOption,
  {
    flags: "--replace",
    summary: {
      en: "on a cluster, also kill a topology of the same name that was not submitted by this command",
      zh: "在集群上运行时，即使同名 topology 不是由本命令提交的，也将其终止",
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
    ["dev topology.ts", { en: "run locally, without a cluster", zh: "在本机运行，不需要集群" }],
    ["dev topology.ts --cluster", { en: "run on the cluster", zh: "在集群上运行" }],
    ["dev WordCountTopology.java", { en: "run Java code without Maven", zh: "运行 Java 代码，无需 Maven" }],
  ],
  summary: {
    en: "run a topology, show its results and errors, and rerun it whenever you save",
    zh: "运行 topology，显示结果和错误，每次保存后重新运行",
  },
  description: {
    en:
      "Runs the topology like `storm-lab local`, and restarts it whenever you save the file or one that it imports. " +
      "Each run starts from scratch: the offsets and state that storm-lab stores under the topology's name are " +
      "deleted. Arguments after the file are passed to the topology.\n" +
      "With --cluster or --config, each run is equivalent to `submit --replace --fresh`. Pressing Ctrl-C or closing " +
      "the terminal kills the topology.",
    zh:
      "像 `storm-lab local` 一样运行 topology，并在保存该文件或其导入的文件后重新运行。每次运行都从头开始：storm-lab 以该 topology 名称保存的 offset 和状态会被删除。" +
      "文件之后的参数会传给 topology。\n" +
      "指定 --cluster 或 --config 后，每次运行相当于 `submit --replace --fresh`。按 Ctrl-C 或关闭终端都会终止该 topology。",
  },
  args,
  options,
  refuses: {
    "--debugger": {
      why: {
        en: "each save starts a new process, which would disconnect the debugger",
        zh: "每次保存都会启动新进程，调试器会断开",
      },
      hint: { en: "run the same command with `local` instead of `dev`", zh: "请将命令中的 `dev` 改为 `local`" },
    },
  },
  takesRest: true,
});

/** The internal command for a single run. `dev` starts it with the same arguments. */
export const devRunCommand = defineCommand({
  name: "dev-run",
  summary: { en: "one run of storm-lab dev", zh: "storm-lab dev 的一次运行" },
  hidden: true,
  args,
  options,
  takesRest: true,
});
