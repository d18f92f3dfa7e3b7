/** Messages for findings in user-specified files that do not by themselves prevent Apache's programs from starting. */
import type { DoctorText } from "./doctor-text.ts";

export const fileTexts = {
  "SL-DOCTOR-FILE-DEPENDS": {
    what: { en: "{problem}", zh: "{problem}" },
    why: {
      en: "startup also depends on the machine's setup, which the file does not show",
      zh: "启动需要机器满足这个条件，只靠文件本身做不到",
    },
    hint: {
      en: "check this requirement on the machine that uses the file",
      zh: "在使用这个文件的机器上检查指出的内容",
    },
  },
  "SL-DOCTOR-FILE-MISTAKE": {
    what: { en: "{problem}", zh: "{problem}" },
    why: {
      en: "this does not keep ZooKeeper or nimbus from starting, but it is probably not what you meant",
      zh: "这不妨碍 ZooKeeper 或 nimbus 启动，但多半不是你的本意",
    },
    hint: { en: "correct the reported line", zh: "改正指出的那一行" },
  },
  "SL-DOCTOR-FILE-UNSUPPORTED": {
    what: {
      en: "only if storm-lab runs the file instead of Apache's program: {problem}",
      zh: "只有用 storm-lab 代替 Apache 的程序运行这个文件时才有影响：{problem}",
    },
    why: {
      en: "storm-lab has daemons of its own, such as storm-lab zookeeper and storm-lab nimbus. They are stricter than Apache's",
      zh: "storm-lab 有自己的守护进程，例如 storm-lab zookeeper 和 storm-lab nimbus；它们比 Apache 的更严格",
    },
    hint: {
      en: "change the line only if storm-lab's own daemons will use the file",
      zh: "只有要给 storm-lab 自己的守护进程用时，才需要改这一行",
    },
  },
  "SL-DOCTOR-ZK-CLIENT-PORT": {
    what: { en: "{problem}", zh: "{problem}" },
    why: {
      en: "without this key, a server opens no port for clients",
      zh: "没有这个配置项，服务器不会为客户端打开任何端口",
    },
    hint: { en: "add a line such as clientPort=2181", zh: "加一行，例如 clientPort=2181" },
  },
} as const satisfies Readonly<Record<string, DoctorText>>;
