/**
 * `storm-lab submit FILE [args]` submits a topology file, or a program that submits a topology itself, to a cluster.
 */

import { suggest } from "../../../platform/base/index.ts";
import { defineCommand } from "../../define-command.ts";
import { acceptStateLossOption } from "../cluster/provision-context.ts";
import { clusterHasServices, runsUntilKilled, sqlOption } from "../shared/service-options.ts";
import { clusterSelectionOptions } from "../shared/storm-conf.ts";
import { debuggerOption } from "./debugger-option.ts";
import { mainInWorkerOption, programOptions, workersOption } from "./program-options.ts";

const submitsItself = {
  en: "a Java program names and submits its own topology",
  zh: "Java 程序会自行命名并提交 topology",
};

export const submitCommand = defineCommand({
  name: "submit",
  offersJdk: true,
  examples: [
    [
      "submit topology.ts",
      { en: "submit the word count created by `storm-lab new`", zh: "提交 `storm-lab new` 生成的词频统计" },
    ],
    [
      "submit topology.ts --name second",
      { en: "submit a second copy under a different name", zh: "以其他名称再提交一份" },
    ],
    ["submit topology.ts --replace", { en: "replace the running topology", zh: "替换正在运行的 topology" }],
    [
      "submit driver.ts cluster",
      { en: "run a program that calls StormSubmitter", zh: "运行调用 StormSubmitter 的程序" },
    ],
    [
      "submit topology.yaml --filter dev.properties",
      { en: "submit a Flux YAML topology", zh: "提交 Flux YAML 格式的 topology" },
    ],
    [
      "submit app.jar org.example.WordCountTopology word-count --config storm.yaml",
      { en: "submit a Java topology", zh: "提交 Java topology" },
    ],
    [
      "submit app.jar org.example.WordCountTopology --artifacts redis.clients:jedis:2.9.0",
      { en: "add a dependency that is not in the jar", zh: "同时添加 jar 中未包含的依赖" },
    ],
  ],
  summary: { en: "submit a topology to a cluster", zh: "把 topology 提交到集群" },
  description: {
    en:
      "Loads the file like `storm-lab local`, packages it with every file that it imports, uploads it to nimbus, and " +
      "shows where each component runs. Arguments after the file, such as --input FILE, are passed to the topology, " +
      "except for the long options of `submit` itself and -c with a Storm key. All arguments after -- are passed to " +
      "the topology.\n" +
      "On an Apache Storm cluster, storm-lab is also uploaded to run the components, and topologies that Apache Storm " +
      "cannot run are rejected (see `storm-lab docs engines`).\n" +
      "A jar works as with `storm jar`: specify the main class after it. That class runs locally with the remaining " +
      "arguments and submits the topology. This requires Java 17 or later. Java source files and folders are compiled first " +
      "(see `storm-lab docs java-sources`).",
    zh:
      "像 `storm-lab local` 一样加载文件，连同其导入的所有文件一起打包并上传到 nimbus，然后显示各组件的运行位置。文件之后的参数（例如 --input FILE）会传给 topology，" +
      "`submit` 本身的长选项和带 Storm 配置项的 -c 除外；-- 之后的参数全部传给 topology。\n" +
      "提交到 Apache Storm 集群时，会一并上传 storm-lab 用于运行组件；Apache Storm 无法运行的 topology 会被拒绝（参见 `storm-lab docs engines`）。\n" +
      "jar 的用法与 `storm jar` 相同：在其后指定主类。该类会带着其余参数在本机运行并提交 topology，需要 Java 17 或更高版本。Java 源文件或文件夹会先编译（参见 `storm-lab docs " +
      "java-sources`）。",
  },
  args: [
    {
      name: "<file>",
      summary: {
        en: `a TypeScript or JavaScript file that exports a topology or calls StormSubmitter, Flux YAML, a jar, Java \
sources, or a folder`,
        zh: "导出 topology 或调用 StormSubmitter 的 TypeScript 或 JavaScript 文件；或 Storm Flux 格式的 YAML；或 jar、Java 源文件、项目的文件夹",
      },
    },
  ],
  options: [
    ...clusterSelectionOptions,
    {
      flags: "--replace",
      summary: {
        en: "take the place of a running topology of the same name",
        zh: "替换正在运行的同名 topology",
      },
    },
    {
      flags: "--name <name>",
      summary: { en: "submit the topology under a different name", zh: "以其他名称提交 topology" },
      notForJava: submitsItself,
    },
    {
      flags: "--inactive",
      summary: {
        en: "keep the spouts paused until you run `storm-lab activate`",
        zh: "提交后暂不启动 spout，直到运行 `storm-lab activate`",
      },
      notForJava: submitsItself,
    },
    {
      flags: "--fresh",
      summary: {
        en: "start over, discarding the spout positions and bolt state stored under this name",
        zh: "从头开始，清除该名称下保存的 spout 读取进度和 bolt 状态",
      },
      notForJava: submitsItself,
    },
    {
      flags: "--from <file>",
      summary: {
        en: "replace the current state and positions with those in a savepoint",
        zh: "用 savepoint 中的状态和读取进度替换现有内容",
      },
      notForJava: submitsItself,
    },
    {
      flags: "--dry-run",
      summary: {
        en: "build, validate and show the topology without submitting it",
        zh: "仅构建、校验并显示 topology，不提交",
      },
      notForJava: submitsItself,
    },
    acceptStateLossOption,
    debuggerOption,
    {
      flags: "--no-wait",
      summary: { en: "return as soon as nimbus has accepted the topology", zh: "nimbus 接受后立即返回" },
    },
    {
      ...sqlOption,
      summary: {
        en: "first load this .sql file into the program's database in the cluster's MySQL",
        zh: "先把这个 .sql 文件载入集群的 MySQL 中程序所用的数据库",
      },
    },
    workersOption,
    mainInWorkerOption,
    ...programOptions,
  ],
  refuses: {
    "--with": {
      why: clusterHasServices,
      hint: suggest(
        { en: "pass this option to `up` instead, for example: {0}", zh: "请改为将此选项传给 `up`，例如：{0}" },
        "storm-lab up --with redis",
      ),
    },
    "--until": runsUntilKilled,
  },
  takesRest: true,
});
