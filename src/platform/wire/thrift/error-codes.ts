/** The codes of this language's errors: its own two, and one for each exception that Storm's services declare. */
import type { ErrorCodes } from "../../base/index.ts";

export const thriftErrorCodes: ErrorCodes = {
  "SL-THRIFT-BYTES": {
    meaning: "Bytes that should be Thrift, in a znode, a file or on a connection, are something else, or were cut.",
    hint: "See which program wrote them, and whether it belongs to Storm 2.8.",
    zh: {
      meaning: "znode、文件或连接里的数据不是合法的 Thrift，或被截断了。",
      hint: "看是哪个程序写的，是不是 Storm 2.8 系列。",
    },
  },
  "SL-THRIFT-VALUE": {
    meaning: "A value does not fit its Thrift field: it is missing, of another type, or out of range.",
    hint: "This is a mistake in storm-lab. Report it with the command that led to it.",
    zh: {
      meaning: "要写成 Thrift 的值与字段不符：缺少、类型不对，或超出范围。",
      hint: "把引起它的命令报告给我们：这是 storm-lab 自己的错误。",
    },
  },
  "SL-THRIFT-APPLICATION": {
    meaning: "A Thrift server could not run a call (TApplicationException).",
    hint: "Look into the server's log at this time.",
    zh: {
      meaning: "服务器无法执行调用，返回了 Thrift 异常（TApplicationException）。",
      hint: "查看服务器在那段时间的日志。",
    },
  },
  "SL-STORM-ALREADY-ALIVE": {
    meaning: "Nimbus has a topology of this name already (AlreadyAliveException).",
    hint: "Kill the running topology first, or submit under another name.",
    zh: {
      meaning: "nimbus 上已经有同名的 topology（AlreadyAliveException）。",
      hint: "先终止正在运行的那个，或换个名字提交。",
    },
  },
  "SL-STORM-NOT-ALIVE": {
    meaning: "Nimbus has no such topology (NotAliveException).",
    hint: "Look at the names that `storm-lab list` shows.",
    zh: { meaning: "nimbus 上没有这个 topology（NotAliveException）。", hint: "用 storm-lab list 看有哪些名字。" },
  },
  "SL-STORM-AUTHORIZATION": {
    meaning: "The cluster does not let this user do it (AuthorizationException).",
    hint: "Ask as the owner of the topology, or as an administrator of the cluster.",
    zh: {
      meaning: "集群不允许这个用户这样做（AuthorizationException）。",
      hint: "以 topology 的所有者或集群管理员的身份操作。",
    },
  },
  "SL-STORM-INVALID-TOPOLOGY": {
    meaning: "Nimbus refused a topology or its configuration (InvalidTopologyException).",
    hint: "Repair what the message names, and submit again.",
    zh: {
      meaning: "nimbus 拒绝了 topology 或它的配置（InvalidTopologyException）。",
      hint: "改正错误信息里指出的地方，再提交一次。",
    },
  },
  "SL-STORM-KEY-NOT-FOUND": {
    meaning: "The blob store has no such key (KeyNotFoundException).",
    hint: "storm-lab blobstore list   shows the keys.",
    zh: {
      meaning: "blob store 里没有这个键（KeyNotFoundException）。",
      hint: "storm-lab blobstore list 会显示集群里有哪些键。",
    },
  },
  "SL-STORM-KEY-ALREADY-EXISTS": {
    meaning: "The blob store has this key already (KeyAlreadyExistsException).",
    hint: "Update the blob, delete it first, or take another key.",
    zh: {
      meaning: "blob store 里已经有这个键（KeyAlreadyExistsException）。",
      hint: "更新这个 blob，或先删除它，或换一个键。",
    },
  },
  "SL-STORM-ILLEGAL-STATE": {
    meaning: "The cluster is not in a state in which this can be done (IllegalStateException).",
    hint: "First do what the message says.",
    zh: { meaning: "集群目前的状态不允许这样做（IllegalStateException）。", hint: "先完成错误信息里要求的事。" },
  },
  "SL-STORM-DRPC-EXECUTION": {
    meaning: "A DRPC call ended without an answer (DRPCExecutionException).",
    hint: "Check that a topology serves the function, and read its workers' logs.",
    zh: {
      meaning: "DRPC 调用失败，没有得到结果（DRPCExecutionException）。",
      hint: "确认有 topology 在提供这个函数，并查看它的 worker 日志。",
    },
  },
};
