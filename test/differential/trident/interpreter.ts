/** Runs a description on storm-lab, in virtual time. TridentInterpreter.java does the same on Apache Storm. */

import { FailedException, type StormTopology } from "../../../src/index.ts";
import {
  type ChainedAggregators,
  type CombinerAggregator,
  DatabaseMapStateFactory,
  Duration,
  FilterNull,
  type Guarantee,
  type Joined,
  MapGet,
  type MapState,
  MemoryMapStateFactory,
  type StateFactory,
  type Stream,
  type TridentState,
  TridentTopology,
} from "../../../src/trident/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { encodeValue } from "../values.ts";
import type {
  BatchOperation,
  Operation,
  Output,
  Repartition,
  StateOperation,
  TridentDescription,
  TridentResult,
  TupleOperation,
} from "./description.ts";
import {
  CountingState,
  countCopies,
  countingUpdater,
  createAggregator,
  createProbe,
  createSpout,
  createWeightGrouping,
  type RecordOutput,
  weigh,
} from "./functions.ts";

export async function runTrident(description: TridentDescription): Promise<TridentResult> {
  const interpreter = new Interpreter(description);
  const cluster = new VirtualCluster();
  await cluster.complete(interpreter.build(), {
    "topology.workers": description.workers,
    "topology.max.spout.pending": description.pending,
    "topology.trident.batch.emit.interval.millis": 1,
  });
  if (cluster.errors.length > 0) throw cluster.errors[0];
  return [...interpreter.outputs.values()];
}

/** Throws the errors of `TridentTopology.build`. */
export function buildTrident(description: TridentDescription): StormTopology {
  return new Interpreter(description).build();
}

class Interpreter {
  readonly outputs = new Map<string, Output>();
  readonly #description: TridentDescription;
  readonly #topology = new TridentTopology();
  readonly #streams: Stream[] = [];
  readonly #states = new Map<number, TridentState<MapState<unknown>>>();

  constructor(description: TridentDescription) {
    this.#description = description;
  }

  build(): StormTopology {
    for (const [index, operation] of this.#description.operations.entries()) {
      const record: RecordOutput = (txid, partition, values) => {
        const rows = values.map((row) => row.map(encodeValue));
        this.outputs.set(`${index} ${txid} ${partition}`, { operation: index, txid, partition, rows });
      };
      const stream = this.#add(operation, index, record);
      if (operation.hint !== undefined) stream.parallelismHint(operation.hint);
      const isProbed = operation.type === "spout" ? operation.isFixed === true : operation.type !== "repartition";
      if (isProbed) stream.partitionAggregate(stream.getOutputFields(), createProbe(record), []);
      this.#streams.push(stream);
    }
    return this.#topology.build();
  }

  #add(operation: Operation, index: number, record: RecordOutput): Stream {
    switch (operation.type) {
      case "spout":
        return this.#topology.newStream(`s${index}`, createSpout(operation, this.#description.batches, record));
      case "repartition":
        return repartition(this.#get(operation.input), operation);
      case "aggregate":
      case "partitionAggregate":
      case "minBy":
      case "maxBy":
      case "merge":
      case "join":
        return this.#addBatchOperation(operation);
      case "persistentAggregate":
      case "partitionPersist":
      case "stateQuery":
      case "window":
        return this.#addStateOperation(this.#get(operation.input), operation, index);
      default:
        return addTupleOperation(this.#get(operation.input), operation);
    }
  }

  #addBatchOperation(operation: BatchOperation): Stream {
    switch (operation.type) {
      case "aggregate": {
        const input = this.#get(operation.input);
        let chain = (operation.groupBy === undefined ? input : input.groupBy(operation.groupBy)).chainedAgg() as Chain;
        for (const { kind, field, output } of operation.aggregations)
          chain = chain.aggregate([field], createAggregator(kind), [output]);
        return chain.chainEnd();
      }
      case "partitionAggregate": {
        const { kind, field, output } = operation.aggregation;
        return this.#get(operation.input).partitionAggregate([field], createAggregator(kind), [output]);
      }
      case "merge":
        return this.#topology.merge(...(operation.inputs.map((input) => this.#get(input)) as [Stream, ...Stream[]]));
      case "join": {
        const sides = operation.sides.map(
          ({ input, key, isOuter }): Joined => ({
            stream: this.#get(input),
            keyFields: key,
            type: isOuter ? "outer" : "inner",
          }),
        );
        return this.#topology.join(sides as [Joined, Joined], operation.outputs);
      }
      default:
        return this.#get(operation.input)[operation.type](operation.field);
    }
  }

  #addStateOperation(input: Stream, operation: StateOperation, index: number): Stream {
    switch (operation.type) {
      case "persistentAggregate": {
        const { kind, field, output } = operation.aggregation;
        const grouped = operation.groupBy === undefined ? input : input.groupBy(operation.groupBy);
        const factory = createStateFactory(`state${index}`, operation.guarantee);
        const state = (grouped as Stream).persistentAggregate(
          factory,
          [field],
          createAggregator(kind) as CombinerAggregator<unknown>,
          [output],
        );
        this.#states.set(index, state);
        return state.newValuesStream();
      }
      case "partitionPersist": {
        const factory: StateFactory<CountingState> = { guarantee: "none", makeState: () => new CountingState() };
        return input.partitionPersist(factory, [], countingUpdater, operation.outputs).newValuesStream();
      }
      case "stateQuery": {
        const state = this.#states.get(operation.state) as TridentState<MapState<unknown>>;
        const asking = operation.isGrouped ? input.groupBy(operation.key) : input;
        return (asking as Stream).stateQuery(state, operation.key, new MapGet(), [operation.output]);
      }
      case "window": {
        const { kind, field, output } = operation.aggregation;
        const toSize = (size: number) => (operation.isByTime === true ? Duration.of(size) : size);
        const window = { length: toSize(operation.length), slide: toSize(operation.slide) };
        return input.slidingWindow(
          window,
          new MemoryMapStateFactory(`window${index}`),
          [field],
          createAggregator(kind),
          [output],
        );
      }
    }
  }

  #get(index: number): Stream {
    return this.#streams[index] as Stream;
  }
}

type Chain = ChainedAggregators<string, string, string>;

function addTupleOperation(input: Stream, operation: TupleOperation): Stream {
  switch (operation.type) {
    case "each":
      return input.each(
        [operation.field],
        (tuple, collector) => {
          for (let copy = 0; copy < countCopies(tuple); copy++) collector.emit([copy]);
        },
        [operation.output],
      );
    case "filter":
      return input.each(
        [operation.field],
        operation.keeps === "odd" ? (tuple) => weigh(tuple.getValue(0)) % 2 === 1 : new FilterNull(),
      );
    case "map":
      return input.map(({ values }) => values.toReversed(), operation.outputs);
    case "flatMap":
      return input.flatMap((tuple) => Array.from({ length: countCopies(tuple) }, () => tuple.values));
    case "project":
      return input.project(operation.fields);
    case "failure": {
      let passed = 0;
      return input.peek(() => {
        if (passed++ === operation.at) throw new FailedException("the description says so");
      });
    }
  }
}

function repartition(input: Stream, { by }: Repartition): Stream {
  if (typeof by !== "string") return input.partitionBy(by);
  return by === "custom" ? input.partition(createWeightGrouping) : input[by]();
}

function createStateFactory(name: string, guarantee: Guarantee): StateFactory<MapState<unknown>> {
  if (guarantee === "opaque") return new MemoryMapStateFactory(name);
  return {
    guarantee,
    makeState: (conf, context) =>
      new DatabaseMapStateFactory("sqlite:/states.db", `${name}-${context.thisTaskIndex}`, guarantee).makeState(
        conf,
        context,
      ),
  };
}
