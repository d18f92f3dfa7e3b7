/** The texts of findings about files that the user names, apart from those with which Apache's programs do not start. */
import { type DoctorText, text } from "./doctor-text.ts";

export const fileTexts = {
  "SL-DOCTOR-FILE-DEPENDS": text(
    ["{problem}", "{problem}"],
    [
      "the file alone does not tell whether the program starts; that depends on where and how it is used",
      "只看文件无法判断程序能否启动；这取决于在哪里、怎样使用它",
    ],
    ["check what is named on the machine that uses the file", "在使用这个文件的机器上检查指出的内容"],
  ),
  "SL-DOCTOR-FILE-MISTAKE": text(
    ["{problem}", "{problem}"],
    [
      "this does not keep ZooKeeper or nimbus from starting, but it is probably not what you meant",
      "这不妨碍 ZooKeeper 或 nimbus 启动，但多半不是你的本意",
    ],
    ["correct the line that is named", "改正指出的那一行"],
  ),
  "SL-DOCTOR-FILE-UNSUPPORTED": text(
    ["only for storm-lab's own daemons: {problem}", "只涉及 storm-lab 自己的守护进程：{problem}"],
    [
      "storm-lab's own daemons are stricter than Apache's, and lack some of their features",
      "storm-lab 自己的守护进程比 Apache 的更严格，也缺少其中一些功能",
    ],
    [
      "change the line only if storm-lab's own daemons shall use the file",
      "只有要给 storm-lab 自己的守护进程用时，才需要改这一行",
    ],
  ),
  "SL-DOCTOR-ZK-CLIENT-PORT": text(
    ["{problem}", "{problem}"],
    ["the server's process runs, but it opens no port for clients", "服务器进程会运行，但不会为客户端打开任何端口"],
    ["add a line such as clientPort=2181", "加一行，例如 clientPort=2181"],
  ),
} satisfies Readonly<Record<string, DoctorText>>;
