/**
 * `storm-lab class …` connects a classroom that does labs together, and shows its teacher a board
 * of everybody's progress.
 */

import type { BoardOrder, ClassFault } from "../../../teaching/classroom/index.ts";
import type { OptionSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { yesOption } from "../cluster/provision-context.ts";
import { integer, positiveNumber } from "../shared/option-values.ts";

const lab = {
  flags: "--lab <lab>",
  summary: {
    en: "the lab's number or name. Default: the lab that most students work on",
    zh: "实验的编号或名字；省略时取人数最多的实验",
  },
} as const satisfies OptionSpec;
const anonymous = {
  flags: "--anonymous",
  summary: { en: "hide names and student numbers", zh: "隐藏姓名和学号" },
} as const satisfies OptionSpec;
const className = {
  flags: "--class <name>",
  summary: { en: "the class. Default: the last one served", zh: "课堂的名字；省略时取最近开放的课堂" },
} as const satisfies OptionSpec;
const orders = ["stuck", "number", "name", "steps"] as const satisfies readonly BoardOrder[];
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
        en: "A class keeps its roster, labs, students' files and marks for the whole term. Reopen it by name for each lesson.",
        zh: "课堂会保存整个学期的名单、实验、学生文件和成绩。每次上课时按名字重新开放。",
      },
      examples: [
        [
          "class serve cs1 --roster cs1.csv",
          { en: "create the class cs1, or update its roster", zh: "创建课堂 cs1，或更新它的名单" },
        ],
        ["class serve cs1", { en: "reopen it", zh: "重新开放它" }],
        ["class serve cs1 --lab my-lab", { en: "also hand out a lab of your own", zh: "同时分发你自己的实验" }],
      ],
      args: [
        {
          name: "[name]",
          summary: {
            en: "the class. Default: the name of the roster's file, or else the last class served",
            zh: "课堂的名字；省略时取名单的文件名，没有名单则取最近开放的课堂",
          },
        },
      ],
      options: [
        {
          flags: "--roster <file>",
          summary: {
            en: "a CSV file with student numbers and names; without one, students type both",
            zh: "有学号和姓名的 CSV 名单；没有名单时由学生自己输入",
          },
        },
        {
          flags: "--lab <folder>",
          repeatable: true,
          summary: {
            en: "hand out this lab from now on, without its solution and hidden inputs",
            zh: "从现在起分发这个实验，不含答案和隐藏输入",
          },
        },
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
      summary: {
        en: "sign in with your student number, and get your labs on this computer",
        zh: "用学号加入课堂，并把你的实验取回这台电脑",
      },
      description: {
        en:
          "The class keeps your steps and your labs' source files, and restores them on any computer. That is also how you hand in. " +
          "You choose a PIN when you first join. Without a terminal, the PIN is read from STORM_LAB_PIN.",
        zh:
          "课堂会保存你的步骤和实验的源文件，并能在任何电脑上恢复。作业也是这样提交的。" +
          "第一次加入时你要设置一个 PIN。没有终端时，PIN 从 STORM_LAB_PIN 读取。",
      },
      examples: [
        ["class join 00H-8YY", { en: "asks for your number and PIN", zh: "会询问学号和 PIN" }],
        ["class join 00H-8YY --number 2023001 --own-computer", { en: "on your own laptop", zh: "在你自己的笔记本上" }],
      ],
      args: [
        {
          name: "[code]",
          summary: {
            en: "the join code on the teacher's screen, or HOST:PORT",
            zh: "老师屏幕上的口令；也可以写 主机:端口",
          },
        },
      ],
      options: [
        { flags: "--number <number>", summary: { en: "your student number", zh: "你的学号" } },
        {
          flags: "--name <name>",
          summary: { en: "your name, if the class has no roster", zh: "你的姓名（课堂没有名单时）" },
        },
        {
          flags: "--reset-code <code>",
          summary: {
            en: "the code from your teacher, after a reset of your PIN",
            zh: "PIN 被重置后，老师给你的重置码",
          },
        },
        {
          flags: "--own-computer",
          summary: {
            en: "no other student uses this computer, so stay signed in",
            zh: "没有其他同学使用这台电脑，保持登录",
          },
        },
        {
          flags: "--bring-work",
          summary: {
            en: "hand in the labs that were done here before joining as your own",
            zh: "把加入之前在这里做的实验作为你的作业提交",
          },
        },
        {
          flags: "--faults <answer>",
          choices: ["yes", "no"],
          summary: {
            en: "whether the teacher may inject faults into your cluster. Default: your last answer",
            zh: "是否允许老师在你的集群上制造故障；省略时沿用上次的回答",
          },
        },
        yesOption,
      ],
      run: async (context, input): Promise<void> => (await import("./class/join.ts")).runJoin(context, input),
    }),
    defineCommand({
      name: "fetch",
      summary: { en: "get the labs that your teacher hands out", zh: "接收老师分发的实验" },
      description: {
        en: "A lab contains code that runs on your computer, so this shows its fingerprint and asks first. Your files are not changed.",
        zh: "实验里有会在你的电脑上运行的代码，所以这条命令先显示它的指纹，再询问你。你自己的文件不会改动。",
      },
      examples: [["class fetch", { en: "asks first", zh: "会先询问" }]],
      options: [yesOption],
      run: async (context, input): Promise<void> => (await import("./class/fetch-lab.ts")).runFetch(context, input),
    }),
    defineCommand({
      name: "leave",
      summary: { en: "hand in your latest work, and sign out", zh: "提交最新的实验内容，并退出课堂" },
      examples: [
        ["class leave", { en: "prints your receipts", zh: "会显示你的回执" }],
        ["class leave --forget", { en: "also removes you from the class", zh: "同时把你从课堂里移除" }],
      ],
      options: [
        {
          flags: "--forget",
          summary: {
            en: "withdraw your steps and files; needs your PIN, and your teacher can undo it",
            zh: "撤回你的步骤和文件；需要 PIN，老师可以撤销",
          },
        },
      ],
      run: async (context, input): Promise<void> => (await import("./class/membership.ts")).runLeave(context, input),
    }),
    defineCommand({
      name: "data",
      summary: {
        en: "show what the class keeps about you, or restore a version of your files",
        zh: "显示课堂保存的你的数据，或恢复文件的某个版本",
      },
      examples: [
        ["class data", { en: "a line of JSON for each event", zh: "每个事件一行 JSON" }],
        ["class data --versions", { en: "everything that you have handed in", zh: "你提交过的所有版本" }],
      ],
      options: [
        {
          flags: "--versions",
          summary: {
            en: "list your versions, and the files that are not sent",
            zh: "列出你的各个版本，以及没有发送的文件",
          },
        },
        {
          flags: "--restore <receipt>",
          summary: {
            en: "put the version with this receipt code back into its lab's folder",
            zh: "把这个回执编号对应的版本恢复到实验文件夹",
          },
        },
        yesOption,
      ],
      run: async (context, input): Promise<void> => (await import("./class/membership.ts")).runData(context, input),
    }),
    defineCommand({
      name: "board",
      summary: { en: "show each student's progress in a lab", zh: "显示每个人做到实验的哪一步" },
      examples: [
        ["class board", { en: "the students who are stuck come first", zh: "卡住的学生排在前面" }],
        ["class board --anonymous", { en: "for the projector", zh: "投影时使用" }],
      ],
      options: [
        className,
        lab,
        anonymous,
        {
          flags: "--reset-pin <number>",
          summary: {
            en: "only print a one-time code, with which this student chooses a new PIN",
            zh: "只显示一个一次性的重置码，这名学生用它重新设置 PIN",
          },
        },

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
        en: "send a message to all students, let them skip a step, or inject a fault into every cluster",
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
          summary: { en: "the fault to inject into each cluster", zh: "在每个集群上制造的故障" },
          choices: faults,
        },
        {
          flags: "--dismiss",
          summary: { en: "end the lesson: sign everyone out of shared computers", zh: "下课：让所有公用电脑退出课堂" },
        },
      ],
      run: async (context, input): Promise<void> => (await import("./class/broadcast.ts")).runBroadcast(context, input),
    }),
    defineCommand({
      name: "export",
      summary: {
        en: "write a table (CSV) with all labs and marks of the term, by student number",
        zh: "按学号导出整个学期的实验和成绩（CSV）",
      },
      examples: [["class export --to class.csv", { en: "for a spreadsheet", zh: "用电子表格打开" }]],
      options: [
        className,
        anonymous,
        {
          flags: "--files <folder>",
          summary: {
            en: "write the table, and each student's code and reports, into this new folder",
            zh: "把表格以及每名学生的代码和实验报告写入这个新文件夹",
          },
        },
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
      summary: { en: "delete classes from this computer", zh: "删除本机保存的课堂" },
      examples: [["class forget --class rehearsal", { en: "asks first", zh: "会先询问" }]],
      options: [
        {
          flags: "--class <name>",
          summary: { en: "the class to delete. Default: all classes", zh: "要删除的课堂；省略时删除全部课堂" },
        },
        yesOption,
      ],
      run: async (context, input): Promise<void> => (await import("./class/forget.ts")).runForget(context, input),
    }),
  ],
});
