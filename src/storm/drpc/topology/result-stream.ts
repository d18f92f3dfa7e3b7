/** The last bolt of a DRPC function must declare one stream of two fields: the request id and the result. */
import { exitCodes, StormLabError } from "../../../platform/base/index.ts";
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

function noBoltError(functionName: string): StormLabError {
  return new StormLabError({
    code: "SL-DRPC-TOPOLOGY-EMPTY",
    what: `the DRPC function "${functionName}" has no bolt`,
    why: "without a bolt nobody answers its calls",
    hint: "add your bolt before you create the topology: builder.addBolt(new MyBolt())",
    exitCode: exitCodes.usage,
  });
}

function noResultError(functionName: string, declared: readonly DeclaredStream[]): StormLabError {
  const found = declared.map(({ id, fields }) => `${id} (${fields.join(", ")})`).join(", ");
  return new StormLabError({
    code: "SL-DRPC-TOPOLOGY-RESULT",
    what: `the last bolt of the DRPC function "${functionName}" declares ${found === "" ? "no stream" : found}`,
    why: "it must declare exactly one stream with two fields: the request id, then the result",
    hint: 'write in its declareOutputFields: declarer.declare(["id", "result"])',
    exitCode: exitCodes.usage,
  });
}

export function notABoltError(functionName: string, given: string): StormLabError {
  return new StormLabError({
    code: "SL-DRPC-TOPOLOGY-BOLT",
    what: `addBolt of the DRPC function "${functionName}" got ${given}`,
    why: "a bolt must extend BaseBasicBolt, BaseRichBolt or BaseBatchBolt",
    hint: "pass an object, new MyBolt(), or a function that makes one",
    exitCode: exitCodes.usage,
  });
}
