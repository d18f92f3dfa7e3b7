/** The stateful bolt that users extend. Source: BaseStatefulBolt of Storm 2.8. */
import type { MaybeAsync } from "../../platform/base/index.ts";
import type {
  Conf,
  IRichBolt,
  OutputCollector,
  OutputFieldsDeclarer,
  TopologyContext,
  Tuple,
} from "../topology/index.ts";
import type { AnyState, IStatefulBolt } from "./stateful-bolt.ts";
import { StatefulBoltExecutor } from "./stateful-bolt-executor.ts";

/**
 * A bolt that keeps a state. Checkpoints save it with the cluster, so it survives `kill -9` of its worker.
 * `topology.state.provider` can choose SQLite, Redis or memory instead.
 *
 * @example
 * class WordCount extends BaseStatefulBolt<KeyValueState<string, number>> {
 *   private counts!: KeyValueState<string, number>;
 *   private collector!: OutputCollector;
 *   override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector) {
 *     this.collector = collector;
 *   }
 *   override initState(counts: KeyValueState<string, number>) {
 *     this.counts = counts;
 *   }
 *   override execute(tuple: Tuple) {
 *     const word = tuple.getString(0);
 *     this.counts.put(word, this.counts.get(word, 0) + 1);
 *     this.collector.ack(tuple);
 *   }
 * }
 */
export abstract class BaseStatefulBolt<S extends AnyState> implements IStatefulBolt<S> {
  get componentKind(): "hosted-bolt" {
    return "hosted-bolt";
  }

  executor(): IRichBolt {
    return new StatefulBoltExecutor(this);
  }

  declareOutputFields(_declarer: OutputFieldsDeclarer): unknown {
    return undefined;
  }

  prepare(_conf: Conf, _context: TopologyContext, _collector: OutputCollector): MaybeAsync {}
  abstract initState(state: S): MaybeAsync;
  abstract execute(tuple: Tuple): MaybeAsync;
  prePrepare(_txid: number): MaybeAsync {}
  preCommit(_txid: number): MaybeAsync {}
  preRollback(): MaybeAsync {}
  cleanup(): MaybeAsync {}
}
