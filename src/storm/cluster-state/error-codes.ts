/** The codes of this module's errors. */
import { type ErrorCodes, type ExitCode, exitCodes } from "../../platform/base/index.ts";

interface CodeText {
  readonly meaning: string;
  readonly hint: string;
  readonly exitCode: ExitCode;
  readonly retriable: boolean;
}

export const stateErrorCodes = {
  "SL-STATE-NOT-LEADER": {
    meaning: "Only the nimbus that leads writes the cluster's state, and another one leads now.",
    hint: "Run the command again: it finds the nimbus that leads now.",
    exitCode: exitCodes.conflict,
    retriable: false,
    zh: {
      meaning: "只有作为 leader 的 nimbus 可以写集群状态，而现在 leader 是另一个。",
      hint: "再运行一次命令：它会找到现在的 leader。",
    },
  },
  "SL-STATE-VALUE": {
    meaning: "A znode does not hold the struct that Storm keeps there: somebody else wrote it, or it was cut short.",
    hint: "Look at the znode with zk get --raw. Then restart the daemon that writes it, or submit its topology again.",
    exitCode: exitCodes.refused,
    retriable: false,
    zh: {
      meaning: "znode 里的数据不是 Storm 预期的结构：它被其他程序写过，或被截断了。",
      hint: "用 zk get --raw 查看这个 znode。然后重启写入它的守护进程，或重新提交它的 topology。",
    },
  },
  "SL-STATE-CONTENDED": {
    meaning: "A write failed at every try, because others changed the same znodes in the meantime.",
    hint: "See who else writes there: two clusters may share one storm.zookeeper.root.",
    exitCode: exitCodes.conflict,
    retriable: true,
    zh: {
      meaning: "每次重试都有其他客户端抢先修改了同一批 znode，所以这次修改一直没有成功。",
      hint: "看还有谁在那里写：可能有两个集群用了同一个 storm.zookeeper.root。",
    },
  },
  "SL-STATE-REFUSED": {
    meaning: "ZooKeeper refused a write that it should have taken.",
    hint: "Check the ACL of the znode, and read the logs of the ZooKeeper servers.",
    exitCode: exitCodes.refused,
    retriable: false,
    zh: { meaning: "ZooKeeper 拒绝了本应接受的写入。", hint: "检查这个节点的 ACL，并看 ZooKeeper 服务器的日志。" },
  },
} as const satisfies ErrorCodes & Readonly<Record<string, CodeText>>;
