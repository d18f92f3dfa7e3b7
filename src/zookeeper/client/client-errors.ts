/**
 * Turns every error of a ZooKeeper client into a StormLabError:
 * the protocol's error numbers, and the client's own errors.
 */

import {
  defineError,
  type ErrorCode,
  type ErrorFactory,
  exitCodes,
  type StormLabError,
} from "../../platform/base/index.ts";
import { errorCode, getErrorName } from "../../platform/wire/zookeeper/index.ts";

export const zkNoNodeError = defineError({
  code: "SL-ZK-NO-NODE",
  meaning: {
    en: "The node or its parent does not exist: it was never created, or it was deleted.",
    zh: "节点或其父节点不存在：从未创建，或已被删除。",
  },
  hint: {
    en: "Check the path, or run `storm-lab zk ls / -R` to list all nodes. Use `zk create -p` to create missing parents.",
    zh: "请检查路径，或运行 `storm-lab zk ls / -R` 列出所有节点。使用 `zk create -p` 可自动创建缺少的父节点。",
  },
  exitCode: exitCodes.refused,
});

const zkNodeExistsError = defineError({
  code: "SL-ZK-NODE-EXISTS",
  meaning: { en: "The node already exists.", zh: "节点已存在。" },
  hint: {
    en: "Choose another path, or change the node's data with `zk set`.",
    zh: "请改用其他路径，或用 `zk set` 修改该节点的数据。",
  },
  exitCode: exitCodes.conflict,
});

const zkNotEmptyError = defineError({
  code: "SL-ZK-NOT-EMPTY",
  meaning: { en: "A node with children cannot be deleted.", zh: "有子节点的节点不能删除。" },
  hint: { en: "Delete its children first, or use `zk delete -r`.", zh: "请先删除其子节点，或使用 `zk delete -r`。" },
  exitCode: exitCodes.conflict,
});

const zkBadVersionError = defineError({
  code: "SL-ZK-BAD-VERSION",
  meaning: { en: "The node was modified after its version was read.", zh: "读取版本号之后，该节点已被修改。" },
  hint: {
    en: "Read the version again, for example with `zk stat`, then retry with that version.",
    zh: "重新读取版本号（例如用 zk stat），再用这个版本号重试。",
  },
  exitCode: exitCodes.conflict,
});

const zkEphemeralChildrenError = defineError({
  code: "SL-ZK-EPHEMERAL-CHILDREN",
  meaning: {
    en: "The parent is ephemeral, and ephemeral nodes cannot have children.",
    zh: "父节点是临时节点，临时节点不能有子节点。",
  },
  hint: { en: "Create the node under a persistent node.", zh: "请在持久节点下创建该节点。" },
  exitCode: exitCodes.conflict,
});

const zkNoAuthError = defineError({
  code: "SL-ZK-NO-AUTH",
  meaning: {
    en: "The ACL of the node or its parent does not allow this operation.",
    zh: "节点或其父节点的 ACL 不允许此操作。",
  },
  hint: {
    en: `Authenticate as one of the identities in the ACL. For Storm's nodes, the zk commands do this automatically if \
you omit --server.`,
    zh: "用 ACL 里的某个身份认证。访问 Storm 的节点时，只要不写 --server，zk 命令就会自动认证。",
  },
  exitCode: exitCodes.access,
});

export const zkAuthFailedError = defineError({
  code: "SL-ZK-AUTH-FAILED",
  meaning: { en: "The server rejected the credentials.", zh: "服务器拒绝了该凭据。" },
  hint: { en: "Check the scheme, user name and password.", zh: "检查 scheme、用户名和密码。" },
  exitCode: exitCodes.access,
});

const zkInvalidAclError = defineError({
  code: "SL-ZK-INVALID-ACL",
  meaning: {
    en: "The ACL is empty or malformed, or uses a scheme that the server does not support.",
    zh: "ACL 为空、格式错误，或使用了服务器不支持的 scheme。",
  },
  hint: { en: "Use an ACL such as world:anyone:cdrwa.", zh: "请使用形如 world:anyone:cdrwa 的 ACL。" },
  exitCode: exitCodes.usage,
});

export const zkBadArgumentsError = defineError({
  code: "SL-ZK-BAD-ARGUMENTS",
  meaning: {
    en: 'A path must start with /, must not end with /, and must not contain empty, "." or ".." segments.',
    zh: "路径必须以 / 开头，不能以 / 结尾，中间不能有空的部分、. 或 ..。",
  },
  hint: { en: "Correct the path or the arguments.", zh: "改正路径或参数。" },
  exitCode: exitCodes.usage,
});

export const zkUnimplementedError = defineError({
  code: "SL-ZK-UNIMPLEMENTED",
  meaning: {
    en: "The server, its configuration or the chosen client library does not support this operation.",
    zh: "服务器、它的配置或所用的客户端库不支持这个操作。",
  },
  hint: {
    en: "Use a newer ZooKeeper. TTL nodes also need extendedTypesEnabled=true in zoo.cfg.",
    zh: "换用较新的 ZooKeeper。TTL 节点还需要在 zoo.cfg 里设置 extendedTypesEnabled=true。",
  },
  exitCode: exitCodes.unsupported,
});

const zkNoWatcherError = defineError({
  code: "SL-ZK-NO-WATCHER",
  meaning: { en: "This client has no such watch on the node.", zh: "当前客户端未在该节点上设置此 watch。" },
  hint: {
    en: "No action is needed: a watch is removed automatically after it fires.",
    zh: "无需处理：watch 触发后会自动移除。",
  },
  exitCode: exitCodes.refused,
});

const zkQuotaError = defineError({
  code: "SL-ZK-QUOTA",
  meaning: {
    en: "The operation would exceed the quota of the node or one of its ancestors.",
    zh: "这次操作会超出该节点或其祖先节点的配额。",
  },
  hint: {
    en: "Raise the quota under /zookeeper/quota, or delete data.",
    zh: "在 /zookeeper/quota 下提高配额，或删除一些数据。",
  },
  exitCode: exitCodes.refused,
});

const zkReadOnlyError = defineError({
  code: "SL-ZK-READ-ONLY",
  meaning: { en: "The server has no quorum and is in read-only mode.", zh: "可用服务器未过半，该服务器处于只读模式。" },
  hint: { en: "Start a majority of the servers.", zh: "启动过半数的服务器。" },
  exitCode: exitCodes.noCluster,
  retriable: true,
});

const zkThrottledError = defineError({
  code: "SL-ZK-THROTTLED",
  meaning: { en: "The server has more requests than it can handle.", zh: "请求量超出了服务器的处理能力。" },
  hint: { en: "Try again later.", zh: "稍后再试。" },
  exitCode: exitCodes.refused,
  retriable: true,
});

const zkSessionMovedError = defineError({
  code: "SL-ZK-SESSION-MOVED",
  meaning: { en: "The session was moved to another connection.", zh: "会话已经转到另一个连接上。" },
  hint: { en: "Use the newer connection.", zh: "使用较新的那个连接。" },
  exitCode: exitCodes.refused,
});

export const zkSessionExpiredError = defineError({
  code: "SL-ZK-SESSION-EXPIRED",
  meaning: {
    en:
      "The session expired because the client was out of contact with the servers for too long. Its ephemeral nodes " +
      "have been deleted, or will be soon after the servers recover.",
    zh: "会话已过期：客户端和服务器在超时时间内没有联系上。服务器会删除会话的临时节点：立即删除，或在恢复服务后不久删除。",
  },
  hint: {
    en: "Read the state again in the new session before you continue.",
    zh: "请先在新会话中重新读取状态，再继续操作。",
  },
  exitCode: exitCodes.noCluster,
});

export const zkConnectionLossError = defineError({
  code: "SL-ZK-CONNECTION-LOSS",
  meaning: {
    en: "The connection was lost before the response arrived, so the write may or may not have been applied.",
    zh: "收到响应之前连接已断开，写入可能已生效，也可能未生效。",
  },
  hint: { en: "Read the node, then decide whether to retry the write.", zh: "先读出现在的内容，再决定是否重新写入。" },
  exitCode: exitCodes.noCluster,
  retriable: true,
});

export const zkUnreachableError = defineError({
  code: "SL-ZK-UNREACHABLE",
  meaning: {
    en: "No server is responding at that address, or too few servers are running to form a quorum.",
    zh: "没有服务器应答，或运行中的服务器没有过半数。",
  },
  hint: {
    en: `run \`storm-lab up\` to create or start a cluster; if yours is already running, run \`storm-lab doctor\` \
(optionally with a zoo.cfg) to find the cause`,
    zh: "请运行 `storm-lab up` 创建或启动集群；如果集群已在运行，请运行 `storm-lab doctor`（可附加 zoo.cfg 的路径）查找原因。",
  },
  exitCode: exitCodes.noCluster,
  retriable: true,
});

export const zkQueueFullError = defineError({
  code: "SL-ZK-QUEUE-FULL",
  meaning: {
    en: "Requests are being made faster than the servers can respond.",
    zh: "发送请求的速度超过了服务器的处理速度。",
  },
  hint: { en: "Await earlier requests first.", zh: "先等前面的请求完成。" },
  exitCode: exitCodes.refused,
  retriable: true,
});

export const zkTooLargeError = defineError({
  code: "SL-ZK-TOO-LARGE",
  meaning: {
    en: "A request must not exceed jute.maxbuffer (1 MiB).",
    zh: "一个请求不能超过 jute.maxbuffer，即 1 MiB。",
  },
  hint: {
    en: "Store large values elsewhere and keep only their location in ZooKeeper.",
    zh: "把大的数据存在别处，ZooKeeper 里只存它的位置。",
  },
  exitCode: exitCodes.usage,
});

export const zkAbortedError = defineError({
  code: "SL-ZK-ABORTED",
  meaning: {
    en: "The caller cancelled the call. A write that was already sent may still be applied.",
    zh: "调用者放弃了这次调用；已经发出的写入仍可能执行。",
  },
  hint: { en: "Read the node to see whether the write was applied.", zh: "读取节点，看写入是否已经执行。" },
  exitCode: exitCodes.interrupted,
});

export const zkClosedError = defineError({
  code: "SL-ZK-CLOSED",
  meaning: { en: "The client was closed before or during the call.", zh: "客户端在调用之前或调用中被关闭了。" },
  hint: { en: "Open a new client.", zh: "打开一个新的客户端。" },
  exitCode: exitCodes.refused,
});

export const zkConnectStringError = defineError({
  code: "SL-ZK-CONNECT-STRING",
  meaning: {
    en: "Servers must be listed as host:port,host:port, optionally followed by a root path such as /app.",
    zh: "服务器要写成 主机:端口,主机:端口；后面可以加一个根路径，例如 /app。",
  },
  hint: { en: "Use this format: 127.0.0.1:2181,127.0.0.1:2182", zh: "请使用以下格式：127.0.0.1:2181,127.0.0.1:2182" },
  exitCode: exitCodes.usage,
});

const zkRefusedError = defineError({
  code: "SL-ZK-REFUSED",
  meaning: {
    en: "The server returned an error for which storm-lab has no specific code.",
    zh: "服务器返回了其他错误，storm-lab 没有为它单设错误码。",
  },
  hint: { en: "Check the server log.", zh: "查看服务器的日志。" },
  exitCode: exitCodes.refused,
});

/** Returns the error for an `errorCode` of the server. `call` and `path` name the request: `create` and `/a`. */
export function serverError(error: number, call: string, path?: string): StormLabError {
  const what = path === undefined ? call : `${call} ${path}`;
  return getErrorFactory(error)({
    details: path === undefined ? {} : { path },
    what: {
      en: `ZooKeeper rejected ${what}: ${getErrorName(error)} (${error})`,
      zh: `ZooKeeper 拒绝了 ${what}：${getErrorName(error)}（${error}）`,
    },
  });
}

/** Returns the code for an `errorCode`, for results that contain errors as values. */
export function toClientErrorCode(error: number): ErrorCode {
  return getErrorFactory(error).code;
}

function getErrorFactory(error: number): ErrorFactory {
  return byNumber.get(error) ?? zkRefusedError;
}

const byNumber: ReadonlyMap<number, ErrorFactory> = new Map([
  [errorCode.noNode, zkNoNodeError],
  [errorCode.nodeExists, zkNodeExistsError],
  [errorCode.notEmpty, zkNotEmptyError],
  [errorCode.badVersion, zkBadVersionError],
  [errorCode.noChildrenForEphemerals, zkEphemeralChildrenError],
  [errorCode.noAuth, zkNoAuthError],
  [errorCode.authFailed, zkAuthFailedError],
  [errorCode.invalidAcl, zkInvalidAclError],
  [errorCode.badArguments, zkBadArgumentsError],
  [errorCode.unimplemented, zkUnimplementedError],
  [errorCode.noWatcher, zkNoWatcherError],
  [errorCode.quotaExceeded, zkQuotaError],
  [errorCode.notReadOnly, zkReadOnlyError],
  [errorCode.throttledOp, zkThrottledError],
  [errorCode.sessionMoved, zkSessionMovedError],
  [errorCode.sessionExpired, zkSessionExpiredError],
  [errorCode.connectionLoss, zkConnectionLossError],
]);
