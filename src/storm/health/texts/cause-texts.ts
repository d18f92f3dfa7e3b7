/** The message fragments that explain why tuples fail. */

/** The description of each of Storm's statistics windows. */
export const periodTexts = {
  "600": { en: "in the last 10 minutes", zh: "最近 10 分钟内" },
  ":all-time": { en: "since the worker started", zh: "worker 启动以来" },
} as const;

/** A Java worker samples its tuples. The first form marks a count inside parentheses, and the second a whole clause. */
export const sampledText = { en: "an estimated {count}", zh: "估计有 {count}" } as const;
export const samplingNote = { en: " (estimated from Storm's samples)", zh: "（根据 Storm 的抽样估算）" } as const;

/** Added to a cause if the failures have stopped. */
export const lastFailureText = {
  en: "{cause}; the last failure was {seconds} s ago",
  zh: "{cause}；最近一次失败在 {seconds} 秒前",
} as const;

/** Added to a cause that concerns only some of the failures. */
export const shareText = { en: "{cause} ({count} of them)", zh: "{cause}（指其中 {count} 个）" } as const;

const tooSlow = {
  en: 'bolt "{bolt}" was probably too slow, so they timed out',
  zh: "很可能是 {bolt} 处理太慢，导致 tuple 超时",
} as const;
/** A shuffle grouping keeps to the sender's worker until a queue is nearly full, which may outlast the timeout. */
const moreExecutors = {
  en: "give {bolt} more executors (with several workers, also set topology.disable.loadaware.messaging to true)",
  zh: "给 {bolt} 增加 executor（有多个 worker 时，还需把 topology.disable.loadaware.messaging 设为 true）",
} as const;
const whenRunning = { en: "check again when all workers are running", zh: "请在所有 worker 都运行后再次检查" } as const;

/** The causes for which the counters have evidence, each with the next step. */
export const causeTexts = {
  failed: {
    what: { en: 'bolt "{bolt}" failed them', zh: "这些 tuple 被 {bolt} 标记为失败" },
    next: {
      en: "look for fail() or a FailedException in {bolt}; to skip a bad tuple, ack it",
      zh: "在 {bolt} 里查找 fail() 或 FailedException；要跳过有问题的 tuple，请 ack 它",
    },
  },
  failedByUnknown: {
    what: { en: "a bolt failed them", zh: "这些 tuple 被某个 bolt 标记为失败" },
    next: {
      en: "look for fail() or a FailedException in your bolts; to skip a bad tuple, ack it",
      zh: "在各个 bolt 里查找 fail() 或 FailedException；要跳过有问题的 tuple，请 ack 它",
    },
  },
  unacked: {
    what: { en: 'bolt "{bolt}" probably did not ack them', zh: "很可能是 {bolt} 没有 ack 这些 tuple" },
    next: {
      en: "call collector.ack(tuple) for every tuple in {bolt}, or extend BaseBasicBolt",
      zh: "在 {bolt} 里对每个 tuple 调用 collector.ack(tuple)，或者改为继承 BaseBasicBolt",
    },
  },
  slow: {
    what: tooSlow,
    next: {
      en: `set topology.max.spout.pending to {pending}, or ${moreExecutors.en}; replays may be counted twice`,
      zh: `把 topology.max.spout.pending 设为 {pending}，或者${moreExecutors.zh}；重发的 tuple 可能已被重复计算`,
    },
  },
  slowWithWindow: {
    what: tooSlow,
    next: {
      en: `${moreExecutors.en}, or raise topology.message.timeout.secs; replays may be counted twice`,
      zh: `${moreExecutors.zh}，或者调大 topology.message.timeout.secs；重发的 tuple 可能已被重复计算`,
    },
  },
  error: {
    what: { en: '"{bolt}" reported an error in the same period', zh: "同一时段内 {bolt} 报告了错误" },
    next: {
      en: "fix that error first, and then check your results, because replays may be counted twice",
      zh: "请先修复该错误，然后核对结果，因为重发的 tuple 可能已被重复计算",
    },
  },
  missing: {
    what: { en: "some of the topology's executors are not reporting", zh: "该 topology 有部分 executor 没有上报状态" },
    next: whenRunning,
  },
  window: {
    what: {
      en: 'they probably timed out in a window of bolt "{bolt}"',
      zh: "很可能是 tuple 在 {bolt} 的窗口中等待超时",
    },
    next: {
      en: "set topology.message.timeout.secs higher than the time that a window stays open",
      zh: "把 topology.message.timeout.secs 调得比窗口保持打开的时间更长",
    },
  },
  restart: {
    what: { en: "a worker was restarted in the same period", zh: "同一时段内有 worker 重启" },
    next: whenRunning,
  },
  pause: {
    what: {
      en: "they probably timed out when {host} was suspended, or its clock jumped, for about {seconds} s",
      zh: "很可能是 {host} 被挂起（或时钟跳变）了约 {seconds} 秒，导致 tuple 超时",
    },
    next: {
      en: "no settings need to change, but check your results, because replays may be counted twice",
      zh: "不需要为此修改配置；请核对结果，因为重发的 tuple 可能已被重复计算",
    },
  },
  lostNode: {
    what: {
      en: "{node} is down or cut off, and the topology has lost a worker in the same period",
      zh: "{node} 已宕机或断网，且该 topology 在同一时段内失去了 worker",
    },
    next: {
      en: "bring {node} back, and then check your results, because replays may be counted twice; no settings need to change",
      zh: "请先恢复 {node}，然后核对结果，因为重发的 tuple 可能已被重复计算；不需要修改配置",
    },
  },
  unknown: {
    what: { en: "the cause is unknown", zh: "原因不明" },
    next: {
      en: "look for warnings in the workers' logs, and check your results, because replays may be counted twice",
      zh: "请在 worker 日志中查找警告，并核对结果，因为重发的 tuple 可能已被重复计算",
    },
  },
  timeout: {
    what: { en: "they probably timed out while waiting in a queue", zh: "很可能是 tuple 在队列中等待超时" },
    next: {
      en: "set topology.max.spout.pending to {pending}, or raise topology.message.timeout.secs",
      zh: "把 topology.max.spout.pending 设为 {pending}，或者调大 topology.message.timeout.secs",
    },
  },
} as const;
