/** Formats `storm-lab help`: the most common commands, on one screen of 24 lines and 80 columns. */
import type { Language, Text } from "../platform/i18n/index.ts";
import { helpGroups, helpTexts } from "./help-texts.ts";

type Row = readonly [commands: readonly string[], meaning: Text];

const groups: readonly (readonly [heading: Text, rows: readonly Row[]])[] = [
  [
    helpGroups.students,
    [
      [
        ["quickstart", "init"],
        {
          en: "count words here; set up a cluster, also on other hosts",
          zh: "在本机统计词频；用向导在本机、容器或主机上搭建集群",
        },
      ],
      [["lab"], { en: "do a lab; begin with: storm-lab lab start 1", zh: "做实验；从 storm-lab lab start 1 开始" }],
      [["docs"], { en: "read the book and all documents in a browser", zh: "在浏览器里阅读书和全部文档" }],
    ],
  ],
  [
    helpGroups.topology,
    [
      [["new", "dev"], { en: "write a project; run it again at each save", zh: "生成项目；每次保存后重新运行" }],
      [
        ["local", "check"],
        { en: "run it without a cluster; see whether it survives faults", zh: "不用集群运行它；检查它是否经得起故障" },
      ],
      [
        ["submit", "list", "kill"],
        { en: "submit it to the cluster; list topologies; kill it", zh: "提交到集群；列出运行中的；终止它" },
      ],
      [
        ["results", "logs"],
        { en: "see what it has computed, and what it has logged", zh: "查看它算出的结果和它的日志" },
      ],
    ],
  ],
  [
    helpGroups.cluster,
    [
      [
        ["up", "status", "down"],
        { en: "start it; see whether it is healthy; remove it", zh: "启动；查看是否健康；删除" },
      ],
      [
        ["open", "dashboard"],
        { en: "watch it in a browser, or in this terminal", zh: "在浏览器里或在这个终端里观察它" },
      ],
      [
        ["fault", "doctor"],
        { en: "break something on purpose; find out what is wrong", zh: "故意制造故障；找出哪里有问题" },
      ],
    ],
  ],
  [
    helpGroups.teachers,
    [[["class", "grade"], { en: "follow a class on a board; mark homework", zh: "在看板上了解全班的进度；批改作业" }]],
  ],
];

const footer: Text = {
  en: "storm-lab help COMMAND explains a command. --lang zh answers in Chinese.\nstorm-lab help --all lists all commands and options.",
  zh: "storm-lab help 命令名 说明一个命令的用法。加上 --lang en 显示英文。\nstorm-lab help --all 列出所有命令和选项。",
};

export function renderShortHelp(language: Language): string {
  const width = Math.max(...groups.flatMap(([, rows]) => rows.map(([commands]) => commands.join(", ").length)));
  const formatRow = ([commands, meaning]: Row) => `  ${commands.join(", ").padEnd(width)}  ${meaning[language]}`;
  const blocks = groups.map(([heading, rows]) => [heading[language], ...rows.map(formatRow)].join("\n"));
  const usage = `${helpTexts.usage[language]} storm-lab [options] <command>`;
  return `${[usage, ...blocks, footer[language]].join("\n\n")}\n`;
}
