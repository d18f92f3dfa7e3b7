/** The texts of what the doctor can notice in a zoo.cfg or storm.yaml: what it is, and what to do. */
import { causeText } from "./doctor-text.ts";
import { yamlCauseTexts } from "./yaml-cause-texts.ts";
import { zooCauseTexts } from "./zoo-cause-texts.ts";

export type CauseId = keyof typeof causeTexts;

export const causeTexts = {
  ...zooCauseTexts,
  ...yamlCauseTexts,
  "utf-16": causeText(
    ["the file is written in UTF-16, and Java cannot read that", "文件的编码是 UTF-16，Java 读不了"],
    ["save it as UTF-8", "另存为 UTF-8"],
  ),
  "template-variable": causeText(
    [
      "{variable} is a variable of a template. The start fails until it is replaced",
      "{variable} 是模板的变量；不替换就启动不了",
    ],
    ["replace it with the real value, then check the file again", "换成真正的值，然后再检查一次"],
  ),
  "template-variable-kept": causeText(
    [
      "{variable} is a variable of a template. The program does not replace it",
      "{variable} 是模板的变量，程序不会替换它",
    ],
    ["replace it with the real value", "换成真正的值"],
  ),
  lookalike: causeText(
    [
      "the line has the character {character}, which only looks like '{meant}'",
      "这一行里的字符 {character} 只是看起来像 '{meant}'",
    ],
    ["type '{meant}' with an English keyboard layout", "用英文输入法输入 '{meant}'"],
  ),
  tilde: causeText(
    [
      "{key} begins with ~. Java makes a folder named ~, and does not use your home folder",
      "{key} 以 ~ 开头；Java 会建一个名叫 ~ 的文件夹，而不是用主目录",
    ],
    ["write the whole path", "写完整的路径"],
  ),
  "not-a-port": causeText(
    ['{key} is "{value}", which is not a port', '{key} 是 "{value}"，这不是端口号'],
    ["write a number from 1 to 65535", "写 1 到 65535 之间的数字"],
  ),
  "class-path": causeText(
    ["{key} names the class {value}, which must be on the class path", "{key} 写的类 {value} 必须在 class path 里"],
    [
      "check its spelling, and put its jar into the program's folder lib",
      "检查拼写，并把它的 jar 放进程序的 lib 文件夹",
    ],
  ),
  "other-file": causeText(
    ["{key} needs another file: {value}", "{key} 需要另一个文件：{value}"],
    ["make sure that this file is on the machine", "确认机器上有这个文件"],
  ),
  tls: causeText(
    [
      "{key} turns on TLS, which needs key stores. ZooKeeper's port for clients also needs Netty as serverCnxnFactory",
      "{key} 启用了 TLS，需要密钥库；ZooKeeper 的客户端端口还需要把 serverCnxnFactory 设为 Netty",
    ],
    ["provide them on the machine, or remove the line", "在机器上准备好它们，或者删掉这一行"],
  ),
  sasl: causeText(
    ["{key} turns on SASL, which needs a JAAS file", "{key} 启用了 SASL，需要 JAAS 文件"],
    [
      "name that file in java.security.auth.login.config, or remove the line",
      "用 java.security.auth.login.config 指定这个文件，或者删掉这一行",
    ],
  ),
  folder: causeText(
    [
      "{key} is {value}. This machine has no such folder, so the program must be allowed to make it",
      "{key} 是 {value}；本机没有这个文件夹，程序必须有权限创建它",
    ],
    [
      "make the folder for the user who starts the program, or name another one",
      "为启动程序的用户建好这个文件夹，或者换一个",
    ],
  ),
};
