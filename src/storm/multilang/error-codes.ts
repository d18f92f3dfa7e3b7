/** The codes of this module's errors, which concern components that are processes. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const multilangErrorCodes: ErrorCodes = {
  "SL-MULTILANG-START": {
    meaning: "The process of a spout or bolt could not be started: its program or its working directory is not there.",
    hint: "Install the interpreter on every node; put the scripts into the folder `resources` beside the topology's file.",
    zh: {
      meaning: "无法启动 spout 或 bolt 的进程：找不到程序，或找不到它的工作目录。",
      hint: "在每个节点上安装解释器；把脚本放进 topology 文件旁边的 `resources` 文件夹。",
    },
  },
  "SL-MULTILANG-HANDSHAKE": {
    meaning: "The process of a spout or bolt did not send its pid, which must be its first message.",
    hint: "`storm-lab doctor multilang FILE` runs the handshake and shows what comes.",
    zh: {
      meaning: "spout 或 bolt 的进程没有发送自己的 pid；它的第一条消息必须是 pid。",
      hint: "`storm-lab doctor multilang FILE` 会试一次握手，并显示收到的内容。",
    },
  },
  "SL-MULTILANG-ENDED": {
    meaning: "The process of a spout or bolt has ended while the topology needs it. The worker starts again.",
    hint: "Read its last output in the worker's log.",
    zh: {
      meaning: "spout 或 bolt 的进程结束了，而 topology 还需要它。worker 会重新启动。",
      hint: "在 worker 的日志里查看它最后的输出。",
    },
  },
  "SL-MULTILANG-SILENT": {
    meaning: "The process of a spout or bolt has sent nothing for longer than `topology.subprocess.timeout.secs`.",
    hint: "Let it answer each tuple sooner, or raise the time-out.",
    zh: {
      meaning: "spout 或 bolt 的进程没有应答的时间超过了 `topology.subprocess.timeout.secs`。",
      hint: "缩短每个 tuple 的处理时间，或调大这个超时。",
    },
  },
  "SL-MULTILANG-MEMORY": {
    meaning: "The process of a spout or bolt holds more memory than `storm-lab.subprocess.memory.max.mb` allows.",
    hint: "Look for a memory leak, or raise the limit.",
    zh: {
      meaning: "spout 或 bolt 的进程占用的内存超过了 `storm-lab.subprocess.memory.max.mb`。",
      hint: "检查是否有内存泄漏，或调大这个上限。",
    },
  },
  "SL-MULTILANG-NOISE": {
    meaning: "Something other than a message came from a component's standard output.",
    hint: "Print to standard error, or send a multilang log message.",
    zh: { meaning: "组件的标准输出里有协议消息以外的内容。", hint: "打印到标准错误，或用协议写日志。" },
  },
  "SL-MULTILANG-MESSAGE": {
    meaning:
      "A component's process sent a message that makes no sense here, such as the ack of a tuple that it does not have.",
    hint: "Ack or fail each tuple once, and anchor only to tuples that are not acked yet.",
    zh: {
      meaning: "组件的进程发来一条无效的消息，例如 ack 了一个它没有收到的 tuple。",
      hint: "每个 tuple 只 ack 或 fail 一次；只锚定到还没有 ack 的 tuple。",
    },
  },
  "SL-MULTILANG-SERIALIZER": {
    meaning: "`topology.multilang.serializer` names a serializer that storm-lab does not have.",
    hint: "Leave it out for JSON, or name a MessagePackSerializer.",
    zh: {
      meaning: "`topology.multilang.serializer` 指定了不支持的序列化方式。",
      hint: "去掉它就用 JSON，或指定一个 MessagePackSerializer。",
    },
  },
};
