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
    en: "lab number or name (default: the lab that most students are working on)",
    zh: "实验的编号或名字；省略时取人数最多的实验",
  },
} as const satisfies OptionSpec;
const anonymous = {
  flags: "--anonymous",
  summary: { en: "hide names and student numbers", zh: "隐藏姓名和学号" },
} as const satisfies OptionSpec;
const className = {
  flags: "--class <name>",
  summary: { en: "class name (default: the last class served)", zh: "课堂的名字；省略时取最近开放的课堂" },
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
    en: "run labs in class: students join with a code, and the teacher follows on a board",
    zh: "在课堂上做实验：学生凭口令加入，老师通过看板了解进度",
  },
  description: {
    en:
      "The teacher runs `class serve` and shows the join code, and students run `class join CODE`. No internet " +
      "connection is required, and no student work is lost while the teacher's machine is offline. Teachers can read " +
      "more with `storm-lab docs class`.",
    zh: "老师运行 `class serve` 并展示口令，学生运行 `class join 口令`。无需联网；老师的电脑离线时，学生的进度也不会丢失。教师指南见 `storm-lab docs class`。",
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
          { en: 'create class "cs1", or update its roster', zh: "创建课堂 cs1，或更新其名单" },
        ],
        ["class serve cs1", { en: "reopen the class", zh: "重新开放课堂" }],
        ["class serve cs1 --lab my-lab", { en: "also hand out your own lab", zh: "同时分发你自己的实验" }],
      ],
      args: [
        {
          name: "[name]",
          summary: {
            en: "class name (default: the roster's file name, or the last class served)",
            zh: "课堂的名字；省略时取名单的文件名，没有名单则取最近开放的课堂",
          },
        },
      ],
      options: [
        {
          flags: "--roster <file>",
          summary: {
            en: "an .xlsx or CSV file with student numbers and names; without one, students enter both",
            zh: "有学号和姓名的 .xlsx 或 CSV 名单；没有名单时由学生自己输入",
          },
        },
        {
          flags: "--claim-codes <file>",
          summary: {
            en: "from now on, require a personal code for each first join, and list the codes in this new CSV file",
            zh: "从现在起，首次加入须输入个人认领码；认领码写入这个新建的 CSV 文件",
          },
        },
        {
          flags: "--open-claims",
          summary: { en: "stop requiring claim codes", zh: "不再要求认领码" },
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
            en: "the address that students use to reach this machine (default: detected automatically)",
            zh: "学生能访问的本机地址；省略时自动查找",
          },
        },
        {
          flags: "--port <port>",
          type: integer(1, 65_535),
          summary: {
            en: "port to listen on; 7800 gives the shortest join code",
            zh: "课堂监听的端口；7800 的口令最短",
          },
        },
        {
          flags: "--per-address <students>",
          type: integer(1, 999),
          summary: {
            en: "maximum number of students per address",
            zh: "同一个地址最多可以加入多少名学生",
          },
          default: 60,
        },
      ],
    }),
    defineCommand({
      name: "join",
      summary: {
        en: "sign in with your student number and restore your labs on this computer",
        zh: "用学号加入课堂，并将你的实验恢复到这台电脑",
      },
      description: {
        en:
          "The class stores your progress and your lab source files, and restores them on any computer. This is also how " +
          "you hand in your work. You choose a PIN when you first join. Without a terminal, the PIN is read from " +
          "STORM_LAB_PIN.",
        zh:
          "课堂会保存你的步骤和实验的源文件，并能在任何电脑上恢复。作业也是这样提交的。" +
          "第一次加入时你要设置一个 PIN。没有终端时，PIN 从 STORM_LAB_PIN 读取。",
      },
      examples: [
        ["class join 00H-8YY", { en: "prompts for your student number and PIN", zh: "会询问学号和 PIN" }],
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
          flags: "--claim-code <code>",
          summary: {
            en: "the personal code for your first join, if your teacher has handed out such codes",
            zh: "首次加入时使用的个人认领码（如果老师发放了认领码）",
          },
        },
        {
          flags: "--reset-code <code>",
          summary: {
            en: "the code that your teacher gave you after resetting your PIN",
            zh: "PIN 被重置后，老师给你的重置码",
          },
        },
        {
          flags: "--own-computer",
          summary: {
            en: "stay signed in, because no other student uses this computer",
            zh: "没有其他同学使用这台电脑，保持登录",
          },
        },
        {
          flags: "--bring-work",
          summary: {
            en: "hand in labs done on this computer before joining as your own work",
            zh: "把加入之前在这里做的实验作为你的作业提交",
          },
        },
        {
          flags: "--faults <answer>",
          choices: ["yes", "no"],
          summary: {
            en: "whether the teacher may inject faults into your cluster (default: your last answer)",
            zh: "是否允许老师在你的集群上制造故障；省略时沿用上次的回答",
          },
        },
        yesOption,
      ],
    }),
    defineCommand({
      name: "fetch",
      summary: { en: "download the labs that your teacher hands out", zh: "接收老师分发的实验" },
      description: {
        en: `Labs contain code that runs on your computer, so this command shows the lab's fingerprint and asks for \
confirmation. Your files are not changed.`,
        zh: "实验包含会在你的电脑上运行的代码，因此本命令会先显示实验的指纹并请求确认。你的文件不会被修改。",
      },
      examples: [["class fetch", { en: "asks for confirmation", zh: "会先请求确认" }]],
      options: [yesOption],
    }),
    defineCommand({
      name: "leave",
      summary: { en: "hand in your latest work and sign out", zh: "提交最新的实验内容，并退出课堂" },
      examples: [
        ["class leave", { en: "prints your receipts", zh: "会显示你的回执" }],
        ["class leave --forget", { en: "also removes you from the class", zh: "同时将你从课堂中移除" }],
      ],
      options: [
        {
          flags: "--forget",
          summary: {
            en: "withdraw your steps and files (requires your PIN; your teacher can undo this)",
            zh: "撤回你的步骤和文件；需要 PIN，老师可以撤销",
          },
        },
      ],
    }),
    defineCommand({
      name: "data",
      summary: {
        en: "show the data that the class stores about you, or restore a version of your files",
        zh: "显示课堂保存的你的数据，或恢复文件的某个版本",
      },
      examples: [
        ["class data", { en: "print one line of JSON per event", zh: "每个事件一行 JSON" }],
        ["class data --versions", { en: "list everything that you have handed in", zh: "你提交过的所有版本" }],
      ],
      options: [
        {
          flags: "--versions",
          summary: {
            en: "list your versions and any files that are not sent",
            zh: "列出你的各个版本，以及没有发送的文件",
          },
        },
        {
          flags: "--restore <receipt>",
          summary: {
            en: "restore the version with this receipt code to its lab folder",
            zh: "把这个回执编号对应的版本恢复到实验文件夹",
          },
        },
        yesOption,
      ],
    }),
    defineCommand({
      name: "board",
      summary: { en: "show each student's progress in a lab", zh: "显示每名学生的实验进度" },
      examples: [
        ["class board", { en: "students who are stuck are listed first", zh: "卡住的学生排在前面" }],
        ["class board --anonymous", { en: "for the projector", zh: "投影时使用" }],
      ],
      options: [
        className,
        lab,
        anonymous,
        {
          flags: "--reset-pin <number>",
          summary: {
            en: "only print a one-time code that lets this student choose a new PIN",
            zh: "只显示一次性重置码，供该学生重新设置 PIN",
          },
        },

        {
          flags: "--stuck <minutes>",
          type: positiveNumber,
          summary: {
            en: "count a student as stuck after this long on one step",
            zh: "在一步上停留超过多少分钟算卡住",
          },
          default: 5,
        },
        {
          flags: "--sort <order>",
          summary: { en: "sort order", zh: "排序方式" },
          choices: orders,
          default: "stuck",
        },
      ],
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
          { en: "show a message in every student's lab", zh: "在每名学生的实验中显示消息" },
        ],
        ["class broadcast --unlock submit --lab 1", { en: "let students skip this step", zh: "允许学生跳过这一步" }],
        [
          "class broadcast --fault kill-worker",
          { en: "inject a fault for students who opted in", zh: "作用于同意参加的学生的集群" },
        ],
      ],
      args: [{ name: "[words...]", summary: { en: "the message", zh: "消息内容" } }],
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
    }),
    defineCommand({
      name: "export",
      summary: {
        en: "export the term's labs and marks as CSV, by student number",
        zh: "按学号导出整个学期的实验和成绩（CSV）",
      },
      examples: [["class export --to class.csv", { en: "export for a spreadsheet", zh: "导出为电子表格" }]],
      options: [
        className,
        anonymous,
        {
          flags: "--files <folder>",
          summary: {
            en: "write the table and each student's code and reports to this new folder",
            zh: "把表格以及每名学生的代码和实验报告写入这个新文件夹",
          },
        },
        { flags: "--steps", summary: { en: "write one row per student and step", zh: "每名学生的每个步骤各占一行" } },
        {
          flags: "--to <file>",
          summary: { en: "the output file (default: standard output)", zh: "要写入的文件；省略时输出到标准输出" },
        },
      ],
    }),
    defineCommand({
      name: "forget",
      summary: { en: "delete classes from this computer", zh: "删除本机保存的课堂" },
      examples: [["class forget --class rehearsal", { en: "asks for confirmation", zh: "会先请求确认" }]],
      options: [
        {
          flags: "--class <name>",
          summary: { en: "the class to delete (default: all classes)", zh: "要删除的课堂；省略时删除全部课堂" },
        },
        yesOption,
      ],
    }),
  ],
});
