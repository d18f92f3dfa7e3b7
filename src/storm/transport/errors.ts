/** Defines the errors that an endpoint reports. */
import { defineError, exitCodes, getErrorMessage, suggest } from "../../platform/base/index.ts";

export const foreignFrameError = defineError({
  code: "SL-TRANSPORT-FOREIGN",
  meaning: {
    en: "A worker from another topology is sending tuples to this worker's port. The tuples are rejected and counted.",
    zh: "另一个 topology 的 worker 把 tuple 发到了这个 worker 的端口；这些 tuple 被拒绝并计数。",
  },
  hint: suggest(
    {
      en: "Wait a minute. If the problem persists, two clusters may be sharing a port. Run `{0}` to list the clusters.",
      zh: "请等待一分钟。如果问题仍然存在，可能是两个集群共用了同一端口。运行 `{0}` 查看集群列表。",
    },
    "storm-lab clusters",
  ),
  describe: (sender: number) => ({
    what: {
      en: `Worker ${sender} from another topology is sending tuples to this worker; they are being rejected.`,
      zh: `另一个 topology 的 worker ${sender} 正在向当前 worker 发送 tuple，已被拒绝`,
    },
    why: {
      en: "That topology previously used this port, and its workers have not received the new assignment yet.",
      zh: "该 topology 之前使用过此端口，其 worker 尚未收到新的分配",
    },
  }),
});

export const brokenLinkError = defineError({
  code: "SL-TRANSPORT-LINK",
  meaning: {
    en: "Data cannot be sent to another worker, for a reason other than that worker being down.",
    zh: "无法向另一个 worker 发送数据，而且原因不是对方没有运行。",
  },
  hint: suggest(
    {
      en: "If the problem persists, kill the workers so that their supervisors restart them: {0}",
      zh: "如果反复出现，杀掉这些 worker；supervisor 会重新启动它们：{0}",
    },
    "storm-lab fault kill worker",
  ),
  describe: (peer: number, address: string, cause: unknown) => ({
    what: {
      en: `Cannot send to worker ${peer} at ${address}: ${getErrorMessage(cause)}.`,
      zh: `无法向 ${address} 上的 worker ${peer} 发送数据：${getErrorMessage(cause)}`,
    },
    why: { en: "The address is incorrect, or the messaging library failed.", zh: "地址不正确，或消息库发生错误" },
    cause,
  }),
});

export const zeromqUnavailableError = defineError({
  code: "SL-ZEROMQ-LOAD",
  meaning: {
    en: "The ZeroMQ native module cannot be loaded, so workers cannot exchange tuples.",
    zh: "无法加载 ZeroMQ 的原生模块，两个 worker 因此不能交换 tuple。",
  },
  hint: {
    en: "Run on macOS or on Linux with glibc 2.25 or later, or set topology.workers to 1, because a single worker does not need ZeroMQ.",
    zh: "在 glibc 2.25 或更新的 Linux（或 macOS）上运行，或把 topology.workers 设为 1：只有一个 worker 时不需要 ZeroMQ",
  },
  exitCode: exitCodes.unsupported,
  describe: (cause: unknown) => ({
    what: {
      en: `Cannot load the ZeroMQ native module: ${getErrorMessage(cause)}.`,
      zh: `无法加载 ZeroMQ 原生模块：${getErrorMessage(cause)}`,
    },
    why: {
      en: "The module is missing, was not built for this platform, or requires a newer C library.",
      zh: "该模块缺失、不适用于当前平台，或需要更高版本的 C 库",
    },
    cause,
  }),
});
