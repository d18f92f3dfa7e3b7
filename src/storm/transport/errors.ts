/** Defines the errors that an endpoint reports. */
import { defineError, exitCodes, getErrorMessage, suggest } from "../../platform/base/index.ts";

export const foreignFrameError = defineError({
  code: "SL-TRANSPORT-FOREIGN",
  meaning: {
    en: "A worker of another topology sends tuples to this worker's port; they are refused and counted.",
    zh: "另一个 topology 的 worker 把 tuple 发到了这个 worker 的端口；这些 tuple 被拒绝并计数。",
  },
  hint: suggest(
    {
      en: "Wait a minute. If it continues, two clusters may share a port. This lists them: {0}",
      zh: "等一分钟。如果一直这样，可能有两个集群共用一个端口。这条命令列出它们：{0}",
    },
    "storm-lab clusters",
  ),
  describe: (sender: number) => ({
    what: {
      en: `Worker ${sender} of another topology sends tuples to this worker; they are refused.`,
      zh: `另一个 topology 的 worker ${sender} 在向这个 worker 发送 tuple；它们被拒绝了`,
    },
    why: {
      en: "That topology used this port before, and its workers do not know the new assignment yet.",
      zh: "那个 topology 以前用过这个端口，它的 worker 还不知道新的分配",
    },
  }),
});

export const brokenLinkError = defineError({
  code: "SL-TRANSPORT-LINK",
  meaning: {
    en: "A link to another worker cannot send, for a reason other than that worker being down.",
    zh: "无法向另一个 worker 发送数据，而且原因不是对方没有运行。",
  },
  hint: suggest(
    {
      en: "If this repeats, kill the workers; their supervisors start them again: {0}",
      zh: "如果反复出现，杀掉这些 worker；supervisor 会重新启动它们：{0}",
    },
    "storm-lab fault kill worker",
  ),
  describe: (peer: number, address: string, cause: unknown) => ({
    what: {
      en: `The link to worker ${peer} at ${address} cannot send: ${getErrorMessage(cause)}.`,
      zh: `到 ${address} 上的 worker ${peer} 的连接无法发送：${getErrorMessage(cause)}`,
    },
    why: { en: "The address is wrong, or the messaging library has failed.", zh: "地址不对，或者消息库出错了" },
    cause,
  }),
});

export const zeromqUnavailableError = defineError({
  code: "SL-ZEROMQ-LOAD",
  meaning: {
    en: "ZeroMQ's native part cannot be loaded, so that two workers cannot exchange tuples.",
    zh: "无法加载 ZeroMQ 的原生模块，两个 worker 因此不能交换 tuple。",
  },
  hint: {
    en: "Run on Linux with glibc 2.25 or newer (or macOS), or set topology.workers to 1: one worker needs no ZeroMQ.",
    zh: "在 glibc 2.25 或更新的 Linux（或 macOS）上运行，或把 topology.workers 设为 1：只有一个 worker 时不需要 ZeroMQ",
  },
  exitCode: exitCodes.unsupported,
  describe: (cause: unknown) => ({
    what: {
      en: `ZeroMQ's native part cannot be loaded: ${getErrorMessage(cause)}.`,
      zh: `无法加载 ZeroMQ 的原生部分：${getErrorMessage(cause)}`,
    },
    why: {
      en: "It is not built for this platform, the file is missing, or it needs a newer C library.",
      zh: "它不是为这个平台构建的，文件缺失，或者它需要更新的 C 库",
    },
    cause,
  }),
});
