/** The functions, aggregators and spouts that descriptions name. TridentFunctions.java is the equivalent for Storm. */

import type { Conf, CustomStreamGrouping, TopologyContext, Values } from "../../../src/index.ts";
import {
  type Aggregator,
  type CombinerAggregator,
  Count,
  FixedBatchSpout,
  type ITridentSpout,
  type ReducerAggregator,
  type State,
  type StateUpdater,
  Sum,
  type TridentTuple,
} from "../../../src/trident/index.ts";
import { decodeValue } from "../values.ts";
import type { Aggregation, Spout } from "./description.ts";

export type RecordOutput = (txid: number, partition: number, rows: readonly Values[]) => void;

const weightLimit = 1000;
const checksumModulus = 1_000_003;

/** Returns a small whole number for any value, and the same one for equal values. */
export function weigh(value: unknown): number {
  if (value === null) return 1;
  if (typeof value === "string") return value.length;
  if (typeof value !== "bigint" && !Number.isInteger(value)) return 2;
  return Math.abs(Number(BigInt(value as number) % BigInt(weightLimit)));
}

export function countCopies(tuple: TridentTuple): number {
  return (weigh(tuple.getValue(0)) + 1) % 3;
}

const weighFirst = (tuple: TridentTuple) => weigh(tuple.getValue(0));

export function createAggregator(
  kind: Aggregation["kind"],
): CombinerAggregator<unknown> | ReducerAggregator<unknown> | Aggregator<unknown> {
  switch (kind) {
    case "count":
      return new Count();
    case "sum":
      return new Sum();
    case "least":
    case "strict-least":
      // Math.min treats null as 0, so a null that is wrongly passed to `combine` shows up in the result.
      return {
        init: weighFirst,
        combine: (first: number, second: number) => Math.min(first, second),
        zero: () => null,
      };
    case "total":
      return { init: () => 0, reduce: (total: number, tuple: TridentTuple) => total + weighFirst(tuple) };
    case "checksum":
      return {
        init: () => 1,
        reduce: (sum: number, tuple: TridentTuple) => (sum * 31 + weighFirst(tuple)) % checksumModulus,
      };
    default:
      return createGeneralAggregator(kind);
  }
}

function createGeneralAggregator(kind: "echo" | "sequence" | "silent"): Aggregator<number[]> {
  return {
    init: () => [],
    aggregate: (weights, tuple, collector) => {
      const weight = weighFirst(tuple);
      weights.push(weight);
      if (kind === "echo" && weight % 2 === 1) collector.emit([weight]);
    },
    complete: (weights, collector) => {
      if (kind !== "silent") collector.emit([kind === "echo" ? weights.length : weights]);
    },
  };
}

/** Returns a new aggregator for each task, which records its part of each batch. */
export function createProbe(record: RecordOutput): Aggregator<{ txid: number; rows: Values[] }> {
  class Probe {
    private partition = -1;
    prepare(_conf: Conf, context: TopologyContext): void {
      this.partition = context.thisTaskIndex;
    }
    init(txid: number) {
      return { txid, rows: [] };
    }
    aggregate({ rows }: { rows: Values[] }, tuple: TridentTuple): void {
      rows.push(tuple.values);
    }
    complete({ txid, rows }: { txid: number; rows: Values[] }): void {
      record(txid, this.partition, rows);
    }
  }
  return new Probe();
}

export class CountingState implements State {
  txid = 0;
  commits = 0;

  beginCommit(txid: number): void {
    this.txid = txid;
  }

  commit(): void {
    this.commits++;
  }
}

export const countingUpdater: StateUpdater<CountingState> = {
  updateState: ({ txid, commits }, tuples, collector) => collector.emit([txid, commits, tuples.length]),
};

export function createWeightGrouping(): CustomStreamGrouping {
  let tasks: readonly number[] = [];
  return {
    prepare: (_context, _stream, targetTasks) => {
      tasks = targetTasks;
    },
    // The first value is the batch's id.
    chooseTasks: (_taskId, values) => [tasks[weigh(values[1]) % tasks.length] as number],
  };
}

export function createSpout(spout: Spout, batches: number, record: RecordOutput): ITridentSpout<null> {
  if (spout.isFixed === true) {
    const rows = spout.batches.flat().map((row) => row.map(decodeValue));
    return new FixedBatchSpout(spout.fields, spout.batches[0]?.length ?? 1, ...rows);
  }
  return {
    componentKind: "trident-spout",
    guarantee: spout.replays === undefined ? "transactional" : "opaque",
    getOutputFields: () => spout.fields,
    getComponentConfiguration: () => (spout.isSingle === true ? { "topology.max.task.parallelism": 1 } : null),
    getCoordinator: () => {
      let isOver = false;
      const isReady = (txid: number) => {
        isOver ||= txid > batches;
        return txid <= batches;
      };
      return { isReady, isExhausted: () => isOver, initializeTransaction: () => null };
    },
    getEmitter: (_streamId, _conf, context) => ({
      emitBatch: ({ txid, attempt }, _metadata, collector) => {
        const all = (attempt === 0 ? spout.batches : (spout.replays ?? spout.batches))[txid - 1] ?? [];
        const tasks = context.getComponentTasks(context.thisComponentId).length;
        const own = all
          .filter((_, index) => index % tasks === context.thisTaskIndex)
          .map((row) => row.map(decodeValue));
        record(txid, context.thisTaskIndex, own);
        for (const values of own) collector.emit(values);
      },
    }),
  };
}
