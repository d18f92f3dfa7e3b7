/** The message fragments that explain why tuples fail. */

/** The description of each of Storm's statistics windows. */
export const periodTexts = {
  "600": { en: "within ten minutes", zh: "十分钟内" },
  ":all-time": { en: "since the worker started", zh: "worker 启动以来" },
} as const;

/** The likely causes, each with the next step. */
export const causeTexts = {
  failed: {
    what: { en: "{bolt} fails them", zh: "是 {bolt} 让它们失败的" },
    next: {
      en: "look for fail() or a FailedException in {bolt}; to skip a bad tuple, ack it",
      zh: "在 {bolt} 里查找 fail() 或 FailedException；要跳过有问题的 tuple，请 ack 它",
    },
  },
  unacked: {
    what: { en: "probably {bolt} does not ack them", zh: "很可能是 {bolt} 没有 ack 它们" },
    next: {
      en: "call collector.ack(tuple) for every tuple in {bolt}, or extend BaseBasicBolt",
      zh: "在 {bolt} 里对每个 tuple 调用 collector.ack(tuple)，或者改为继承 BaseBasicBolt",
    },
  },
  slow: {
    what: { en: "probably {bolt} is too slow, so they time out", zh: "很可能是 {bolt} 太慢，导致它们超时" },
    next: {
      en: "set topology.max.spout.pending to {pending}, or give {bolt} more executors; replays may be counted twice",
      zh: "把 topology.max.spout.pending 设为 {pending}，或者给 {bolt} 增加 executor；重发的 tuple 可能已被重复计算",
    },
  },
  window: {
    what: { en: "probably they time out in a window of {bolt}", zh: "很可能是它们在 {bolt} 的窗口里等到了超时" },
    next: {
      en: "raise topology.message.timeout.secs above the time that a window stays open",
      zh: "把 topology.message.timeout.secs 调得比窗口保持打开的时间更长",
    },
  },
  restart: {
    what: { en: "probably they were in a worker that was restarted", zh: "很可能是它们所在的 worker 重启了" },
    next: { en: "check again when all workers are running", zh: "等所有 worker 都运行后再看一次" },
  },
  pause: {
    what: {
      en: "probably they timed out when {host} was suspended, or its clock jumped, for about {seconds} s",
      zh: "很可能是 {host} 被挂起（或时钟跳变）了约 {seconds} 秒，导致它们超时",
    },
    next: {
      en: "no setting needs to change for that; check your results, because replays may be counted twice",
      zh: "不需要为此修改配置；请核对结果，因为重发的 tuple 可能已被重复计算",
    },
  },
  timeout: {
    what: { en: "probably they time out while they wait in a queue", zh: "很可能是它们在队列里等到了超时" },
    next: {
      en: "set topology.max.spout.pending to {pending}, or raise topology.message.timeout.secs",
      zh: "把 topology.max.spout.pending 设为 {pending}，或者调大 topology.message.timeout.secs",
    },
  },
} as const;
