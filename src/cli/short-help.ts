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
          en: "run a word count; set up a cluster here or on other hosts",
          zh: "在本机统计词频；用向导在本机、容器或主机上搭建集群",
        },
      ],
      [["lab"], { en: "do a lab; start with: storm-lab lab start 1", zh: "做实验；从 storm-lab lab start 1 开始" }],
      [["docs"], { en: "read the book and documentation in a browser", zh: "在浏览器中阅读教材和全部文档" }],
    ],
  ],
  [
    helpGroups.topology,
    [
      [["new", "dev"], { en: "create a project; rerun it on every save", zh: "生成项目；每次保存后重新运行" }],
      [
        ["local", "check"],
        { en: "run it without a cluster; test its fault tolerance", zh: "不用集群直接运行；测试容错能力" },
      ],
      [
        ["submit", "list", "kill"],
        { en: "submit it to the cluster; list topologies; kill it", zh: "提交到集群；列出 topology；终止 topology" },
      ],
      [["results", "logs"], { en: "show its results; show its logs", zh: "查看结果；查看日志" }],
    ],
  ],
  [
    helpGroups.cluster,
    [
      [["up", "status", "down"], { en: "start it; check its health; remove it", zh: "启动；查看是否健康；删除" }],
      [["open", "dashboard"], { en: "monitor it in a browser or in this terminal", zh: "在浏览器或终端中监控" }],
      [["fault", "doctor"], { en: "inject faults; diagnose problems", zh: "注入故障；诊断问题" }],
    ],
  ],
  [
    helpGroups.teachers,
    [[["class", "grade"], { en: "track a class on a board; mark homework", zh: "在看板上了解全班的进度；批改作业" }]],
  ],
];

const footer: Text = {
  en: `Run \`storm-lab help COMMAND\` for details. Add --lang zh for Chinese.
Run \`storm-lab help --all\` to list all commands and options.`,
  zh: "运行 `storm-lab help 命令名` 查看用法。加上 --lang en 显示英文。\n运行 `storm-lab help --all` 列出所有命令和选项。",
};

export function renderShortHelp(language: Language): string {
  const width = Math.max(...groups.flatMap(([, rows]) => rows.map(([commands]) => commands.join(", ").length)));
  const formatRow = ([commands, meaning]: Row) => `  ${commands.join(", ").padEnd(width)}  ${meaning[language]}`;
  const blocks = groups.map(([heading, rows]) => [heading[language], ...rows.map(formatRow)].join("\n"));
  const usage = `${helpTexts.usage[language]} storm-lab [options] <command>`;
  return `${[usage, ...blocks, footer[language]].join("\n\n")}\n`;
}
