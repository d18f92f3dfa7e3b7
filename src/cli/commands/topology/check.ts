/** `storm-lab check FILE` finds out which guarantee a topology really has. */
import { suggestCommand } from "../../../platform/base/index.ts";
import { startCpuWatchdog } from "../../../runtime/index.ts";
import { allServices } from "../../../services/index.ts";
import { defineCommand } from "../../define-command.ts";
import { captureOutput } from "../../user-code-output.ts";
import { integer } from "../shared/option-values.ts";
import { choiceList } from "../shared/service-options.ts";
import { programOptions } from "./program-options.ts";
import { startedManuallyError } from "./started-manually.ts";

export const checkCommand = defineCommand({
  name: "check",
  offersJdk: true,
  examples: [
    ["check topology.ts orders.csv", { en: "is anything lost when a worker dies?", zh: "worker 崩溃时会丢数据吗？" }],
    [
      "check topology.ts --expect exactly-once",
      { en: "also fail if anything is counted twice", zh: "有重复计算时也算不通过" },
    ],
    ["check topology.ts --result totals", { en: "compare only this published value", zh: "只比较这个发布的值" }],
    [
      "check topology.ts --exhaustive",
      { en: "try every single fault at every step", zh: "在每一步试遍每一种单个故障" },
    ],
    ['check reach.ts --call "reach foo.com/blog/1"', { en: "a DRPC function", zh: "DRPC 函数" }],
    ["check topology.ts --topic lines=lines.txt", { en: "a topology that reads Kafka", zh: "读取 Kafka 的 topology" }],
    ["check topology.ts --seed 12", { en: "replay the run that exposed a mistake", zh: "重现暴露出错误的那次运行" }],
    [
      "check app.jar org.example.WordCountTopology",
      { en: "a Java program, on real workers", zh: "Java 程序，运行在真实的 worker 上" },
    ],
  ],
  summary: {
    en: "find out which guarantee a topology has: run it in parallel and with faults",
    zh: "查明 topology 实际有哪种保证：并行运行它，并制造故障",
  },
  description: {
    en:
      "Runs the topology once with one task for each component. Then it runs it with its own parallelism, kills workers, loses tuples, " +
      "and compares the outcomes. It names the cause of each difference, and draws the run (storm-lab docs check).\n" +
      "It needs no cluster, and changes no file or saved state. Arguments after the file go to the topology, as with storm-lab local.\n" +
      "The exit code is 0 if the expected guarantee holds, 8 if it does not, and 7 if check cannot tell.",
    zh:
      "先让每个组件只用一个 task 运行一次 topology，再按它自己的并行度运行，杀掉 worker、丢掉 tuple，然后比较结果。" +
      "它会指出每个差别的原因，并画出那次运行（storm-lab docs check）。\n" +
      "它不需要集群，也不会改动文件或已保存的状态。文件后面的参数交给 topology，和 storm-lab local 一样。\n" +
      "期望的保证成立时退出码是 0，不成立是 8，无法判断是 7。",
  },
  args: [
    {
      name: "<file>",
      summary: {
        en: "a module, a YAML file, a jar or a folder, as for storm-lab local",
        zh: "storm-lab local 能运行的都行：模块、YAML、jar 或文件夹",
      },
    },
  ],
  options: [
    {
      flags: "--expect <guarantee>",
      choices: ["at-most-once", "at-least-once", "exactly-once"],
      default: "at-least-once",
      summary: { en: "the guarantee that decides the exit code", zh: "决定退出码的保证" },
    },
    {
      flags: "--result <name>",
      summary: {
        en: "compare only this result: a published name, the id of a terminal bolt, bolt.field, or a file",
        zh: "唯一算数的结果：发布的名字、末端 bolt 的 id、bolt.field，或一个文件",
      },
    },
    {
      flags: "--key <fields>",
      type: integer(0, 100),
      summary: {
        en: "with --result BOLT: the first <fields> fields of a tuple are its key, and only the last tuple for each key counts",
        zh: "与 --result BOLT 一起用：tuple 的前几个字段是 key，每个 key 只比较最后一个 tuple",
      },
    },
    {
      flags: "--no-kills",
      summary: {
        en: "kill no worker; only lose, delay and fail tuples",
        zh: "不杀掉 worker，只让 tuple 丢失、迟到和失败",
      },
    },
    {
      flags: "--call <call>",
      repeatable: true,
      summary: {
        en: "call a DRPC function: its name, a space, and the argument",
        zh: "调用一个 DRPC 函数：函数名、空格、参数",
      },
    },
    {
      flags: "--calls <file>",
      summary: {
        en: "a file with one DRPC call per line, in the format of --call",
        zh: "一个文件，每行是一个这样的调用",
      },
    },
    {
      flags: "--topic <name=file>",
      repeatable: true,
      summary: {
        en: "read this topic's records from a file, one per line, instead of from Kafka",
        zh: "这个 topic 的记录取自一个文件（每行一条），而不是 Kafka",
      },
    },
    {
      flags: "--with <services>",
      type: choiceList(allServices),
      repeatable: true,
      summary: {
        en: "kafka: read the topics from this machine's Kafka, whichever address the code names; Redis and MySQL are always private ones",
        zh: "kafka：从本机的 Kafka 读取 topic，不管代码里写的是哪个地址；Redis 和 MySQL 总是用私有的",
      },
    },
    {
      flags: "--sql <file>",
      repeatable: true,
      summary: {
        en: "create the tables of the private MySQL with this file; by default, with the project's .sql files",
        zh: "用这个文件在私有的 MySQL 里建表；默认用项目里的 .sql 文件",
      },
    },
    {
      flags: "--seeds <count>",
      type: integer(0, 100_000),
      summary: {
        en: "the number of runs with random faults, after the targeted ones. Default: 12 on the simulator, 2 on real workers",
        zh: "在决定性的故障之外，带随机故障的运行次数；不写时，模拟器上 12 次，真实 worker 上 2 次",
      },
    },
    {
      flags: "--exhaustive",
      summary: {
        en: "try every single fault at every step, on the first 20 tuples",
        zh: "在前 20 个 tuple 上，在每一步试遍每一种单个故障",
      },
    },
    {
      flags: "--seed <number>",
      type: integer(0),
      summary: { en: "replay only the fault run with this seed", zh: "有故障的运行只重现这一次" },
    },
    {
      flags: "--tuples <count>",
      type: integer(1, 100_000),
      summary: {
        en: "stop each spout after this many tuples. Default: 500",
        zh: "每个 spout 发出这么多 tuple 后就停止；不写时是 500",
      },
    },
    {
      flags: "--svg <folder>",
      summary: {
        en: "write the diagrams to this folder instead of storm-lab's own",
        zh: "把图片写到这里，而不是 storm-lab 自己的文件夹",
      },
    },
    {
      flags: "-y, --yes",
      summary: {
        en: "do not ask before running code that uses databases, sockets or other programs",
        zh: "运行会用到数据库、socket 或其他程序的代码之前不再询问",
      },
    },
    ...programOptions,
  ],
  refuses: {
    "-w, --workers": {
      why: { en: "check chooses the workers of each run itself", zh: "每次运行的 worker 由 check 自己决定" },
    },
    "--main-in-worker": {
      why: {
        en: "check runs workers as Apache Storm does, without main",
        zh: "check 和 Apache Storm 一样，worker 里不运行 main",
      },
    },
    "--until": {
      why: {
        en: "check ends each run itself; --tuples limits its input",
        zh: "每次运行由 check 自己结束；--tuples 可以限制输入",
      },
    },
    "--debugger": {
      why: {
        en: "check starts and kills many workers; debug with local",
        zh: "check 会启动并杀掉许多 worker；请用 local 调试",
      },
    },
  },
  takesRest: true,
  run: async (context, input): Promise<number> =>
    (await import("./check/run-check.ts")).runCheckCommand(context, input),
});

/** The internal command for the process in which `check` runs the user's code. */
export const checkWorkerCommand = defineCommand({
  name: "check-worker",
  summary: { en: "a process of storm-lab check", zh: "storm-lab check 的一个进程" },
  hidden: true,
  run: async (context) => {
    const [{ runCheckProcess }, { createZeromqLinks }] = await Promise.all([
      import("../../../teaching/topology-check/node/check-process.ts"),
      import("../../../storm/transport/index.ts"),
    ]);
    const runtime = context.openRuntime({ name: "check-worker", links: createZeromqLinks(), runsUserCode: true });
    const parent = runtime.processes.parentChannel();
    if (parent === null) throw startedManuallyError("check", suggestCommand("storm-lab check TOPOLOGY.ts"));
    await runCheckProcess(runtime, parent, {
      capturePrints: (onLine) =>
        captureOutput(process, (stream, line) => (stream === "stdout" ? onLine(line) : undefined)),
      claimErrors: context.claimErrors,
      watchLoop: startCpuWatchdog,
    });
  },
});
