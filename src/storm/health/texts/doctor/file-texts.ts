/** Messages for findings in user-specified files that do not by themselves prevent Apache's programs from starting. */
import type { ProblemText } from "../problem-text.ts";

export const fileTexts = {
  "SL-DOCTOR-FILE-DEPENDS": {
    what: { en: "{problem}", zh: "{problem}" },
    why: {
      en: "startup also depends on how the machine is set up, which cannot be checked from the file alone",
      zh: "能否启动还取决于机器的环境，仅凭文件无法判断",
    },
    hint: {
      en: "check this requirement on the machine that uses the file",
      zh: "请在使用该文件的机器上检查此项要求",
    },
  },
  "SL-DOCTOR-FILE-MISTAKE": {
    what: { en: "{problem}", zh: "{problem}" },
    why: {
      en: "this does not prevent ZooKeeper or nimbus from starting, but it is probably not what you intended",
      zh: "这不影响 ZooKeeper 或 nimbus 启动，但很可能不符合你的预期",
    },
    hint: { en: "correct the reported line", zh: "请更正报错的行" },
  },
  "SL-DOCTOR-FILE-UNSUPPORTED": {
    what: {
      en: "applies only to storm-lab's daemons, not Apache's: {problem}",
      zh: "仅影响 storm-lab 的守护进程，不影响 Apache 的程序：{problem}",
    },
    why: {
      en: "storm-lab's own daemons, such as `storm-lab zookeeper` and `storm-lab nimbus`, are stricter than Apache's",
      zh: "storm-lab 自带的守护进程（如 `storm-lab zookeeper` 和 `storm-lab nimbus`）比 Apache 的更严格",
    },
    hint: {
      en: "change the line only if storm-lab's own daemons will use the file",
      zh: "仅当该文件用于 storm-lab 自带的守护进程时，才需要修改该行",
    },
  },
  "SL-DOCTOR-ZK-CLIENT-PORT": {
    what: { en: "{problem}", zh: "{problem}" },
    why: {
      en: "without this key, the server does not open a client port",
      zh: "缺少该配置项时，服务器不会开放客户端端口",
    },
    hint: { en: "add a line such as clientPort=2181", zh: "请添加一行配置，例如 clientPort=2181" },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
