/**
 * A topology for one simulated worker, in which three stateful bolts count numbered items. One of the bolts is
 * windowed. Emits and acks are recorded outside the simulated processes, and committed counts are in the database.
 */

import type { SimulatedProcess } from "../../../../src/runtime/simulated/index.ts";
import {
  BaseStatefulBolt,
  BaseStatefulWindowedBolt,
  Duration,
  type KeyValueState,
  type TupleWindow,
} from "../../../../src/storm/stateful/index.ts";
import {
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "../../../../src/storm/topology/index.ts";
import { basicBolt, spout } from "../../../kit/scripted-components.ts";

const itemCount = 150;
export const database = "redis://db/0";

export const countedConf: Conf = {
  "topology.message.timeout.secs": 2,
  "topology.max.spout.pending": 20,
  "topology.sleep.spout.wait.strategy.time.ms": 5,
  "topology.state.checkpoint.interval.ms": 100,
  "topology.state.provider": "redis",
  "topology.state.provider.config": database,
};

/** How often each bolt counts an item that is emitted once. In the third bolt, each item falls into two windows. */
export const timesByBolt = { first: 1, second: 1, third: 2 } as const;

export class Items {
  /** How often each item was emitted. */
  readonly emits: number[] = new Array<number>(itemCount).fill(0);
  readonly acked = new Set<number>();

  get allAcked(): boolean {
    return this.acked.size === itemCount;
  }
}

type Counts = KeyValueState<number, number>;

class Counter extends BaseStatefulBolt<Counts> {
  private collector!: OutputCollector;
  private counts!: Counts;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override initState(counts: Counts): void {
    this.counts = counts;
  }

  override execute(tuple: Tuple): void {
    const item = tuple.getNumber(0);
    this.counts.put(item, this.counts.get(item, 0) + 1);
    this.collector.emit(tuple, [item]);
    this.collector.ack(tuple);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["item"]);
  }
}

/** Counts the items by windows. */
class WindowCounter extends BaseStatefulWindowedBolt<Counts> {
  private counts!: Counts;

  override initState(counts: Counts): void {
    this.counts = counts;
  }

  override execute(window: TupleWindow): void {
    for (const tuple of window.get()) {
      const item = tuple.getNumber(0);
      this.counts.put(item, this.counts.get(item, 0) + 1);
    }
  }
}

export function buildCountingTopology(process: SimulatedProcess, items: Items): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("spout", createItemSpout(process, items), 2);
  const relay = basicBolt({ declares: ["item"], execute: (tuple, out) => void out.emit([tuple.getValue(0)]) });
  builder.setBolt("relay", relay, 2).shuffleGrouping("spout");
  builder.setBolt("first", () => new Counter(), 2).fieldsGrouping("relay", ["item"]);
  builder.setBolt("second", () => new Counter(), 2).fieldsGrouping("first", ["item"]);
  const createWindowCounter = () => new WindowCounter().withWindow(Duration.of(60), Duration.of(30));
  builder.setBolt("third", createWindowCounter, 2).fieldsGrouping("first", ["item"]);
  return builder.createTopology();
}

/** Creates the spout. Its actions after the process's simulated death are not recorded. */
function createItemSpout(process: SimulatedProcess, items: Items) {
  return spout(() => {
    const waiting: number[] = [];
    return {
      declares: ["item"],
      open: (_out, { thisTaskIndex }) => {
        const mine = [...items.emits.keys()].filter((item) => item % 2 === thisTaskIndex && !items.acked.has(item));
        waiting.push(...mine);
      },
      nextTuple: (out) => {
        const item = process.alive ? waiting.shift() : undefined;
        if (item === undefined) return out.exhausted();
        (items.emits[item] as number)++;
        out.emit([item], item);
      },
      ack: (item) => {
        if (process.alive) items.acked.add(item as number);
      },
      fail: (item) => void waiting.push(item as number),
    };
  });
}
