/** `storm-lab grade LAB SUBMISSIONS` marks homework. */

import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";

export const gradeCommand = defineCommand({
  name: "grade",
  summary: {
    en: "mark students' topologies for a lab, and create a table and a page per student",
    zh: "为一个实验批改学生的 topology，生成成绩表和每人一页的报告",
  },
  description: {
    en:
      "Runs `storm-lab check` on each submission with the lab's hidden inputs. The expected results come from the " +
      "lab's solution. On Linux, submissions run in a sandbox with no access to your files or the network. If grading " +
      "is interrupted, run the same command to resume. Teachers can read more with `storm-lab docs homework`.",
    zh: "使用实验的隐藏输入，对每份作业运行 `storm-lab check`。预期结果由实验的参考答案得出。在 Linux 上，作业在沙箱中运行，无法访问你的文件和网络。中断后重新运行同一条命令即可继续。详见 `storm-lab docs homework`。",
  },
  examples: [
    ["grade my-lab --class cs1", { en: "grade the files that this class has received", zh: "批改这个课堂收到的文件" }],
    ["grade my-lab submissions", { en: "write the results to the grades folder", zh: "将结果写入 grades 文件夹" }],
    ["grade my-lab submissions --roster class.csv", { en: "include student numbers", zh: "包含学号" }],
    [
      "grade my-lab submissions --timeout 600",
      { en: "allow more time for submissions that timed out", zh: "给超时的作业更多时间" },
    ],
  ],
  args: [
    {
      name: "<lab>",
      summary: { en: "the lab folder, or a lab number from 20 to 22", zh: "实验的文件夹，或 20 到 22" },
      completes: "file",
    },
    {
      name: "[submissions]",
      summary: {
        en: "a folder with one folder, zip or jar per student (default: the files received by the class)",
        zh: "存放作业的文件夹，每名学生对应其中一个文件夹、zip 或 jar（默认：课堂收到的文件）",
      },
      completes: "file",
    },
  ],
  options: [
    {
      flags: "--to <folder>",
      summary: { en: "the output folder for grades", zh: "成绩的输出文件夹" },
      default: "grades",
    },
    {
      flags: "--class <name>",
      summary: {
        en: "the class to record the marks in (default without a folder: the last class served)",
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
        en: "enter a mark that later runs will keep: NUMBER=8 or NUMBER=8/10; NUMBER=auto removes it",
        zh: "手工录入成绩，以后的批改不会改动它：学号=8 或 学号=8/10；学号=auto 表示撤回",
      },
    },
    {
      flags: "--roster <file>",
      summary: {
        en: "an .xlsx or CSV roster with student numbers and names; the table then has one row per student",
        zh: ".xlsx 或 CSV 格式的学生名单，有学号和姓名；成绩表里每人一行",
      },
    },
    {
      flags: "--timeout <seconds>",
      type: integer(1, 86_400),
      summary: {
        en: "CPU time limit per input (default: 120, or 600 for Java)",
        zh: "每份输入的 CPU 时间限制；默认 120，Java 为 600",
      },
    },
    {
      flags: "--memory <mb>",
      type: integer(64),
      summary: {
        en: "memory limit per submission (default: 2048, or 4096 for Java)",
        zh: "每份作业的内存限制；默认 2048，Java 为 4096",
      },
    },
    {
      flags: "--jobs <count>",
      type: integer(1, 64),
      summary: {
        en: "number of submissions to run in parallel (default: one per two cores, memory permitting)",
        zh: "并行运行的作业数（默认：内存充足时每两个核一份）",
      },
    },
    {
      flags: "--no-sandbox",
      summary: {
        en: "run submissions with your own permissions if the system has no sandbox",
        zh: "系统没有沙箱时，以你自己的权限运行作业",
      },
    },
  ],
});
