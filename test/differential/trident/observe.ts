/** Works out how deterministic each stream is on Storm, and extracts only that part of a result. */
import type { Json, Observations } from "../suite.ts";
import { formatValue } from "../values.ts";
import {
  type Aggregation,
  mayFailInCommit,
  type Operation,
  type Output,
  type Repartition,
  type TridentDescription,
  type TridentResult,
} from "./description.ts";

/**
 * How much of a stream is deterministic: nothing, the tuples in each batch, also the partition of each tuple, or also
 * the order within each partition.
 */
const levels = { nothing: 0, tuples: 1, partitions: 2, order: 3 } as const;

/** The tuples on their way to an operation. */
interface Source {
  readonly level: number;
  readonly partitions: number;
}

export function formatRowsName(operation: number): string {
  return `rows of operation ${operation}`;
}

export function observeTrident(description: TridentDescription, result: TridentResult): Observations {
  const analysis = new Analysis(description.operations, result);
  const observations: Record<string, Json> = {};
  for (const [index, operation] of description.operations.entries()) {
    if (operation.type === "repartition") continue;
    const { level, partitions } = analysis.getOutput(index);
    observations[`partitions of operation ${index}`] = partitions;
    if (level === levels.nothing) continue;
    const outputs = result.filter((output) => output.operation === index);
    // Which batch completes a time-based window depends on the clock.
    if (operation.type === "window" && operation.isByTime === true) {
      observations[formatRowsName(index)] = formatBatch(outputs, levels.tuples);
      continue;
    }
    observations[formatRowsName(index)] = Array.from({ length: description.batches }, (_, before) =>
      formatBatch(
        outputs.filter(({ txid }) => txid === before + 1),
        level,
      ),
    );
  }
  return observations;
}

function formatBatch(outputs: readonly Output[], level: number): Json {
  const partitions = outputs.toSorted((a, b) => a.partition - b.partition).map(({ rows }) => rows.map(formatValue));
  if (level === levels.order) return partitions;
  return level === levels.partitions ? partitions.map((rows) => rows.sort()) : partitions.flat().sort();
}

class Analysis {
  readonly #operations: readonly Operation[];
  readonly #result: TridentResult;
  readonly #outputs = new Map<number, Source>();

  constructor(operations: readonly Operation[], result: TridentResult) {
    this.#operations = operations;
    this.#result = result;
  }

  getOutput(index: number): Source {
    const known = this.#outputs.get(index);
    if (known !== undefined) return known;
    const partitions = this.#result.filter(({ operation, txid }) => operation === index && txid === 1).length;
    const output = { level: this.#computeLevel(index, partitions), partitions };
    this.#outputs.set(index, output);
    return output;
  }

  #computeLevel(index: number, partitions: number): number {
    const operation = this.#operations[index] as Operation;
    if (this.#dependsOnFailure(operation, index, partitions)) return levels.nothing;
    const read = (input: number, by?: Repartition["by"]) => this.#read(input, partitions, by).level;
    switch (operation.type) {
      case "spout":
        return levels.order;
      case "aggregate":
      case "persistentAggregate": {
        const aggregations = operation.type === "aggregate" ? operation.aggregations : [operation.aggregation];
        const level = aggregate(read(operation.input, "global"), aggregations);
        // The order of the groups depends on Java's HashMap, so it is not compared.
        return operation.groupBy === undefined ? level : Math.min(level, levels.partitions);
      }
      case "partitionAggregate":
        return aggregate(read(operation.input), [operation.aggregation]);
      case "minBy":
      case "maxBy":
      case "window":
        return read(operation.input) === levels.order ? levels.order : levels.nothing;
      case "partitionPersist":
        return aggregate(read(operation.input), []);
      case "merge":
        return Math.min(levels.partitions, ...operation.inputs.map((input) => read(input)));
      case "join":
        return Math.min(levels.partitions, ...operation.sides.map(({ input, key }) => read(input, key)));
      case "stateQuery": {
        const level = read(operation.input, operation.isGrouped ? operation.key : undefined);
        return level < levels.partitions || this.getOutput(operation.state).level === levels.nothing
          ? levels.nothing
          : level;
      }
      default:
        return read(operation.input);
    }
  }

  /** A failure during the commit races with other tasks' commits, which affects operations that are not replay-safe. */
  #dependsOnFailure(operation: Operation, index: number, partitions: number): boolean {
    if (!mayFailInCommit(this.#operations)) return false;
    if (operation.type === "stateQuery") return true;
    const countsReplays =
      operation.type === "partitionPersist" ||
      (operation.type === "persistentAggregate" && operation.guarantee === "none");
    const isRightBefore = this.#operations.some((each) => each.type === "failure" && each.input === index);
    return countsReplays && !(isRightBefore && partitions === 1);
  }

  /**
   * Returns a stream as received by `partitions` partitions. `by`: a repartitioning that the reading operation adds.
   */
  #read(index: number, partitions: number, by?: Repartition["by"]): Source {
    const operation = this.#operations[index] as Operation;
    // A single task sits between two consecutive repartitionings.
    if (by !== undefined) return repartition(this.#read(index, 1), by, partitions);
    return operation.type === "repartition"
      ? this.#read(operation.input, partitions, operation.by)
      : this.getOutput(index);
  }
}

function repartition(source: Source, by: Repartition["by"], partitions: number): Source {
  if (source.level === levels.nothing) return { level: levels.nothing, partitions };
  if (partitions > 1 && (by === "shuffle" || by === "localOrShuffle")) return { level: levels.tuples, partitions };
  const keepsOrder = source.level === levels.order && source.partitions === 1;
  return { level: keepsOrder ? levels.order : levels.partitions, partitions };
}

/** Returns how deterministic the output of a per-partition aggregation is, given the level of its input. */
function aggregate(level: number, aggregations: readonly Aggregation[]): number {
  if (level === levels.order) return level;
  const kinds = aggregations.map(({ kind }) => kind);
  if (level < levels.partitions || kinds.includes("checksum") || kinds.includes("sequence")) return levels.nothing;
  return kinds.includes("echo") ? levels.partitions : levels.order;
}
