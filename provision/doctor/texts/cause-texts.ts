/** Messages and fixes for the problems that can occur in both zoo.cfg and storm.yaml. */
import type { CauseText } from "./cause-text.ts";
import { yamlCauseTexts } from "./yaml-cause-texts.ts";
import { zooCauseTexts } from "./zoo-cause-texts.ts";

export type CauseId = keyof typeof causeTexts;

export const causeTexts = {
  ...zooCauseTexts,
  ...yamlCauseTexts,
  "utf-16": {
    what: { en: "the file is encoded in UTF-16, which Java cannot read", zh: "文件使用 UTF-16 编码，Java 无法读取" },
    hint: { en: "save the file as UTF-8", zh: "请将文件另存为 UTF-8" },
  },
  "template-variable": {
    what: {
      en: "{variable} is a template variable, and startup will fail until it is replaced",
      zh: "{variable} 是模板变量，不替换将无法启动",
    },
    hint: { en: "replace it with the real value, then check the file again", zh: "请替换为实际值，然后重新检查" },
  },
  "template-variable-kept": {
    what: {
      en: "{variable} is a template variable, which the program does not expand",
      zh: "{variable} 是模板变量，程序不会自动替换",
    },
    hint: { en: "replace it with the real value", zh: "请替换为实际值" },
  },
  lookalike: {
    what: {
      en: "the line contains the character {character}, which only looks like '{meant}'",
      zh: "该行中的字符 {character} 与 '{meant}' 外形相似，但不是同一个字符",
    },
    hint: { en: "type '{meant}' with an English keyboard layout", zh: "用英文输入法输入 '{meant}'" },
  },
  tilde: {
    what: {
      en: "{key} starts with ~, so Java creates a folder named ~ instead of using your home folder",
      zh: "{key} 以 ~ 开头，Java 会创建名为 ~ 的文件夹，而不会使用主目录",
    },
    hint: { en: "use an absolute path", zh: "请使用绝对路径" },
  },
  "not-a-port": {
    what: { en: '{key} is "{value}", which is not a valid port', zh: "{key} 的值“{value}”不是有效的端口号" },
    hint: { en: "use a number from 1 to 65535", zh: "请使用 1 到 65535 之间的数字" },
  },
  "class-path": {
    what: {
      en: "{key} refers to class {value}, which must be on the class path",
      zh: "{key} 指定的类 {value} 必须位于 class path 中",
    },
    hint: {
      en: "check the spelling, and put the class's jar in the program's lib folder",
      zh: "请检查拼写，并将该类所在的 jar 放入程序的 lib 文件夹",
    },
  },
  "other-file": {
    what: { en: "{key} requires another file: {value}", zh: "{key} 需要另一个文件：{value}" },
    hint: { en: "make sure that this file exists on the machine", zh: "请确认机器上存在该文件" },
  },
  tls: {
    what: {
      en: "{key} enables TLS, which requires key stores. The ZooKeeper client port also requires Netty as serverCnxnFactory",
      zh: "{key} 启用了 TLS，需要密钥库；ZooKeeper 的客户端端口还需要把 serverCnxnFactory 设为 Netty",
    },
    hint: { en: "set these up on the machine, or remove the line", zh: "请在机器上完成这些配置，或删除该行" },
  },
  sasl: {
    what: { en: "{key} enables SASL, which requires a JAAS file", zh: "{key} 启用了 SASL，需要 JAAS 文件" },
    hint: {
      en: "set java.security.auth.login.config to that file, or remove the line",
      zh: "请通过 java.security.auth.login.config 指定该文件，或删除该行",
    },
  },
  folder: {
    what: {
      en: "{key} is {value}, which does not exist on this machine, so the program needs permission to create it",
      zh: "{key} 指定的文件夹 {value} 在本机不存在，程序必须有权限创建它",
    },
    hint: {
      en: "create the folder for the user who starts the program, or choose another folder",
      zh: "请为启动程序的用户创建该文件夹，或改用其他文件夹",
    },
  },
} as const satisfies Readonly<Record<string, CauseText>>;
