/** The help texts that are not part of the command table, and the errors for unknown commands and options. */
import type { Catalogue } from "../platform/i18n/index.ts";

export const helpTexts = {
  about: { en: "A Storm cluster for a classroom, on this machine.", zh: "在本机运行一个课堂用的 Storm 集群。" },
  versionOption: { en: "print the version", zh: "打印版本" },
  helpCommand: { en: "show the help of a command", zh: "显示一个命令的作用和用法" },
  allOption: { en: "list all commands and options", zh: "列出所有命令和选项" },
  helpOption: { en: "show this help", zh: "显示作用和用法" },
  usage: { en: "Usage:", zh: "用法：" },
  arguments: { en: "Arguments:", zh: "参数：" },
  options: { en: "Options:", zh: "选项：" },
  globalOptions: { en: "Global Options:", zh: "所有命令通用的选项：" },
  commands: { en: "Commands:", zh: "命令：" },
  examples: { en: "Examples:", zh: "示例：" },
  choices: { en: "one of {choices}", zh: "可选 {choices}" },
  preset: { en: "default: {preset}", zh: "默认 {preset}" },
  variable: { en: "env: {variable}", zh: "环境变量 {variable}" },
} as const satisfies Catalogue;

/** The headings that group the commands by audience. */
export const helpGroups = {
  students: { en: "Students:", zh: "学生：" },
  topology: { en: "Your own topology:", zh: "你自己的 topology：" },
  cluster: { en: "Your cluster:", zh: "你的集群：" },
  teachers: { en: "Teachers:", zh: "教师：" },
  administrators: { en: "Administrators:", zh: "管理员：" },
  storm: { en: "More commands of Storm:", zh: "Storm 的其他命令：" },
  daemons: { en: "Daemons, which storm-lab up starts for you:", zh: "守护进程（storm-lab up 会替你启动）：" },
} as const satisfies Catalogue;
