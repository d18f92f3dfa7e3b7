/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const transportErrorCodes: ErrorCodes = {
  "SL-TRANSPORT-FOREIGN": {
    meaning: "A worker of another topology sends tuples to this worker's port; they are refused and counted.",
    hint: "It ends when that worker reads the new assignment; if it goes on, check whether two clusters share a port.",
    zh: {
      meaning: "另一个 topology 的 worker 把 tuple 发到了这个 worker 的端口；这些 tuple 被拒绝并计数。",
      hint: "那个 worker 读到新的分配后就会停止；如果一直这样，看是不是两个集群用了同一个端口。",
    },
  },
  "SL-TRANSPORT-LINK": {
    meaning: "A link to another worker cannot send. The cause is not that the other worker is down.",
    hint: "Let the worker restart, and look at the cause in its log.",
    zh: {
      meaning: "无法向另一个 worker 发送数据，而且原因不是对方没有运行。",
      hint: "让 worker 重新启动，并在它的日志里查看原因。",
    },
  },
  "SL-ZEROMQ-LOAD": {
    meaning: "ZeroMQ's native part cannot be loaded, so that two workers cannot exchange tuples.",
    hint: "Run on Linux with glibc 2.25 or newer (or macOS), or keep the topology in one worker.",
    zh: {
      meaning: "无法加载 ZeroMQ 的原生模块，两个 worker 因此不能交换 tuple。",
      hint: "在 glibc 2.25 或更新的 Linux（或 macOS）上运行，或让 topology 只用一个 worker。",
    },
  },
};
