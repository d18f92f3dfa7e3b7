/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const statefulErrorCodes: ErrorCodes = {
  "SL-STATE-MISMATCH": {
    meaning:
      "A state does not belong to the position of its sources, so the totals would be wrong. A submit that says so has changed nothing.",
    hint: "Submit the topology as it ran before. Or restore a savepoint with --from FILE, or begin anew with --fresh.",
    zh: {
      meaning: "状态与数据源的位置不对应，统计结果会出错。报告这个错误的 submit 没有做任何改动。",
      hint: "按原来的方式提交 topology。或者用 --from FILE 恢复 savepoint，或用 --fresh 从头开始。",
    },
  },
  "SL-JOIN": {
    meaning: "A JoinBolt is incomplete, or its join names other inputs than its groupings.",
    hint: 'Join and subscribe to each input: new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, name").',
    zh: {
      meaning: "JoinBolt 不完整，或者 join 里的输入与它的 grouping 不一致。",
      hint: '每个输入写一次，并订阅每个输入：new JoinBolt("orders", "userId").join("users", "id", "orders").select("item, name")。',
    },
  },
  "SL-JOIN-FIELD": {
    meaning: "A JoinBolt names a field that its inputs do not have, or a nested key in a value that has no keys.",
    hint: "Correct the name. Write input:field for the field of one input, and outer.inner for a value in an object or a Map.",
    zh: {
      meaning: "JoinBolt 用到了输入里没有的字段，或者在没有键的值里查找嵌套的键。",
      hint: "改正名字。某个输入的字段写成 input:field，对象或 Map 里的值写成 outer.inner。",
    },
  },
  "SL-STATEFUL-ACKERS": {
    meaning: "A topology with stateful bolts has no ackers, so nobody would know when a checkpoint is done.",
    hint: "Leave out `topology.acker.executors: 0`.",
    zh: {
      meaning: "topology 里有带状态的 bolt，却没有 acker，因此无法判断 checkpoint 何时完成。",
      hint: "去掉 `topology.acker.executors: 0`。",
    },
  },
  "SL-STATEFUL-ANCHOR": {
    meaning:
      "A bolt emitted a tuple without an anchor, in a topology with stateful bolts: if it is lost, nobody emits it again.",
    hint: "Anchor it to its input tuple: collector.emit(tuple, values).",
    zh: {
      meaning: "topology 里有带状态的 bolt，而某个 bolt 发出了没有锚定的 tuple：这样的 tuple 丢失后不会重发。",
      hint: "把它锚定到输入的 tuple：collector.emit(tuple, values)。",
    },
  },
  "SL-STATEFUL-CYCLE": {
    meaning: "A topology with stateful bolts has a cycle: a bolt on it would wait for its own part of a checkpoint.",
    hint: "Take the cycle out.",
    zh: { meaning: "带状态的 topology 里有环：环上的 bolt 会一直等待自己的那一份 checkpoint。", hint: "去掉这个环。" },
  },
  "SL-STATEFUL-FILE-GONE": {
    meaning:
      "The SQLite file of a state was removed. A topology that has used the file does not go on. One that was submitted later begins " +
      "with an empty state.",
    hint: "Put the file back. Or kill the topology and submit it again, to begin anew.",
    zh: {
      meaning:
        "保存状态的 SQLite 文件被删除了。用过这个文件的 topology 不会继续运行；之后提交的 topology 从空状态开始。",
      hint: "把文件放回去。或者终止 topology 并重新提交，从头开始。",
    },
  },
  "SL-STATEFUL-FENCED": {
    meaning: "Another task has opened the same state, so this one may not write it any more. The worker ends.",
    hint: "A worker that was replaced needs nothing. If two streams or topologies write one state, give each state a name of its own.",
    zh: {
      meaning: "另一个 task 打开了同一个状态，所以这个 task 不能再写它。它的 worker 会结束。",
      hint: "被替换的 worker 不需要处理。如果两个 stream 或 topology 在写同一个状态，请给每个状态起不同的名字。",
    },
  },
  "SL-STATEFUL-CHANGELOG": {
    meaning: "A record of a state's changelog is not in the database, so the state cannot be loaded.",
    hint: "Put back a copy of the database. Or give the state a new name, to begin anew.",
    zh: {
      meaning: "状态的 changelog 里有一条记录不在数据库中，所以无法加载状态。",
      hint: "恢复数据库的副本。或者给状态换个名字，从头开始。",
    },
  },
  "SL-STATEFUL-FORMAT": {
    meaning: "A bolt's state was saved as rows and the conf asks for a changelog, or the other way round.",
    hint: "Set storm-lab.state.changelog as it was. Or submit with --fresh, to begin anew.",
    zh: {
      meaning: "bolt 的状态是按行保存的，而配置要求 changelog；或者正好相反。",
      hint: "把 storm-lab.state.changelog 改回原来的值。或者提交时加上 --fresh，从头开始。",
    },
  },
  "SL-STATEFUL-FOREIGN": {
    meaning:
      "A bolt starts with an empty state, although Apache Storm's storm-redis has saved one for a bolt of that name.",
    hint: "To continue with that state, submit the Java topology that wrote it.",
    zh: {
      meaning: "bolt 从空状态开始，但 Apache Storm 的 storm-redis 为同名的 bolt 保存过状态。",
      hint: "要接着使用那个状态，请提交写入它的 Java topology。",
    },
  },
  "SL-STATEFUL-PROVIDER": {
    meaning: "`topology.state.provider` or its config does not name a valid state store.",
    hint: "Set it to memory, sqlite or redis.",
    zh: {
      meaning: "`topology.state.provider` 或它的配置没有指定有效的状态存储。",
      hint: "设为 memory、sqlite 或 redis。",
    },
  },
  "SL-STATEFUL-VALUE": {
    meaning: "A state has a value that cannot be saved: a function, a symbol, an instance of a class.",
    hint: "Use plain data: strings, numbers, lists, plain objects, Map, Set, Date or bytes.",
    zh: {
      meaning: "状态里有无法保存的值：函数、symbol、类的实例。",
      hint: "保存普通数据：字符串、数字、列表、普通对象、Map、Set、Date 或字节。",
    },
  },
  "SL-WINDOW": {
    meaning: "A windowed bolt has no window, or its window's length or slide is not a whole number above 0.",
    hint: "Say how long it is: .withWindow(Duration.seconds(10), Duration.seconds(5)).",
    zh: {
      meaning: "窗口 bolt 没有窗口，或者窗口的长度、滑动间隔不是大于 0 的整数。",
      hint: "设置窗口长度：.withWindow(Duration.seconds(10), Duration.seconds(5))。",
    },
  },
  "SL-WINDOW-LIMIT": {
    meaning:
      "A window keeps its tuples longer than `topology.message.timeout.secs`, or more of them than `topology.max.spout.pending`.",
    hint: "Raise that key in the topology's conf, or make the window smaller.",
    zh: {
      meaning: "窗口保留 tuple 的时间超过 `topology.message.timeout.secs`，或者数量超过 `topology.max.spout.pending`。",
      hint: "在 topology 的配置里调大这个配置项，或把窗口改小。",
    },
  },
  "SL-WINDOW-TIMESTAMP": {
    meaning: "A tuple for a window by event time has no time, or its time is not a number.",
    hint: "Name the field with the milliseconds in withTimestampField.",
    zh: {
      meaning: "事件时间窗口收到的 tuple 没有时间戳，或时间戳不是数字。",
      hint: "在 withTimestampField 里写上保存毫秒数的字段。",
    },
  },
};
