/** Where windowed bolts differ from Apache Storm's. */
import type { DifferenceGroup } from "./difference.ts";

export const windowDifferences: DifferenceGroup = {
  title: { en: "Windows", zh: "窗口" },
  rows: [
    {
      id: "slower-input",
      when: {
        en:
          "In an event-time window, a tuple arrives after another tuple whose timestamp is past the window's end by more " +
          "than the lag. This happens when one input is ahead of another.",
        zh: "在事件时间窗口里，一个 tuple 排在另一个 tuple 之后到达，而后者超出窗口终点的时间大于 lag。一个输入领先于另一个时就会这样。",
      },
      storm: {
        en: "The tuple is missing from that window. It is not treated as late, and it is acked.",
        zh: "这个 tuple 不在那个窗口里。它不算迟到，而且会被 ack。",
      },
      stormLab: { en: "The tuple is included in its window.", zh: "这个 tuple 在它的窗口里。" },
      reason: { en: "Data should never be lost silently.", zh: "数据不应静默丢失。" },
      isTrap: true,
    },
    {
      id: "slowest-partition",
      when: {
        en: "The tuples of an event-time window come from several files, partitions or tasks, each of them in order.",
        zh: "事件时间窗口的 tuple 来自多个文件、分区或 task，各自都是有序的。",
      },
      storm: {
        en: "The watermark follows the fastest of them, so the tuples of the others are dropped as late. A silent input stream stops it.",
        zh: "watermark 跟随其中最快的一个，其余的 tuple 因迟到被丢弃。某个输入 stream 没有数据时，watermark 会停住。",
      },
      stormLab: {
        en: "The watermark follows the slowest one that is not idle.",
        zh: "watermark 跟随未空闲的分区中最慢的一个。",
      },
      reason: { en: "Parallelism should not change a result.", zh: "并行度不应改变结果。" },
      isTrap: true,
    },
    {
      id: "failed-result",
      when: { en: "A result of an event-time window fails.", zh: "事件时间窗口的某个结果处理失败。" },
      storm: {
        en: "The window's tuples fail. Their replays are late, so the result is lost.",
        zh: "窗口里的 tuple 全部失败。它们重发时已经迟到，所以这个结果丢失。",
      },
      stormLab: {
        en: "The windowed bolt emits the result again, and its tuples don't fail.",
        zh: "窗口 bolt 再次发出这个结果，窗口里的 tuple 不会失败。",
      },
      reason: { en: "One failure in a sink should not lose a window.", zh: "下游的一次失败不应导致整个窗口丢失。" },
      isTrap: true,
    },
    {
      id: "lone-future-timestamp",
      when: {
        en: "One timestamp is ahead of all others by more than a minute plus the lag, or is the only one so far.",
        zh: "某个时间戳比其他所有时间戳都超前一分钟以上（另加 lag），或者是目前唯一的时间戳。",
      },
      storm: {
        en: "It moves the watermark, so all later tuples with correct timestamps are dropped as late.",
        zh: "它会推动 watermark，之后时间戳正确的 tuple 全部因迟到被丢弃。",
      },
      stormLab: {
        en: "It moves the watermark only if the next, different timestamp is also that far ahead.",
        zh: "只有下一个不同的时间戳也同样超前时，它才会推动 watermark。",
      },
      reason: { en: "One bad record should not discard the rest.", zh: "一条错误的记录不应导致其余数据被丢弃。" },
      isTrap: true,
    },
    {
      id: "window-outlasts-timeout",
      when: {
        en: "A quiet stream leaves a count-based or event-time window open for longer than the message timeout.",
        zh: "没有新数据，按个数或按事件时间的窗口超过消息超时时间仍未关闭。",
      },
      storm: {
        en: "The window's tuples time out, and their replays enter the window again.",
        zh: "窗口里的 tuple 超时，重发后再次进入窗口。",
      },
      stormLab: { en: "The window resets the timeouts of its tuples.", zh: "窗口会重置其中 tuple 的超时计时。" },
      reason: { en: "Nothing has failed, so nothing should count twice.", zh: "没有发生故障，就不应重复计数。" },
      isTrap: true,
    },
    {
      id: "sliding-window-restart",
      when: {
        en: "A task with sliding event-time windows restarts.",
        zh: "使用事件时间滑动窗口的 task 重启了。",
      },
      storm: {
        en: "It emits finished windows again, with only the replayed tuples.",
        zh: "已经完成的窗口会再次发出，但只包含重发的 tuple。",
      },
      stormLab: { en: "It skips those windows.", zh: "跳过这些窗口。" },
      reason: {
        en: "A sink that overwrites by window would replace a right value with a smaller one.",
        zh: "否则，按窗口覆盖写入时，正确的值会被偏小的值替换。",
      },
      isTrap: true,
    },
    {
      id: "expired-after-pause",
      when: { en: "Tuples expire and leave the window empty.", zh: "tuple 过期后窗口变为空。" },
      storm: { en: "They never appear in `getExpired()`.", zh: "它们永远不会出现在 `getExpired()` 里。" },
      stormLab: {
        en: "They appear in the next window's `getExpired()`.",
        zh: "它们在下一个窗口的 `getExpired()` 里。",
      },
      reason: { en: "A running sum would otherwise stay too high permanently.", zh: "否则累计的和会一直偏高。" },
      isTrap: true,
    },
    {
      id: "time-at-watermark",
      when: { en: "A window ends exactly at the watermark.", zh: "窗口恰好在 watermark 处结束。" },
      storm: {
        en: "It evaluates the window immediately. A later tuple with the same timestamp is not late but misses the window.",
        zh: "立即计算这个窗口。之后到达的同一时间的 tuple 不算迟到，却错过了这个窗口。",
      },
      stormLab: { en: "It waits until the watermark has passed that time.", zh: "等到 watermark 越过这个时间。" },
      reason: {
        en: "A tuple that arrives within the allowed lag belongs in its window.",
        zh: "在 lag 允许范围内到达的 tuple 应该属于它的窗口。",
      },
      isTrap: true,
    },
    {
      id: "slide-equal-times",
      when: {
        en: "An event-time window slides by count, and some tuples have equal timestamps.",
        zh: "事件时间窗口按个数滑动，而有些 tuple 的时间相同。",
      },
      storm: {
        en:
          "It converts each slide to a timestamp, so it may emit the same window twice or fail to count a tuple. " +
          "Count-based windows then lag behind.",
        zh: "把每次滑动换算成一个时间。所以同一个窗口可能出现两次，或者某个 tuple 没有被计数。按个数的窗口此后会一直落后。",
      },
      stormLab: {
        en: "It counts each tuple once, and a window ends with the tuple that completes the slide.",
        zh: "每个 tuple 计数一次，窗口在凑满滑动间隔的那个 tuple 处结束。",
      },
      reason: {
        en: "A slide of N tuples should add N new tuples.",
        zh: "滑动 N 个 tuple，就应该有 N 个新的 tuple。",
      },
      isTrap: true,
    },
    {
      id: "window-order",
      when: { en: "Timestamped tuples arrive out of order.", zh: "自带时间的 tuple 乱序到达。" },
      storm: {
        en: "A window holds them in arrival order. A count-based length or slide also counts them in that order.",
        zh: "窗口按到达的顺序排列它们。按个数的长度和滑动间隔也按这个顺序计数。",
      },
      stormLab: { en: "It sorts them by timestamp.", zh: "按时间戳排序。" },
      reason: {
        en: "The same tuples should produce the same windows, regardless of their arrival order within the lag.",
        zh: "只要在 lag 之内，同样的 tuple 不论以什么顺序到达，都应该构成同样的窗口。",
      },
    },
    {
      id: "time-before-1970",
      when: { en: "A tuple's timestamp is 0 or negative.", zh: "tuple 自带的时间小于或等于 0。" },
      storm: {
        en: "A negative timestamp is treated as late. A count-based slide does not count a tuple with timestamp 0.",
        zh: "小于 0 的时间算迟到。按个数滑动时，时间为 0 的 tuple 不被计数。",
      },
      stormLab: { en: "It treats these timestamps like any others.", zh: "这些时间和其他时间一样处理。" },
      reason: {
        en: "Small examples often start at 0, and data may predate 1970.",
        zh: "小例子常常从 0 开始，数据也可能早于 1970 年。",
      },
    },
    {
      id: "watermark-interval",
      when: { en: "A bolt calls `withWatermarkInterval`.", zh: "bolt 调用 `withWatermarkInterval`。" },
      storm: {
        en: "The call has no effect. The interval can be set only in the topology configuration.",
        zh: "这个调用不起作用。只有整个 topology 的配置能设置这个间隔。",
      },
      stormLab: { en: "The call sets the interval.", zh: "这个调用会设置间隔。" },
      reason: { en: "Storm's documentation says that it does.", zh: "Storm 的文档就是这样写的。" },
    },
    {
      id: "window-without-new-tuples",
      when: {
        en: "A count-based window slides by time, and no new tuple has arrived.",
        zh: "按个数的窗口按时间滑动，而没有新的 tuple 到达。",
      },
      storm: { en: "It evaluates the same tuples again at each slide.", zh: "每次滑动都把同样的 tuple 再计算一遍。" },
      stormLab: { en: "It waits for a new tuple.", zh: "等待新的 tuple。" },
      reason: { en: "A local run would otherwise never finish.", zh: "否则本地运行永远不会结束。" },
    },
    {
      id: "window-ack-time",
      when: { en: "A tuple can no longer be part of any window.", zh: "某个 tuple 不会再属于任何窗口。" },
      storm: {
        en: "It acks the tuple when the next window ends, or during the cleanup that runs every hundred tuples.",
        zh: "在下一个窗口结束时，或每一百个 tuple 清理一次时，才 ack 这个 tuple。",
      },
      stormLab: { en: "It acks the tuple immediately.", zh: "立即 ack 这个 tuple。" },
      reason: {
        en: "In a quiet stream, the tuple would otherwise time out and be counted again.",
        zh: "否则在没有新数据的 stream 里，这个 tuple 会超时，并被再次计数。",
      },
    },
    {
      id: "late-tuple-form",
      when: { en: "A tuple is sent to the late tuple stream.", zh: "一个 tuple 被发到迟到 tuple 的 stream 上。" },
      storm: { en: "`late_tuple` holds the tuple itself.", zh: "`late_tuple` 里是这个 tuple 本身。" },
      stormLab: {
        en: "`late_tuple` holds an object that maps the tuple's field names to its values.",
        zh: "`late_tuple` 里是一个对象，按字段名保存它的值。",
      },
      reason: {
        en: "A tuple nested in another tuple cannot be sent to another worker.",
        zh: "tuple 里的 tuple 无法发送到别的 worker。",
      },
    },
    {
      id: "window-timer",
      when: { en: "A window uses processing time.", zh: "窗口按 tuple 到达的时间划分。" },
      storm: {
        en: `The window ends whenever its timer happens to fire. The first window contains all tuples since startup, even if \
the window is shorter than its slide.`,
        zh: "窗口在定时器实际触发时结束。第一个窗口包含启动以来的所有 tuple，即使它比滑动间隔短。",
      },
      stormLab: {
        en: "The window ends at the exact millisecond, and the first window is as long as the others.",
        zh: "窗口精确到毫秒结束，第一个窗口和其他窗口一样长。",
      },
      reason: { en: "Storm's window boundaries depend on timing.", zh: "Storm 的窗口边界取决于时序。" },
    },
    {
      id: "window-local-end",
      when: { en: "The spouts in a local run have no more data.", zh: "本地运行的 spout 没有数据了。" },
      storm: {
        en: "A run never finishes, so open windows stay open.",
        zh: "运行没有终点，所以未关闭的窗口一直不关闭。",
      },
      stormLab: {
        en: "It evaluates all open windows. On a cluster, they stay open.",
        zh: "计算所有未关闭的窗口。在集群上，它们不会关闭。",
      },
      reason: { en: "A sum over a file would otherwise miss the last lines.", zh: "否则对文件求和会漏掉最后几行。" },
    },
    {
      id: "stateful-window-plain",
      when: {
        en: "A stateful window has neither a message id field nor persistence.",
        zh: "有状态的窗口既没有 message id 字段，也没有持久化。",
      },
      storm: { en: "It rejects the topology.", zh: "拒绝这个 topology。" },
      stormLab: {
        en: "It runs the topology; storm-lab supports neither option.",
        zh: "照常运行；storm-lab 不提供这两项功能。",
      },
      reason: {
        en: "The spout replays the tuples of open windows, so no window is lost.",
        zh: "spout 会重发未结束的窗口里的 tuple，所以不会丢失窗口。",
      },
    },
    {
      id: "stateful-window-callbacks",
      when: {
        en: "A stateful window has `prePrepare` or `preCommit`.",
        zh: "有状态的窗口定义了 `prePrepare` 或 `preCommit`。",
      },
      storm: { en: "It calls them only if the window is persistent.", zh: "只有窗口是持久化的才调用它们。" },
      stormLab: { en: "It calls both.", zh: "两个都调用。" },
      reason: { en: "All other stateful bolts receive these calls.", zh: "其他有状态的 bolt 都会收到这些调用。" },
    },
  ],
};
