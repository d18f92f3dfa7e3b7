/** Joins a ride with its fare, however long either half takes. */
import {
  BaseStatefulBolt,
  type Conf,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "storm-lab";

interface Pair {
  readonly driver?: string;
  readonly cents?: number;
}

/**
 * The halves that have come, by their ride. A whole pair stays:
 * its emit may get lost, and then only one half is replayed.
 */
type Pairs = KeyValueState<string, Pair>;

export class PairBolt extends BaseStatefulBolt<Pairs> {
  private collector!: OutputCollector;
  private pairs!: Pairs;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }
  override initState(pairs: Pairs): void {
    this.pairs = pairs;
  }
  override execute(tuple: Tuple): void {
    const ride = tuple.getString(0);
    const isRide = tuple.getSourceComponent() === "rides";
    const half: Pair = isRide ? { driver: tuple.getString(1) } : { cents: tuple.getNumber(1) };
    const pair = { ...this.pairs.get(ride), ...half };
    this.pairs.put(ride, pair);
    if (pair.driver !== undefined && pair.cents !== undefined) {
      this.collector.emit(tuple, [ride, pair.driver, pair.cents]);
    }
    this.collector.ack(tuple);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["ride", "driver", "cents"]);
  }
}
