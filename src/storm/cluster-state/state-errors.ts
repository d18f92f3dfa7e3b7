/** The errors of the cluster's state in ZooKeeper. */
import { defineError } from "../../platform/base/index.ts";

export const stateNotLeaderError = defineError({
  code: "SL-STATE-NOT-LEADER",
  meaning: {
    en: "Only the leader nimbus may write the cluster state, and another nimbus is now the leader.",
    zh: "只有作为 leader 的 nimbus 可以写集群状态，而现在 leader 是另一个。",
  },
  hint: {
    en: "Run the command again: it will find the new leader.",
    zh: "再运行一次命令：它会找到现在的 leader。",
  },
});

export const stateValueError = defineError({
  code: "SL-STATE-VALUE",
  meaning: {
    en: "A znode does not contain the struct that Storm expects: another client wrote it, or it is truncated.",
    zh: "znode 里的数据不是 Storm 预期的结构：它被其他程序写过，或被截断了。",
  },
  hint: {
    en: "Look at the znode with zk get --raw. Then restart the daemon that writes it, or submit its topology again.",
    zh: "用 zk get --raw 查看这个 znode。然后重启写入它的守护进程，或重新提交它的 topology。",
  },
});

export const stateContendedError = defineError({
  code: "SL-STATE-CONTENDED",
  meaning: {
    en: "Every attempt to write failed, because other clients changed the same znodes concurrently.",
    zh: "每次重试都有其他客户端抢先修改了同一批 znode，所以这次修改一直没有成功。",
  },
  hint: {
    en: "Check which other clients write these znodes: two clusters may share one storm.zookeeper.root.",
    zh: "看还有谁在那里写：可能有两个集群用了同一个 storm.zookeeper.root。",
  },
});

export const stateRefusedError = defineError({
  code: "SL-STATE-REFUSED",
  meaning: { en: "ZooKeeper unexpectedly rejected a write.", zh: "ZooKeeper 拒绝了本应接受的写入。" },
  hint: {
    en: "Check the ACL of the znode, and read the logs of the ZooKeeper servers.",
    zh: "检查这个节点的 ACL，并看 ZooKeeper 服务器的日志。",
  },
});
