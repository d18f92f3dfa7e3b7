/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const localErrorCodes: ErrorCodes = {
  "SL-FILE-PIPE": {
    meaning: "The path is a pipe or a device, which cannot be read twice.",
    hint: "Write its contents to a file first.",
    zh: { meaning: "这个路径是管道或设备，不能读两遍。", hint: "先把内容写到一个文件里。" },
  },
  "SL-TOPOLOGY-ARGUMENT": {
    meaning: "The function that builds the topology got an argument that it does not know.",
    hint: "Look up the arguments in the topology's file, or in its lab.",
    zh: { meaning: "topology 文件导出的函数不支持某个参数。", hint: "查看 topology 的文件，或它所属的实验。" },
  },
  "SL-INPUT-UTF8": {
    meaning: "A text has bytes that are not UTF-8. What could not be read became U+FFFD; the run goes on.",
    hint: "Convert the text, for example with iconv -f GB18030 -t UTF-8.",
    zh: {
      meaning: "文本里有不是 UTF-8 的字节，它们已被替换为 U+FFFD；运行会继续。",
      hint: "转换文本的编码，例如 iconv -f GB18030 -t UTF-8。",
    },
  },
  "SL-WORKER-DIED": {
    meaning: "A worker process of a local run ended before the run did.",
    hint: "Look at what it printed; on a cluster its supervisor would start it again.",
    zh: {
      meaning: "本地运行还没有结束，一个 worker 进程就退出了。",
      hint: "看它打印了什么；在集群上，supervisor 会重新启动它。",
    },
  },
  "SL-WORKER-SILENT": {
    meaning:
      "A worker process of a local run did not report its counters in time: an execute or nextTuple does not return.",
    hint: "Split long computations, or await between their parts.",
    zh: {
      meaning: "本地运行的 worker 进程没有及时报告计数：某个 execute 或 nextTuple 一直没有返回。",
      hint: "把耗时的计算拆开，或在各部分之间 await。",
    },
  },
  "SL-CLOSE-LATE": {
    meaning: "Some components did not close in time after a run, so the run ended without them.",
    hint: "Make close and cleanup return quickly.",
    zh: {
      meaning: "运行已经结束，但有组件没有及时关闭；程序没有等它们。",
      hint: "让 close 和 cleanup 能自己很快结束。",
    },
  },
  "SL-TOPOLOGY-EXISTS": {
    meaning: "A topology of this name runs already.",
    hint: "Kill it first, or choose another name.",
    zh: { meaning: "已经有同名的 topology 在运行。", hint: "先终止它，或换一个名字。" },
  },
  "SL-TOPOLOGY-UNKNOWN": {
    meaning: "No topology of this name runs.",
    hint: "Submit it first, or correct the name.",
    zh: { meaning: "没有这个名字的 topology 在运行。", hint: "先提交它，或改正名字。" },
  },
  "SL-DEADLINE": {
    meaning: "A wait has timed out.",
    hint: "Check that every bolt acks or fails every tuple, or allow more time.",
    zh: {
      meaning: "等待超时。",
      hint: "确认每个 bolt 对每个 tuple 都调用了 ack 或 fail，或调大超时时间。",
    },
  },
  "SL-MOCK-SOURCE": {
    meaning: "A mocked source is not a spout of the topology.",
    hint: "Correct its id.",
    zh: { meaning: "mock 的数据源不是这个 topology 的 spout。", hint: "改正它的 id。" },
  },
};
