/** The codes of this module's errors. The codes for nimbus's own answers are in wire/thrift. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const clientErrorCodes: ErrorCodes = {
  "SL-TOPOLOGY-WHICH": {
    meaning: "The command names no topology, and the cluster has none, or several.",
    hint: "Add the topology's name. `storm-lab list` shows the names.",
    zh: {
      meaning: "命令没有指定 topology，而集群里没有 topology，或者有多个。",
      hint: "请加上 topology 的名字。storm-lab list 会列出名字。",
    },
  },
  "SL-NIMBUS-LEADER-NOT-FOUND": {
    meaning:
      "No leader nimbus was found through nimbus.seeds: no nimbus runs, none is the leader yet, or this machine cannot reach the " +
      "leader by the name that it registered.",
    hint:
      "Start the cluster; or name its nimbus in nimbus.seeds and nimbus.thrift.port (-c, or --config FILE); on the leader, " +
      "set storm.local.hostname to a name that all nodes know.",
    zh: {
      meaning:
        "通过 nimbus.seeds 找不到连得上的 nimbus leader：没有 nimbus 在运行，还没有选出 leader，或本机连不上 leader 注册的主机名。",
      hint:
        "启动集群；或在 nimbus.seeds 和 nimbus.thrift.port 里写对地址（-c 或 --config FILE）；" +
        "在 leader 上把 storm.local.hostname 设为所有节点都能解析的名字。",
    },
  },
  "SL-DRPC-NO-SERVER": {
    meaning: "No DRPC server answered a call: the client knows none, or none runs at the addresses that it knows.",
    hint: "Start a DRPC server (storm-lab drpc), and name it in drpc.servers or with --server HOST:PORT.",
    zh: {
      meaning: "没有 DRPC 服务器应答：没有指定服务器，或指定的服务器没有运行、已经退出。",
      hint: "启动一个 DRPC 服务器（storm-lab drpc），并写进 drpc.servers，或用 --server HOST:PORT 指定。",
    },
  },
  "SL-DRPC-DEADLINE": {
    meaning: "A DRPC call was not answered in the time that its client gave it.",
    hint: "Check that a topology serves the function, or allow more time.",
    zh: {
      meaning: "DRPC 调用超过了客户端设置的超时时间。",
      hint: "确认有 topology 在提供这个函数，或调大超时时间。",
    },
  },
  "SL-UI-AWAY": {
    meaning: "The ui daemon did not answer: none runs there, or it is busy or frozen.",
    hint: "`storm-lab status` shows whether it runs, `storm-lab start ui1` starts it.",
    zh: {
      meaning: "UI 守护进程没有应答：它没有运行、太忙，或被冻结了。",
      hint: "storm-lab status 显示它是否在运行，storm-lab start ui1 启动它。",
    },
  },
  "SL-UI-REFUSED": {
    meaning:
      "The ui daemon answered with an error: no nimbus is the leader, the thing you asked for does not exist, or you lack the permission.",
    hint: "Read the reason in the answer. `storm-lab docs ui` says who may ask for what.",
    zh: {
      meaning: "UI 守护进程返回了错误：nimbus 没有 leader、请求的对象不存在，或没有权限。",
      hint: "请看返回的原因；权限规则见 storm-lab docs ui。",
    },
  },
  "SL-UI-ABORTED": {
    meaning: "A command was stopped before the UI answered its request.",
    hint: "Run the same command again.",
    zh: { meaning: "UI 还没有回答请求，命令就被中止了。", hint: "再运行一次同样的命令。" },
  },
  "SL-BLOB-CUT": {
    meaning: "The length of a downloaded blob differs from the length that nimbus reported.",
    hint: "Download it again. If the error stays, check nimbus' log and disk.",
    zh: {
      meaning: "收到的 blob 的长度与 nimbus 给出的不一致。",
      hint: "重新获取；如果还是这样，查看 nimbus 的日志和磁盘。",
    },
  },
};
