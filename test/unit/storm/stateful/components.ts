/** The components for the topologies of these tests. */

import {
  type BaseRichSpout,
  BaseWindowedBolt,
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type TupleWindow,
} from "../../../../src/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { basicBolt, spout } from "../../../kit/scripted-components.ts";
import type { VirtualCluster } from "../../../kit/virtual-cluster.ts";

/** Emits the first values of each window as one text. */
export class Join extends BaseWindowedBolt {
  protected collector!: OutputCollector;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(window: TupleWindow): void | Promise<void> {
    this.collector.emit([formatValues(window)]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["joined"]);
  }
}

export function formatValues(window: TupleWindow): string {
  return window
    .get()
    .map((tuple) => tuple.getValue(0))
    .join(" ");
}

/** Records the tuples that a topology's last bolt receives. */
export class Seen {
  readonly values: unknown[] = [];
  readonly bolt = basicBolt({ execute: (tuple) => void this.values.push(tuple.getValue(0)) });
}

/** Makes tuples with one value, counted from 1. */
export const numberTuples = (count: number): number[][] => Array.from({ length: count }, (_, index) => [index + 1]);

/** Makes a spout that emits one tuple in each second. It never says that it is exhausted. */
export function createSlowSpout(
  { runtime }: VirtualCluster,
  items: readonly (readonly unknown[])[],
  declares: readonly string[] = ["value"],
): () => BaseRichSpout {
  let next = 0;
  return spout({
    declares,
    nextTuple: async (out) => {
      await pause(runtime.timers, 1000);
      const values = items[next];
      if (values !== undefined) out.emit(values, next++);
    },
  });
}
