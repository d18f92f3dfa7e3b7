/** The base class for bolts that wrap another bolt. It delegates every method that a subclass does not override. */
import type { MaybeAsync } from "../../platform/base/index.ts";
import type {
  BoltComponent,
  Conf,
  IRichBolt,
  OutputCollector,
  OutputFieldsDeclarer,
  TopologyContext,
  Tuple,
} from "../topology/index.ts";

type Wrapped = Pick<BoltComponent, "declareOutputFields" | "getComponentConfiguration" | "cleanup">;

export abstract class WrappingBolt<B extends Wrapped = IRichBolt> implements IRichBolt {
  /** The wrapped bolt. */
  protected readonly bolt: B;

  constructor(bolt: B) {
    this.bolt = bolt;
  }

  get componentKind(): "rich-bolt" {
    return "rich-bolt";
  }

  declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return this.bolt.declareOutputFields(declarer);
  }

  getComponentConfiguration(): Conf | null {
    return this.bolt.getComponentConfiguration?.() ?? null;
  }

  abstract prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): MaybeAsync;
  abstract execute(tuple: Tuple): MaybeAsync;

  cleanup(): MaybeAsync {
    return this.bolt.cleanup();
  }
}
