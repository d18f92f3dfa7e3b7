/** The codes of this module's errors. A call that fails gives a DRPCExecutionException, whose code is in wire/thrift. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const drpcErrorCodes: ErrorCodes = {
  "SL-DRPC-TOPOLOGY-BOLT": {
    meaning: "`addBolt` of a LinearDRPCTopologyBuilder got something that is not a bolt.",
    hint: "Pass an object, or a function that makes one.",
    zh: {
      meaning: "LinearDRPCTopologyBuilder 的 addBolt 的参数不是 bolt。",
      hint: "传入一个 bolt 对象，或生成它的函数。",
    },
  },
  "SL-DRPC-TOPOLOGY-EMPTY": {
    meaning: "A LinearDRPCTopologyBuilder has no bolt.",
    hint: "`addBolt(new ExclaimBolt(), 3)`.",
    zh: { meaning: "LinearDRPCTopologyBuilder 里没有 bolt。", hint: "addBolt(new ExclaimBolt(), 3)" },
  },
  "SL-DRPC-TOPOLOGY-RESULT": {
    meaning:
      "The last bolt of a DRPC function does not declare exactly one stream with two fields, the request id and the result.",
    hint: '`declarer.declare(["id", "result"])`.',
    zh: {
      meaning: "DRPC 函数的最后一个 bolt 必须只声明一个 stream，并有两个字段：请求 id 和结果。",
      hint: 'declarer.declare(["id", "result"])',
    },
  },
  "SL-DRPC-TOPOLOGY-SERVERS": {
    meaning: "A DRPCSpout has no server to fetch calls from.",
    hint: "Set `drpc.servers` in storm.yaml or in the topology's conf, or give it a LocalDRPC.",
    zh: {
      meaning: "DRPCSpout 不知道从哪台服务器取调用。",
      hint: "在 storm.yaml 或 topology 的配置里设置 drpc.servers，或给它一个 LocalDRPC。",
    },
  },
};
