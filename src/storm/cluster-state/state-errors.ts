/** The errors of the cluster's state in ZooKeeper. */
import { defineError } from "../../platform/base/index.ts";

export const stateNotLeaderError = defineError({
  code: "SL-STATE-NOT-LEADER",
  meaning: {
    en: "Only the leader nimbus may write the cluster state, and another nimbus is now the leader.",
    zh: "只有 leader nimbus 可以写入集群状态，而 leader 已变更为另一个 nimbus。",
  },
  hint: {
    en: "Run the command again to connect to the new leader.",
    zh: "请重新运行命令以连接新的 leader。",
  },
});

export const stateValueError = defineError({
  code: "SL-STATE-VALUE",
  meaning: {
    en: "A znode does not contain the struct that Storm expects: another client wrote it, or it is truncated.",
    zh: "znode 里的数据不是 Storm 预期的结构：它被其他程序写过，或被截断了。",
  },
  hint: {
    en: "Inspect the znode with `zk get --raw`. Then restart the daemon that writes it, or resubmit its topology.",
    zh: "请用 `zk get --raw` 查看该 znode，然后重启写入该节点的守护进程，或重新提交对应的 topology。",
  },
});

export const stateContendedError = defineError({
  code: "SL-STATE-CONTENDED",
  meaning: {
    en: "Every write attempt failed because other clients changed the same znodes concurrently.",
    zh: "其他客户端同时修改了相同的 znode，导致每次写入均失败。",
  },
  hint: {
    en: "Check which other clients write these znodes: two clusters may share one storm.zookeeper.root.",
    zh: "请检查还有哪些客户端在写入这些 znode：可能有两个集群使用了同一个 storm.zookeeper.root。",
  },
});

export const stateRefusedError = defineError({
  code: "SL-STATE-REFUSED",
  meaning: { en: "ZooKeeper unexpectedly rejected a write.", zh: "ZooKeeper 意外拒绝了写入。" },
  hint: {
    en: "Check the znode's ACL and the ZooKeeper server logs.",
    zh: "请检查该节点的 ACL，并查看 ZooKeeper 服务器的日志。",
  },
});
