/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const tridentErrorCodes: ErrorCodes = {
  "SL-TRIDENT-STREAM": {
    meaning: "A Trident stream has no valid, unique name. ZooKeeper saves the stream's position under that name.",
    hint: "Give each stream of newStream a plain name of its own.",
    zh: {
      meaning: "Trident stream 没有自己的名字，ZooKeeper 无法用它记住 stream 读到了哪里。",
      hint: "调用 newStream 时，给每个 stream 取一个简单且不重复的名字。",
    },
  },
  "SL-TRIDENT-FIELD": {
    meaning:
      "A Trident field is there twice, streams have different numbers of fields, or an operation has no list of input fields.",
    hint: "Project the streams first, choose other names, or give the list.",
    zh: {
      meaning:
        "Trident stream 的字段对不上：某个字段出现两次，几个 stream 的字段数不同，或者某个操作缺少输入字段的列表。",
      hint: "先用 project 选取字段，换别的名字，或者给出这个列表。",
    },
  },
  "SL-TRIDENT-CYCLE": {
    meaning: "A Trident stream comes back to a state that it has written or queried.",
    hint: "Repartition only before the first use of the state, or use a second state.",
    zh: {
      meaning: "Trident stream 又回到了它写过或查询过的 state。",
      hint: "只在第一次使用 state 之前重新分区，或另外保留一个 state。",
    },
  },
  "SL-TRIDENT-ANSWER": {
    meaning: "The stream of a DRPC function has several ends, or none: it is not known which is the answer.",
    hint: "Merge them, or leave out what nobody needs.",
    zh: {
      meaning: "DRPC 函数的 stream 有多个末端，或没有末端，无法确定哪个是结果。",
      hint: "用 merge 合并它们，或去掉多余的分支。",
    },
  },
  "SL-TRIDENT-GUARANTEE": {
    meaning: "A state needs a stronger guarantee than its spout gives, so tuples would be counted wrongly.",
    hint: "Use an opaque state, which allows a replayed batch to have other tuples.",
    zh: {
      meaning: "state 对 spout 的要求超过了 spout 的保证，tuple 会被数错。",
      hint: "使用 opaque state，它允许重发的批次含有不同的 tuple。",
    },
  },
  "SL-TRIDENT-REPLAY": {
    meaning: "A batch came again with other tuples, though its spout promises to replay it as it was.",
    hint: "Use an opaque state, or correct the spout's emitBatch.",
    zh: {
      meaning: "spout 保证原样重发批次，但重发的批次含有不同的 tuple。",
      hint: "使用 opaque state，或改正 spout 的 emitBatch。",
    },
  },
  "SL-TRIDENT-OPEN-WINDOWS": {
    meaning:
      "A window has fewer tasks than before. The topology goes on, and its results lack the open windows of the removed tasks.",
    hint: "Give it the earlier number of tasks again. The state still has these tuples.",
    zh: {
      meaning: "窗口的 task 比以前少了。topology 会继续运行，但结果里没有被去掉的 task 的未关闭窗口。",
      hint: "请恢复原来的 task 数量。状态里仍然有这些 tuple。",
    },
  },
  "SL-TRIDENT-GAP": {
    meaning:
      "A state in a database lacks earlier batches of its stream. The topology goes on, and its results lack these tuples.",
    hint: "Use the database that has counted them. To count from the beginning, give the stream and the state new names.",
    zh: {
      meaning: "数据库里的状态缺少它的 stream 之前的 batch。topology 会继续运行，但结果里没有这些 tuple。",
      hint: "请使用统计过它们的数据库。要从头统计，请给 stream 和状态都换个名字。",
    },
  },
  "SL-TRIDENT-PARTITIONS": {
    meaning:
      "A state cannot be divided among another number of tasks. Either it is transactional and was left in the middle of a commit, or " +
      "it is a changelog whose stream was not partitioned by its keys.",
    hint: "Start the topology with as many tasks as before.",
    zh: {
      meaning:
        "状态不能分给另一个数量的 task。它要么是停在提交中途的 transactional state，要么是 stream 没有按 key 分区的 changelog。",
      hint: "用原来的 task 数启动 topology。",
    },
  },
  "SL-TRIDENT-EARLIER-RUN": {
    meaning: "A state in a database has the batches of an earlier run. A local run always begins with the first batch.",
    hint: "Give the state a new name or an empty database. Only a cluster goes on where a stream has stopped.",
    zh: {
      meaning: "数据库里的状态有之前一次运行的批次。本地运行总是从第一个批次开始。",
      hint: "给状态换个名字，或使用空的数据库。只有集群才会从 stream 停下的位置继续。",
    },
  },
  "SL-TRIDENT-STATIC": {
    meaning: "newStaticState got a ChangelogMapStateFactory. Only the tasks that write a changelog have its values.",
    hint: "Keep a state that others read with DatabaseMapStateFactory.",
    zh: {
      meaning: "newStaticState 得到的是 ChangelogMapStateFactory。只有写 changelog 的 task 才有它的值。",
      hint: "要让别处读取的状态，请使用 DatabaseMapStateFactory。",
    },
  },
  "SL-TRIDENT-COORDINATOR": {
    meaning:
      "Another coordinator has taken over a Trident stream: nimbus has moved this worker's tasks, or two topologies share a stream name.",
    hint: "Give each stream a name of its own.",
    zh: {
      meaning:
        "另一个 coordinator 接管了这个 Trident stream：原来的 worker 已被判定失效，或者两个 topology 用了同一个名字。",
      hint: "给每个 stream 一个自己的名字。",
    },
  },
};
