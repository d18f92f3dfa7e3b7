/** The codes of the client's errors, each with its meaning and the way out. */
import { type ErrorCodes, type ExitCode, exitCodes } from "../../platform/base/index.ts";

interface ClientErrorText {
  /** Default: `refused`. */
  readonly exitCode?: ExitCode;
  /** True: the same call may succeed later. */
  readonly retriable?: boolean;
}

export const zooKeeperClientErrorCodes = {
  "SL-ZK-NO-NODE": {
    meaning: "The node, or its parent, does not exist: nobody has created it, or it was deleted.",
    hint: "Check the path: `storm-lab zk ls / -R` lists all nodes. With -p, zk create makes missing parents.",
    zh: {
      meaning: "节点或它的父节点不存在：没有人创建过，或已被删除。",
      hint: "检查路径：storm-lab zk ls / -R 会列出所有节点。zk create 加上 -p 会创建缺少的父节点。",
    },
  },
  "SL-ZK-NODE-EXISTS": {
    meaning: "The node exists already: somebody created it before.",
    hint: "Choose another path, or change the node's data with zk set.",
    zh: { meaning: "节点已经存在：之前有人创建过。", hint: "换一个路径，或用 zk set 修改这个节点的数据。" },
    exitCode: exitCodes.conflict,
  },
  "SL-ZK-NOT-EMPTY": {
    meaning: "A node with children cannot be deleted.",
    hint: "Delete its children first, or add -r to zk delete.",
    zh: { meaning: "有子节点的节点不能删除。", hint: "先删除它的子节点，或给 zk delete 加上 -r。" },
    exitCode: exitCodes.conflict,
  },
  "SL-ZK-BAD-VERSION": {
    meaning: "Somebody changed the node since its version was read.",
    hint: "Read its version again, for example with zk stat, then retry with that version.",
    zh: { meaning: "读取版本之后，有人改过这个节点。", hint: "重新读取版本号（例如用 zk stat），再用这个版本号重试。" },
    exitCode: exitCodes.conflict,
  },
  "SL-ZK-EPHEMERAL-CHILDREN": {
    meaning: "The parent is ephemeral, and ephemeral nodes have no children.",
    hint: "Create the node under a persistent one.",
    zh: { meaning: "父节点是临时节点，临时节点不能有子节点。", hint: "在持久节点下面创建。" },
    exitCode: exitCodes.conflict,
  },
  "SL-ZK-NO-AUTH": {
    meaning: "The ACL of the node, or of its parent, does not grant this to you.",
    hint: "Authenticate as one of the identities in the ACL. For Storm's nodes, the zk commands do this for you if you leave --server out.",
    zh: {
      meaning: "节点或其父节点的 ACL 不允许你这样做。",
      hint: "用 ACL 里的某个身份认证。访问 Storm 的节点时，只要不写 --server，zk 命令就会自动认证。",
    },
    exitCode: exitCodes.access,
  },
  "SL-ZK-AUTH-FAILED": {
    meaning: "The server does not accept these credentials.",
    hint: "Check scheme, user and password.",
    zh: { meaning: "服务器不接受这个认证信息。", hint: "检查 scheme、用户名和密码。" },
    exitCode: exitCodes.access,
  },
  "SL-ZK-INVALID-ACL": {
    meaning: "The ACL is empty or malformed, or names a scheme that the server does not know.",
    hint: "Give an ACL such as world:anyone:cdrwa.",
    zh: { meaning: "ACL 是空的或写得不对，或用了服务器不认识的 scheme。", hint: "例如 world:anyone:cdrwa。" },
    exitCode: exitCodes.usage,
  },
  "SL-ZK-BAD-ARGUMENTS": {
    meaning: "A path starts with /, does not end with one, and has no empty, . or .. part.",
    hint: "Correct the path or the arguments.",
    zh: { meaning: "路径必须以 / 开头，不能以 / 结尾，中间不能有空的部分、. 或 ..。", hint: "改正路径或参数。" },
    exitCode: exitCodes.usage,
  },
  "SL-ZK-UNIMPLEMENTED": {
    meaning: "The server, its configuration or the chosen client library lacks this operation.",
    hint: "For TTL nodes set extendedTypesEnabled=true in zoo.cfg.",
    zh: {
      meaning: "服务器、它的配置或所用的客户端库不支持这个操作。",
      hint: "TTL 节点需要在 zoo.cfg 里设置 extendedTypesEnabled=true。",
    },
    exitCode: exitCodes.unsupported,
  },
  "SL-ZK-NO-WATCHER": {
    meaning: "This client has set no such watch on the node.",
    hint: "You need not do anything: a watch that has fired is gone already.",
    zh: { meaning: "这个客户端没有在节点上设过这样的 watch。", hint: "不需要做什么：已经触发过的 watch 会自动消失。" },
  },
  "SL-ZK-QUOTA": {
    meaning: "The node or one above it has a quota, and this would exceed it.",
    hint: "Raise the quota under /zookeeper/quota, or delete data.",
    zh: {
      meaning: "这次操作会超出该节点或其祖先节点的配额。",
      hint: "在 /zookeeper/quota 下提高配额，或删除一些数据。",
    },
  },
  "SL-ZK-READ-ONLY": {
    meaning: "The server has no quorum and serves reads only.",
    hint: "Start a majority of the servers.",
    zh: { meaning: "服务器没有 quorum，只能读。", hint: "启动过半数的服务器。" },
    exitCode: exitCodes.noCluster,
    retriable: true,
  },
  "SL-ZK-THROTTLED": {
    meaning: "The server has more requests than it can handle.",
    hint: "Try again later.",
    zh: { meaning: "服务器的请求太多，承受不了。", hint: "稍后再试。" },
    exitCode: exitCodes.refused,
    retriable: true,
  },
  "SL-ZK-SESSION-MOVED": {
    meaning: "The session was taken over through another connection.",
    hint: "Use the newer connection.",
    zh: { meaning: "会话已经转到另一个连接上。", hint: "使用较新的那个连接。" },
  },
  "SL-ZK-SESSION-EXPIRED": {
    meaning:
      "The session expired: client and servers lost touch for too long. The ephemeral nodes are gone, or go soon after the servers return.",
    hint: "Read the state again in the new session before you go on.",
    zh: {
      meaning:
        "会话已过期：客户端和服务器在超时时间内没有联系上。服务器会删除会话的临时节点：立即删除，或在恢复服务后不久删除。",
      hint: "在新的会话里重新读取状态，再做决定。",
    },
    exitCode: exitCodes.noCluster,
  },
  "SL-ZK-CONNECTION-LOSS": {
    meaning: "The connection broke before the answer came: the write may have happened or not.",
    hint: "Read what is there, then decide whether to write again.",
    zh: {
      meaning: "在应答到达之前连接断了：写入可能成功，也可能没有。",
      hint: "先读出现在的内容，再决定是否重新写入。",
    },
    exitCode: exitCodes.noCluster,
    retriable: true,
  },
  "SL-ZK-UNREACHABLE": {
    meaning: "No server answers there, or too few of them run for a majority.",
    hint: "storm-lab up   makes or starts a cluster; if yours runs, storm-lab doctor   looks for the cause; it also takes a zoo.cfg",
    zh: {
      meaning: "没有服务器应答，或运行中的服务器没有过半数。",
      hint: "用 storm-lab up 创建或启动集群；如果集群已在运行，用 storm-lab doctor 查找原因，后面也可以加上 zoo.cfg 的路径。",
    },
    exitCode: exitCodes.noCluster,
    retriable: true,
  },
  "SL-ZK-QUEUE-FULL": {
    meaning: "Requests come faster than the servers answer.",
    hint: "Await earlier requests first.",
    zh: { meaning: "发送请求的速度超过了服务器的处理速度。", hint: "先等前面的请求完成。" },
    exitCode: exitCodes.refused,
    retriable: true,
  },
  "SL-ZK-TOO-LARGE": {
    meaning: "A request may not exceed jute.maxbuffer, 1 MiB.",
    hint: "Store large values elsewhere and keep only their location in ZooKeeper.",
    zh: {
      meaning: "一个请求不能超过 jute.maxbuffer，即 1 MiB。",
      hint: "把大的数据存在别处，ZooKeeper 里只存它的位置。",
    },
    exitCode: exitCodes.usage,
  },
  "SL-ZK-ABORTED": {
    meaning: "The caller cancelled the call; a write that was sent may still happen.",
    hint: "Read the node to see whether the write happened.",
    zh: { meaning: "调用者放弃了这次调用；已经发出的写入仍可能执行。", hint: "读取节点，看写入是否已经执行。" },
    exitCode: exitCodes.interrupted,
  },
  "SL-ZK-CLOSED": {
    meaning: "The client was closed before or during the call.",
    hint: "Open a new client.",
    zh: { meaning: "客户端在调用之前或调用中被关闭了。", hint: "打开一个新的客户端。" },
  },
  "SL-ZK-CONNECT-STRING": {
    meaning: "Servers are listed as host:port,host:port. A root may follow, such as /app.",
    hint: "Write them like this: 127.0.0.1:2181,127.0.0.1:2182",
    zh: {
      meaning: "服务器要写成 主机:端口,主机:端口；后面可以加一个根路径，例如 /app。",
      hint: "这样写：127.0.0.1:2181,127.0.0.1:2182",
    },
    exitCode: exitCodes.usage,
  },
  "SL-ZK-REFUSED": {
    meaning: "The server answered with an error that has no code of its own here.",
    hint: "See the server's log.",
    zh: { meaning: "服务器返回了其他错误，storm-lab 没有为它单设错误码。", hint: "查看服务器的日志。" },
    exitCode: exitCodes.refused,
  },
} as const satisfies ErrorCodes & Readonly<Record<string, ClientErrorText>>;
