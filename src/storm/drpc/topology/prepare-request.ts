/**
 * Gives each call a request id, and emits its arguments, its return info and its id on separate streams.
 * Source: PrepareRequest of Storm 2.8.
 */
import {
  BaseBasicBolt,
  type BasicOutputCollector,
  type Conf,
  defaultStreamId,
  isTick,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../../topology/index.ts";

export const prepareStreams = { args: defaultStreamId, return: "ret", id: "id" } as const;

export class PrepareRequest extends BaseBasicBolt {
  private random!: { uint32(): number; below(bound: number): number };

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer
      .declareStream(prepareStreams.args, ["request", "args"])
      .declareStream(prepareStreams.return, ["request", "return"])
      .declareStream(prepareStreams.id, ["request"]);
  }

  override prepare(_conf: Conf, context: TopologyContext): void {
    this.random = toSystemContext(context).runtime.random;
  }

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    if (isTick(tuple)) return;
    // As in Storm, the id is random, so a redelivered call is a new request. It has 53 bits, to be a safe integer.
    const request = this.random.below(2 ** 21) * 2 ** 32 + this.random.uint32();
    collector.emit(prepareStreams.args, [request, tuple.getString(0)]);
    collector.emit(prepareStreams.return, [request, tuple.getString(1)]);
    collector.emit(prepareStreams.id, [request]);
  }
}
