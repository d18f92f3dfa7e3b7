/** `storm-lab grade LAB SUBMISSIONS` marks homework. */

import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";

export const gradeCommand = defineCommand({
  name: "grade",
  summary: {
    en: "mark the students' topologies for a lab, and write a table and a page per student",
    zh: "为一个实验批改学生的 topology，生成成绩表和每人一页的报告",
  },
  description: {
    en:
      "It runs storm-lab check on each submission, with the lab's hidden inputs. The lab's solution gives the expected " +
      "results. On Linux a submission runs in a sandbox, with no access to your files or the network. After an interruption, the same " +
      "command resumes. `storm-lab docs class` is the page for teachers.",
    zh:
      "它用实验的 hidden 文件夹里的输入，对每份作业运行 storm-lab check。正确结果由实验的答案得出。" +
      "在 Linux 上，作业在沙箱里运行，碰不到你的文件和网络。中断后再运行同一条命令即可继续。storm-lab docs class 是写给老师的说明。",
  },
  examples: [
    ["grade my-lab --class cs1", { en: "grade the files that this class has received", zh: "批改这个课堂收到的文件" }],
    ["grade my-lab submissions", { en: "writes the folder grades", zh: "结果写在文件夹 grades 里" }],
    ["grade my-lab submissions --roster class.csv", { en: "with student numbers", zh: "带上学号" }],
    [
      "grade my-lab submissions --timeout 600",
      { en: "more time for submissions that timed out", zh: "给超时的作业更多时间" },
    ],
  ],
  args: [
    {
      name: "<lab>",
      summary: { en: "the lab's folder, or 20 to 22", zh: "实验的文件夹，或 20 到 22" },
      completes: "file",
    },
    {
      name: "[submissions]",
      summary: {
        en: "a folder with one folder, zip or jar for each student. Default: the files that the class has received",
        zh: "一个文件夹，每名学生在里面有一个文件夹、zip 或 jar；省略时批改课堂收到的文件",
      },
      completes: "file",
    },
  ],
  options: [
    { flags: "--to <folder>", summary: { en: "where the grades go", zh: "成绩写到哪里" }, default: "grades" },
    {
      flags: "--class <name>",
      summary: {
        en: "the class that gets the marks. Default without a folder: the last one served",
        zh: "成绩记入哪个课堂；没有指定文件夹时默认为最近开放的课堂",
      },
    },
    {
      flags: "--until <time>",
      summary: {
        en: "grade only the versions received by this deadline, such as 2026-03-09T16:00",
        zh: "只批改截止时间之前收到的版本，例如 2026-03-09T16:00",
      },
    },
    {
      flags: "--mark <mark>",
      repeatable: true,
      summary: {
        en: "enter a mark that later runs keep: NUMBER=8 or NUMBER=8/10; NUMBER=auto withdraws it",
        zh: "手工录入成绩，以后的批改不会改动它：学号=8 或 学号=8/10；学号=auto 表示撤回",
      },
    },
    {
      flags: "--roster <file>",
      summary: {
        en: "a class list as CSV, with numbers and names; the table then has one row per student",
        zh: "CSV 格式的学生名单，有学号和姓名；成绩表里每人一行",
      },
    },
    {
      flags: "--timeout <seconds>",
      type: integer(1, 86_400),
      summary: {
        en: "the processor time limit for one input; default: 120, and 600 for Java",
        zh: "每份输入的 CPU 时间限制；默认 120，Java 为 600",
      },
    },
    {
      flags: "--memory <mb>",
      type: integer(64),
      summary: {
        en: "the memory limit for one submission; default: 2048, and 4096 for Java",
        zh: "每份作业的内存限制；默认 2048，Java 为 4096",
      },
    },
    {
      flags: "--jobs <count>",
      type: integer(1, 64),
      summary: {
        en: "how many submissions run at once; default: one for every two cores, if the memory allows it",
        zh: "同时运行几份作业；默认在内存够用时每两个核一份",
      },
    },
    {
      flags: "--no-sandbox",
      summary: {
        en: "run submissions with your own permissions, if the system has no sandbox",
        zh: "系统没有沙箱时，以你自己的权限运行作业",
      },
    },
  ],
  run: async (context, input): Promise<void> => (await import("./grade-run.ts")).runGrade(context, input),
});
