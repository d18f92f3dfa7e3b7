/** Messages and fixes for the problems that can occur in both zoo.cfg and storm.yaml. */
import type { CauseText } from "./doctor-text.ts";
import { yamlCauseTexts } from "./yaml-cause-texts.ts";
import { zooCauseTexts } from "./zoo-cause-texts.ts";

export type CauseId = keyof typeof causeTexts;

export const causeTexts = {
  ...zooCauseTexts,
  ...yamlCauseTexts,
  "utf-16": {
    what: { en: "the file is written in UTF-16, and Java cannot read that", zh: "文件的编码是 UTF-16，Java 读不了" },
    hint: { en: "save it as UTF-8", zh: "另存为 UTF-8" },
  },
  "template-variable": {
    what: {
      en: "{variable} is a template variable. Startup fails until it is replaced",
      zh: "{variable} 是模板的变量；不替换就启动不了",
    },
    hint: { en: "replace it with the real value, then check the file again", zh: "换成真正的值，然后再检查一次" },
  },
  "template-variable-kept": {
    what: {
      en: "{variable} is a template variable. The program does not replace it",
      zh: "{variable} 是模板的变量，程序不会替换它",
    },
    hint: { en: "replace it with the real value", zh: "换成真正的值" },
  },
  lookalike: {
    what: {
      en: "the line has the character {character}, which only looks like '{meant}'",
      zh: "这一行里的字符 {character} 只是看起来像 '{meant}'",
    },
    hint: { en: "type '{meant}' with an English keyboard layout", zh: "用英文输入法输入 '{meant}'" },
  },
  tilde: {
    what: {
      en: "{key} begins with ~. Java makes a folder named ~, and does not use your home folder",
      zh: "{key} 以 ~ 开头；Java 会建一个名叫 ~ 的文件夹，而不是用主目录",
    },
    hint: { en: "write the full path", zh: "写完整的路径" },
  },
  "not-a-port": {
    what: { en: '{key} is "{value}", which is not a port', zh: '{key} 是 "{value}"，这不是端口号' },
    hint: { en: "write a number from 1 to 65535", zh: "写 1 到 65535 之间的数字" },
  },
  "class-path": {
    what: {
      en: "{key} names the class {value}, which must be on the class path",
      zh: "{key} 写的类 {value} 必须在 class path 里",
    },
    hint: {
      en: "check its spelling, and put its jar into the program's folder lib",
      zh: "检查拼写，并把它的 jar 放进程序的 lib 文件夹",
    },
  },
  "other-file": {
    what: { en: "{key} needs another file: {value}", zh: "{key} 需要另一个文件：{value}" },
    hint: { en: "make sure that this file is on the machine", zh: "确认机器上有这个文件" },
  },
  tls: {
    what: {
      en: "{key} turns on TLS, which needs key stores. ZooKeeper's client port also needs Netty as serverCnxnFactory",
      zh: "{key} 启用了 TLS，需要密钥库；ZooKeeper 的客户端端口还需要把 serverCnxnFactory 设为 Netty",
    },
    hint: { en: "provide them on the machine, or remove the line", zh: "在机器上准备好它们，或者删掉这一行" },
  },
  sasl: {
    what: { en: "{key} turns on SASL, which needs a JAAS file", zh: "{key} 启用了 SASL，需要 JAAS 文件" },
    hint: {
      en: "name that file in java.security.auth.login.config, or remove the line",
      zh: "用 java.security.auth.login.config 指定这个文件，或者删掉这一行",
    },
  },
  folder: {
    what: {
      en: "{key} is {value}. This machine has no such folder, so the program must be allowed to create it",
      zh: "{key} 是 {value}；本机没有这个文件夹，程序必须有权限创建它",
    },
    hint: {
      en: "create the folder for the user who starts the program, or choose another folder",
      zh: "为启动程序的用户建好这个文件夹，或者换一个",
    },
  },
} as const satisfies Readonly<Record<string, CauseText>>;
