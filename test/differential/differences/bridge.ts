/** Lists how TypeScript components behave differently on Apache Storm, where each task is a subprocess. */
import type { DifferenceGroup } from "./difference.ts";

export const bridgeDifferences: DifferenceGroup = {
  title: { en: "TypeScript on Apache Storm", zh: "Apache Storm 上的 TypeScript" },
  rows: [
    {
      id: "subprocess-after-ack",
      when: {
        en: "A bolt acks a tuple and then acks it again, fails it or anchors to it.",
        zh: "bolt ack 了一个 tuple，之后又 ack 它、fail 它，或者锚定到它。",
      },
      storm: {
        en:
          "A second ack or a fail takes effect only if it follows immediately and the tuple has children. The anchor is " +
          "ignored. As a result, the tree may be acked, or may not fail until it times out.",
        zh: "只有紧接着调用、并且这个 tuple 有子 tuple 时，第二次 ack 或 fail 才起作用。锚定被忽略。所以这棵树可能被 ack，或者到超时才失败。",
      },
      stormLab: {
        en: "Each call takes effect while the tree is open, as in Java.",
        zh: "只要树还没结束，它们都起作用，和 Java 一样。",
      },
      reason: {
        en: "Storm discards a subprocess's tuple after its first ack.",
        zh: "子进程的 tuple 第一次被 ack 后，Storm 就不再保留其记录。",
      },
    },
    {
      id: "subprocess-no-ack",
      when: { en: "A bolt neither acks nor fails a tuple.", zh: "bolt 既不 ack 也不 fail 一个 tuple。" },
      storm: {
        en:
          "The bolt's statistics count the tuple as acked if it is known to be untracked. Any other tuple counts as failed " +
          "after three to four message timeouts.",
        zh: "如果已知它没有被跟踪，bolt 的统计把它算作已 ack。其他的在三到四倍消息超时之后算作失败。",
      },
      stormLab: { en: "The statistics count it as neither.", zh: "两者都不算。" },
      reason: {
        en: "Storm's worker holds each tuple until the subprocess responds.",
        zh: "子进程答复之前，Storm 的 worker 一直保留每个 tuple。",
      },
    },
    {
      id: "subprocess-changed-value",
      when: { en: "A component modifies an object after emitting it.", zh: "组件发出一个对象之后又修改它。" },
      storm: {
        en: "The next bolt receives the object as it was when it was emitted.",
        zh: "下一个 bolt 得到的是发出时的对象。",
      },
      stormLab: {
        en: "A bolt in the same thread sees the change, as within a worker in Java.",
        zh: "同一线程里的 bolt 会看到修改，和 Java 的同一个 worker 里一样。",
      },
      reason: {
        en: "Within a thread, tuples are passed by reference, so emit a copy.",
        zh: "同一线程内的 tuple 按引用传递，因此请发出副本。",
      },
    },
    {
      id: "subprocess-module-variable",
      when: { en: "Tasks use a module-level variable.", zh: "多个 task 使用模块级变量。" },
      storm: { en: "Each task has its own copy.", zh: "每个 task 各有一份。" },
      stormLab: { en: "Tasks in the same thread share it.", zh: "同一线程的 task 共用一份。" },
      reason: {
        en: "On Storm, each task is a separate process. Keep a task's data in its fields.",
        zh: "在 Storm 上每个 task 是一个进程。请把 task 的数据放在它的字段里。",
      },
    },
    {
      id: "cycle-back-pressure",
      when: { en: "The queues of bolts in a cycle fill up.", zh: "构成环的 bolt 的队列满了。" },
      storm: { en: "The topology can deadlock.", zh: "topology 可能死锁。" },
      stormLab: {
        en: "It keeps running, because back pressure does not apply within a cycle.",
        zh: "继续运行，因为环内不施加背压。",
      },
      reason: { en: "The bolts would otherwise wait for each other forever.", zh: "否则这些 bolt 会永远互相等待。" },
    },
  ],
};
