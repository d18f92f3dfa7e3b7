/** The help texts that are not part of the command table, and the errors for unknown commands and options. */
import type { Catalogue } from "../platform/i18n/index.ts";

export const helpTexts = {
  about: { en: "Run a classroom Storm cluster on this machine.", zh: "在本机运行一个课堂用的 Storm 集群。" },
  versionOption: { en: "print the version", zh: "打印版本" },
  helpCommand: { en: "show help for a command", zh: "显示命令的帮助信息" },
  allOption: { en: "list all commands and options", zh: "列出所有命令和选项" },
  helpOption: { en: "show this help", zh: "显示此帮助信息" },
  usage: { en: "Usage:", zh: "用法：" },
  arguments: { en: "Arguments:", zh: "参数：" },
  options: { en: "Options:", zh: "选项：" },
  globalOptions: { en: "Global Options:", zh: "所有命令通用的选项：" },
  commands: { en: "Commands:", zh: "命令：" },
  examples: { en: "Examples:", zh: "示例：" },
  choices: { en: "one of {choices}", zh: "可选 {choices}" },
  preset: { en: "default: {preset}", zh: "默认 {preset}" },
  javaOnly: { en: "Java only", zh: "仅适用于 Java" },
  notForJava: { en: "not for Java", zh: "不适用于 Java" },
  variable: { en: "env: {variable}", zh: "环境变量 {variable}" },
} as const satisfies Catalogue;

/** The headings that group the commands by audience. */
export const helpGroups = {
  students: { en: "Students:", zh: "学生：" },
  topology: { en: "Your own topology:", zh: "你自己的 topology：" },
  cluster: { en: "Your cluster:", zh: "你的集群：" },
  teachers: { en: "Teachers:", zh: "教师：" },
  administrators: { en: "Administrators:", zh: "管理员：" },
  storm: { en: "Other Storm commands:", zh: "Storm 的其他命令：" },
  daemons: { en: "Daemons (started for you by storm-lab up):", zh: "守护进程（由 storm-lab up 自动启动）：" },
} as const satisfies Catalogue;
