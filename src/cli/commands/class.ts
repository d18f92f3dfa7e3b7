/**
 * `storm-lab class …` connects a classroom that does labs together, and shows its teacher a board
 * of everybody's progress.
 */

import type { BoardOrder, ClassFault } from "../../teaching/classroom/index.ts";
import type { OptionSpec } from "../command.ts";
import { defineCommand } from "../define-command.ts";
import { yesOption } from "./cluster/provision-context.ts";
import { integer, positiveNumber } from "./option-values.ts";

const lab = {
  flags: "--lab <lab>",
  summary: {
    en: "the lab's number or name. Default: the lab that most students work on",
    zh: "实验的编号或名字；省略时取人数最多的实验",
  },
} as const satisfies OptionSpec;
const anonymous = {
  flags: "--anonymous",
  summary: { en: "numbers in place of names", zh: "用编号代替名字" },
} as const satisfies OptionSpec;
const orders = ["stuck", "name", "steps"] as const satisfies readonly BoardOrder[];
const faults = [
  "kill-worker",
  "kill-nimbus",
  "kill-supervisor",
  "pause-supervisor",
] as const satisfies readonly ClassFault[];

export const classCommand = defineCommand({
  name: "class",
  summary: {
    en: "do labs with a class: students join with a code, and the teacher has a board",
    zh: "全班一起做实验：学生用口令加入，老师有看板",
  },
  description: {
    en:
      "The teacher runs class serve and shows its join code; students type class join CODE. It works without the internet, and " +
      "nothing that a student does is lost while the teacher's machine is away. `storm-lab docs class` is the page for teachers.",
    zh:
      "老师运行 class serve 并展示口令，学生输入 class join 口令。不需要互联网；老师的电脑不在线时，学生的进度也不会丢。" +
      "storm-lab docs class 是写给老师的说明。",
  },
  subcommands: [
    defineCommand({
      name: "serve",
      summary: {
        en: "open the class and show its join code; Ctrl-C closes it",
        zh: "开放课堂并显示口令；在前台运行，按 Ctrl-C 结束",
      },
      description: {
        en: "Run it again after a break or a crash: the join code and the board stay the same.",
        zh: "课间休息或崩溃后再运行一次即可：口令和看板不变。",
      },
      examples: [
        ["class serve", { en: "go on with the last class, or begin the first", zh: "继续上次的课堂，或开始第一次" }],
        [
          "class serve --new",
          { en: "begin an empty class; the last one is archived", zh: "重新开始；上次的课堂另存起来" },
        ],
        ["class serve --lab my-lab", { en: "hand out a lab of your own", zh: "分发你自己的实验" }],
      ],
      options: [
        {
          flags: "--lab <folder>",
          summary: {
            en: "offer this lab to the students, without its solution and hidden inputs",
            zh: "把这个实验提供给学生，不含答案和隐藏输入",
          },
        },
        { flags: "--new", summary: { en: "begin a new class", zh: "开始新的课堂" } },
        {
          flags: "--address <address>",
          summary: {
            en: "the address at which students reach this machine. Default: storm-lab finds it",
            zh: "学生能访问的本机地址；省略时自动查找",
          },
        },
        {
          flags: "--port <port>",
          type: integer(1, 65_535),
          summary: {
            en: "where the class listens; 7800 gives the shortest join code",
            zh: "课堂监听的端口；7800 的口令最短",
          },
        },
        {
          flags: "--per-address <students>",
          type: integer(1, 999),
          summary: {
            en: "how many students may join from one address",
            zh: "同一个地址最多可以加入多少名学生",
          },
          default: 60,
        },
      ],
      run: async (context, input): Promise<void> => (await import("./class/serve.ts")).runServe(context, input),
    }),
    defineCommand({
      name: "join",
      summary: { en: "let your teacher see your progress in the labs", zh: "加入课堂，让老师看到你的实验进度" },
      description: {
        en:
          "Under a name that you choose the class gets your steps, checks, hints, predictions and times, as plain text, and " +
          "nothing else. class leave ends it.",
        zh: "课堂会以你选择的名字收到你的步骤、检查、提示、预测和用时，以明文发送，不发送其他内容。class leave 结束发送。",
      },
      examples: [
        ["class join 00H-8YY", { en: "asks for a name", zh: "会询问名字" }],
        [
          "class join 00H-8YY --name otter --faults",
          { en: "the teacher may also break things on your cluster", zh: "老师也可以在你的集群上制造故障" },
        ],
      ],
      args: [
        {
          name: "<code>",
          summary: {
            en: "the join code on the teacher's screen, or HOST:PORT",
            zh: "老师屏幕上的口令；也可以写 主机:端口",
          },
        },
      ],
      options: [
        { flags: "--name <name>", summary: { en: "what the board calls you", zh: "看板上显示的名字" } },
        {
          flags: "--faults",
          summary: { en: "let the teacher break things on your cluster", zh: "允许老师在你的集群上制造故障" },
        },
      ],
      run: async (context, input): Promise<void> => (await import("./class/membership.ts")).runJoin(context, input),
    }),
    defineCommand({
      name: "fetch",
      summary: { en: "get the lab that your teacher hands out", zh: "接收老师分发的实验" },
      description: {
        en: "A lab has code that runs on your computer. So this shows its fingerprint, and asks. Your own files stay as they are.",
        zh: "实验里有会在你的电脑上运行的代码，所以这条命令先显示它的指纹，再询问你。你自己的文件不会改动。",
      },
      examples: [["class fetch", { en: "asks first", zh: "会先询问" }]],
      options: [yesOption],
      run: async (context, input): Promise<void> => (await import("./class/fetch-lab.ts")).runFetch(context, input),
    }),
    defineCommand({
      name: "leave",
      summary: { en: "stop sending your progress to the class", zh: "不再向课堂发送任何内容" },
      examples: [
        ["class leave", { en: "your progress so far stays on the board", zh: "已有的内容留在看板上" }],
        ["class leave --forget", { en: "the class also deletes your data", zh: "同时删除你在课堂里的全部数据" }],
      ],
      options: [{ flags: "--forget", summary: { en: "delete your data from the class", zh: "删除你在课堂里的数据" } }],
      run: async (context, input): Promise<void> => (await import("./class/membership.ts")).runLeave(context, input),
    }),
    defineCommand({
      name: "data",
      summary: { en: "show the data that the class keeps about you", zh: "显示课堂保存的你的全部数据" },
      examples: [["class data", { en: "a line of JSON for each event", zh: "每个事件一行 JSON" }]],
      run: async (context): Promise<void> => (await import("./class/membership.ts")).runData(context),
    }),
    defineCommand({
      name: "board",
      summary: { en: "show who is where in a lab", zh: "显示每个人做到实验的哪一步" },
      examples: [
        ["class board", { en: "the students who are stuck come first", zh: "卡住的学生排在前面" }],
        ["class board --anonymous", { en: "for the projector", zh: "投影时使用" }],
      ],
      options: [
        lab,
        anonymous,
        {
          flags: "--stuck <minutes>",
          type: positiveNumber,
          summary: {
            en: "a student counts as stuck after this long at one step",
            zh: "在一步上停留超过多少分钟算卡住",
          },
          default: 5,
        },
        {
          flags: "--sort <order>",
          summary: { en: "the order of the students", zh: "按什么排序" },
          choices: orders,
          default: "stuck",
        },
      ],
      run: async (context, input): Promise<void> => (await import("./class/board.ts")).runBoard(context, input),
    }),
    defineCommand({
      name: "broadcast",
      summary: {
        en: "say something to everyone, let them go on from a step, or break something on every cluster",
        zh: "给全班发消息、允许跳过某一步，或在每个集群上制造故障",
      },
      examples: [
        [
          "class broadcast Break_until_ten",
          { en: "every student sees this note in their lab", zh: "显示在每个人的实验里" },
        ],
        [
          "class broadcast --unlock submit --lab 1",
          { en: "students may skip this step", zh: "正在做这一步的人可以直接跳过" },
        ],
        [
          "class broadcast --fault kill-worker",
          { en: "on the clusters of those who agreed to it", zh: "作用于同意参加的学生的集群" },
        ],
      ],
      args: [{ name: "[words...]", summary: { en: "a note", zh: "一条消息" } }],
      options: [
        {
          flags: "--unlock <step>",
          summary: {
            en: "the name or number of a step that students may skip",
            zh: "可以直接跳过的步骤的名字或序号",
          },
        },
        lab,
        {
          flags: "--fault <fault>",
          summary: { en: "what is broken on each cluster", zh: "在每个集群上制造的故障" },
          choices: faults,
        },
      ],
      run: async (context, input): Promise<void> => (await import("./class/broadcast.ts")).runBroadcast(context, input),
    }),
    defineCommand({
      name: "export",
      summary: {
        en: "write the class as a table (CSV): one line for each student",
        zh: "把课堂导出为表格（CSV）：每个学生一行",
      },
      examples: [["class export --to class.csv", { en: "for a spreadsheet", zh: "用电子表格打开" }]],
      options: [
        anonymous,
        { flags: "--steps", summary: { en: "one line for each step of each student", zh: "每个学生的每一步一行" } },
        {
          flags: "--to <file>",
          summary: { en: "the file to write. Default: standard output", zh: "要写入的文件；省略时输出到标准输出" },
        },
      ],
      run: async (context, input): Promise<void> => (await import("./class/export.ts")).runExport(context, input),
    }),
    defineCommand({
      name: "forget",
      summary: { en: "delete all that this machine keeps of its classes", zh: "删除本机保存的所有课堂数据" },
      examples: [
        ["class forget", { en: "earlier classes go, too; this asks first", zh: "以前的课堂也一并删除；会先询问" }],
      ],
      options: [yesOption],
      run: async (context, input): Promise<void> => (await import("./class/forget.ts")).runForget(context, input),
    }),
  ],
});
