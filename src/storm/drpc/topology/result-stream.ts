/** Checks that the last bolt of a DRPC function declares one stream with two fields: the request id and the result. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import {
  type DeclaredStream,
  type IRichBolt,
  type OutputFieldsDeclarer,
  StreamCollector,
} from "../../topology/index.ts";

/** Throws SL-DRPC-TOPOLOGY-EMPTY and SL-DRPC-TOPOLOGY-RESULT. */
export function getResultStream(functionName: string, lastBolt: IRichBolt | undefined) {
  if (lastBolt === undefined) throw noBoltError(functionName);
  const collector = new StreamCollector();
  lastBolt.declareOutputFields(collector as OutputFieldsDeclarer);
  const [stream, ...others] = collector.declared;
  const [requestField, resultField, ...rest] = stream?.fields ?? [];
  if (
    stream === undefined ||
    requestField === undefined ||
    resultField === undefined ||
    others.length + rest.length > 0
  )
    throw noResultError(functionName, collector.declared);
  return { streamId: stream.id, requestField };
}

const noBoltError = defineError({
  code: "SL-DRPC-TOPOLOGY-EMPTY",
  meaning: { en: "A LinearDRPCTopologyBuilder has no bolt.", zh: "LinearDRPCTopologyBuilder 里没有 bolt。" },
  hint: {
    en: "add your bolt before you create the topology: builder.addBolt(new MyBolt())",
    zh: "创建 topology 之前先添加你的 bolt：builder.addBolt(new MyBolt())",
  },
  exitCode: exitCodes.usage,
  describe: (functionName: string) => ({
    what: { en: `the DRPC function "${functionName}" has no bolt`, zh: `DRPC 函数“${functionName}”没有 bolt` },
    why: { en: "a function needs at least one bolt to compute its results", zh: "函数至少需要一个 bolt 来计算结果" },
  }),
});

const noResultError = defineError({
  code: "SL-DRPC-TOPOLOGY-RESULT",
  meaning: {
    en: "The last bolt of a DRPC function does not declare exactly one stream with two fields, the request id and the result.",
    zh: "DRPC 函数的最后一个 bolt 必须只声明一个 stream，并有两个字段：请求 id 和结果。",
  },
  hint: {
    en: 'add this to its declareOutputFields method: declarer.declare(["id", "result"])',
    zh: '请在该 bolt 的 declareOutputFields 中添加：declarer.declare(["id", "result"])',
  },
  exitCode: exitCodes.usage,
  describe: (functionName: string, declared: readonly DeclaredStream[]) => {
    const found = declared.map(({ id, fields }) => `${id} (${fields.join(", ")})`).join(", ");
    return {
      what: {
        en: `the last bolt of the DRPC function "${functionName}" declares ${found === "" ? "no stream" : found}`,
        zh: `DRPC 函数“${functionName}”的最后一个 bolt ${found === "" ? "没有声明 stream" : `声明的是 ${found}`}`,
      },
      why: {
        en: "it must declare exactly one stream with two fields: the request id, then the result",
        zh: "该 bolt 必须只声明一个 stream，且包含两个字段：依次为请求 id 和结果",
      },
    };
  },
});

export const notABoltError = defineError({
  code: "SL-DRPC-TOPOLOGY-BOLT",
  meaning: {
    en: "The argument passed to `addBolt` of a LinearDRPCTopologyBuilder is not a bolt.",
    zh: "LinearDRPCTopologyBuilder 的 addBolt 的参数不是 bolt。",
  },
  hint: {
    en: "pass an instance, such as new MyBolt(), or a function that creates one",
    zh: "请传入 bolt 实例（如 new MyBolt()），或用于创建实例的函数",
  },
  exitCode: exitCodes.usage,
  describe: (functionName: string, given: string) => ({
    what: {
      en: `addBolt was called with ${given} for DRPC function "${functionName}"`,
      zh: `DRPC 函数“${functionName}”的 addBolt 收到的是 ${given}`,
    },
    why: {
      en: "a bolt must extend BaseBasicBolt, BaseRichBolt or BaseBatchBolt",
      zh: "bolt 必须继承 BaseBasicBolt、BaseRichBolt 或 BaseBatchBolt",
    },
  }),
});
