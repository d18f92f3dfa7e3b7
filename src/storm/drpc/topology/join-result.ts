/**
 * Joins the result of a request with its return info. Source: JoinResult of Storm 2.8; here unmatched tuples expire.
 */
import { TimeCacheMap } from "../../coordination/index.ts";
import {
  BaseRichBolt,
  type Conf,
  isTick,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../../topology/index.ts";
import { formatResult } from "./result-text.ts";

export class JoinResult extends BaseRichBolt {
  private readonly returnComponent: string;
  private collector!: OutputCollector;
  private results!: TimeCacheMap<unknown, Tuple>;
  private returns!: TimeCacheMap<unknown, Tuple>;

  /** `returnComponent` is the component that emits the return info. */
  constructor(returnComponent: string) {
    super();
    this.returnComponent = returnComponent;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["result", "return-info"]);
  }

  override prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    const { clock } = toSystemContext(context).runtime;
    // A tuple tree may live for two message timeouts.
    const expiryMs = (conf["topology.message.timeout.secs"] as number) * 2000;
    this.collector = collector;
    this.results = new TimeCacheMap(clock, expiryMs);
    this.returns = new TimeCacheMap(clock, expiryMs);
  }

  override execute(tuple: Tuple): void {
    if (isTick(tuple)) return;
    const request = tuple.getValue(0);
    const isReturn = tuple.getSourceComponent() === this.returnComponent;
    const [own, others] = isReturn ? [this.returns, this.results] : [this.results, this.returns];
    const other = others.take(request);
    if (other === undefined) {
      // If a bolt emits two results for a request, the first one wins.
      if (own.get(request) === undefined) own.set(request, tuple);
      else this.collector.ack(tuple);
      return;
    }
    const [result, where] = isReturn ? [other, tuple] : [tuple, other];
    this.collector.emit([result, where], [formatResult(result.getValue(1)), where.getString(1)]);
    this.collector.ack(result);
    this.collector.ack(where);
  }
}
