/** Builds valid operations from random numbers, tracking each stream's fields and value types. */
import { type Aggregation, findOrigin, type JoinSide, listUpstream, type Operation, type Row } from "./description.ts";

/** How often each type of operation is drawn. */
export const operationWeights = {
  filter: 2,
  each: 1,
  map: 1,
  flatMap: 1,
  project: 1,
  repartition: 5,
  aggregate: 3,
  partitionAggregate: 2,
  minBy: 1,
  maxBy: 1,
  merge: 3,
  join: 3,
  persistentAggregate: 4,
  partitionPersist: 1,
  stateQuery: 5,
  window: 2,
  failure: 2,
} as const;

export interface Draw {
  readonly type: keyof typeof operationWeights;
  readonly numbers: readonly number[];
  readonly hint: number | undefined;
}

interface Field {
  readonly name: string;
  /** `whole` is an integer, and `nullable` is an integer or null. */
  readonly type: "whole" | "nullable" | "any";
}

/** An operation and its output fields, or null if the operation cannot be applied to the existing streams. */
type Made = readonly [Operation, readonly Field[]] | null;

type Kind = Aggregation["kind"];

const stateKinds: readonly Kind[] = ["count", "sum", "least", "total", "checksum"];
const windowKinds: readonly Kind[] = ["sequence", "echo"];

export class GraphBuilder {
  readonly operations: Operation[] = [];
  readonly #fields: (readonly Field[])[] = [];
  #numbers: readonly number[] = [];
  #used = 0;
  #names = 0;

  addSpout(batches: readonly (readonly Row[])[], isSingle: boolean, hint: number | undefined): void {
    const fields = [this.#createField("any"), this.#createField("whole"), this.#createField("nullable")];
    this.#push([{ type: "spout", fields: getNames(fields), batches, isSingle }, fields], hint);
  }

  add({ type, numbers, hint }: Draw): void {
    this.#numbers = numbers;
    this.#used = 0;
    const streams = [...this.operations.keys()];
    // Half of the operations extend the newest stream.
    const input = this.#pick([true, false]) ? streams.length - 1 : this.#pick(streams);
    this.#push(this.#make(type, input, this.#getFields(input)), hint);
  }

  #make(type: Draw["type"], input: number, fields: readonly Field[]): Made {
    switch (type) {
      case "each": {
        const added = this.#createField("whole");
        return [{ type, input, field: this.#pick(fields).name, output: added.name }, [...fields, added]];
      }
      case "filter":
        return [
          { type, input, field: this.#pick(fields).name, keeps: this.#pick(["odd", "not-null"] as const) },
          fields,
        ];
      case "map": {
        const reversed = fields.toReversed().map((field) => this.#createField(field.type));
        return [{ type, input, outputs: getNames(reversed) }, reversed];
      }
      case "flatMap":
        return [{ type, input }, fields];
      case "project": {
        const kept = this.#pickFields(fields, 2);
        return [{ type, input, fields: getNames(kept) }, kept];
      }
      case "failure":
        return this.operations.some((each) => each.type === type)
          ? null
          : [{ type, input, at: this.#pick([0, 1, 2, 4]) }, fields];
      case "repartition": {
        const key = getNames(this.#pickKey(fields));
        const by = this.#pick([
          "shuffle",
          "localOrShuffle",
          "broadcast",
          "global",
          "batchGlobal",
          "custom",
          key,
          key,
          key,
          key,
        ] as const);
        return [{ type, input, by }, fields];
      }
      case "minBy":
      case "maxBy": {
        const numbers = fields.filter((field) => field.type !== "any");
        return numbers.length === 0
          ? null
          : [{ type, input, field: this.#pick(numbers).name, isGuarded: true }, fields];
      }
      case "partitionPersist": {
        const outputs = [this.#createField("whole"), this.#createField("whole"), this.#createField("whole")];
        return [{ type, input, outputs: getNames(outputs) as [string, string, string] }, outputs];
      }
      case "merge":
        return this.#makeMerge(input, fields);
      case "join":
        return this.#makeJoin(input);
      case "stateQuery":
        return this.#makeQuery(input, fields);
      default:
        return this.#makeAggregation(type, input, fields);
    }
  }

  #makeAggregation(
    type: "aggregate" | "partitionAggregate" | "persistentAggregate" | "window",
    input: number,
    fields: readonly Field[],
  ): Made {
    if (type === "window") {
      const [aggregation, result] = this.#pickAggregation(fields, windowKinds);
      const length = this.#pick([1, 2, 3, 4]);
      return [{ type, input, length, slide: Math.min(length, this.#pick([1, 2, 3, 4])), aggregation }, [result]];
    }
    const kinds = type === "persistentAggregate" ? stateKinds : [...stateKinds, ...windowKinds];
    const [aggregation, result] = this.#pickAggregation(fields, kinds);
    if (type === "partitionAggregate") return [{ type, input, aggregation }, [result]];
    const key = this.#pick([true, true, false]) ? this.#pickKey(fields) : [];
    const grouping = key.length === 0 ? {} : { groupBy: getNames(key) };
    if (type === "persistentAggregate") {
      const guarantee = this.#pick(["opaque", "transactional", "none"] as const);
      return [{ type, input, ...grouping, aggregation, guarantee }, [...key, result]];
    }
    const chained = Array.from({ length: this.#pick([0, 0, 1, 2]) }, () => this.#pickAggregation(fields, kinds));
    const aggregations = [aggregation, ...chained.map(([each]) => each)];
    return [{ type, input, ...grouping, aggregations }, [...key, result, ...chained.map(([, field]) => field)]];
  }

  #makeMerge(input: number, fields: readonly Field[]): Made {
    const others = this.#listOthers([input]).filter((index) => this.#getFields(index).length === fields.length);
    if (others.length === 0) return null;
    const other = this.#pick(others);
    const merged = fields.map(
      (field, at): Field => (this.#getFields(other)[at]?.type === field.type ? field : { ...field, type: "any" }),
    );
    return [{ type: "merge", inputs: [input, other] }, merged];
  }

  #makeJoin(first: number): Made {
    const inputs = [first];
    for (let left = this.#pick([1, 1, 1, 2]); left > 0; left--) {
      const others = this.#listOthers(inputs);
      if (others.length > 0) inputs.push(this.#pick(others));
    }
    if (inputs.length === 1) return null;
    // The keys have the same positions on all sides, so that they often match.
    const narrowest = inputs.map((input) => this.#getFields(input)).reduce((a, b) => (b.length < a.length ? b : a));
    const positions = this.#pickKey(narrowest).map((field) => narrowest.indexOf(field));
    const sides = inputs.map((input): JoinSide => {
      const key = positions.map((at) => this.#getFields(input)[at]?.name ?? "");
      return { input, key, isOuter: this.#pick([false, true]) };
    });
    const others = sides.flatMap(({ input, key }) => this.#getFields(input).filter(({ name }) => !key.includes(name)));
    const fields = [
      ...positions.map(() => this.#createField("any")),
      ...others.map(({ type }) => this.#createField(type === "any" ? "any" : "nullable")),
    ];
    return [{ type: "join", sides, outputs: getNames(fields) }, fields];
  }

  /**
   * Creates a state query that is fed by the same spout as the state, because batches of different spouts would race.
   */
  #makeQuery(drawn: number, drawnFields: readonly Field[]): Made {
    const upstream = listUpstream(this.operations, drawn);
    const states = [...this.operations.entries()].flatMap(([index, operation]) =>
      operation.type === "persistentAggregate" &&
      listUpstream(this.operations, index).some((each) => upstream.includes(each))
        ? { index, ...operation }
        : [],
    );
    if (states.length === 0) return this.#makeAggregation("persistentAggregate", drawn, drawnFields);
    const state = this.#pick(states);
    const input = this.#pick([state.input, drawn]);
    const fields = this.#getFields(input);
    const groupBy = state.groupBy ?? [];
    if (fields.length < groupBy.length) return null;
    const key = groupBy.every((name) => getNames(fields).includes(name))
      ? groupBy
      : getNames(fields).slice(0, groupBy.length);
    const added = this.#createField("nullable");
    const isGrouped = this.#pick([true, true, true, false]);
    return [{ type: "stateQuery", input, state: state.index, key, isGrouped, output: added.name }, [...fields, added]];
  }

  #pickAggregation(fields: readonly Field[], kinds: readonly Kind[]): readonly [Aggregation, Field] {
    const field = this.#pick(fields);
    const drawn = this.#pick(kinds);
    const kind = drawn === "sum" && field.type !== "whole" ? "count" : drawn;
    const types: Partial<Record<Kind, Field["type"]>> = { least: "nullable", sequence: "any" };
    const result = this.#createField(types[kind] ?? "whole");
    return [{ kind, field: field.name, output: result.name }, result];
  }

  /** Storm cannot tell the inputs of an operation apart if they come from the same operation. */
  #listOthers(inputs: readonly number[]): number[] {
    const origins = inputs.map((input) => findOrigin(this.operations, input));
    return [...this.operations.keys()].filter((index) => !origins.includes(findOrigin(this.operations, index)));
  }

  /** Picks the key fields. It prefers the first field, which is where spouts put the edge-case values. */
  #pickKey(fields: readonly Field[]): readonly Field[] {
    return this.#pick([true, false]) ? fields.slice(0, 1) : this.#pickFields(fields, 2);
  }

  /** Returns at least one field, and at most `count`. */
  #pickFields(fields: readonly Field[], count: number): readonly Field[] {
    return [...new Set(Array.from({ length: count }, () => this.#pick(fields)))];
  }

  #pick<T>(choices: readonly T[]): T {
    const number = this.#numbers[this.#used++ % this.#numbers.length] ?? 0;
    return choices[number % choices.length] as T;
  }

  #push(made: Made, hint: number | undefined): void {
    if (made === null) return;
    const [operation, fields] = made;
    this.operations.push(hint === undefined ? operation : { ...operation, hint });
    this.#fields.push(fields);
  }

  #getFields(index: number): readonly Field[] {
    return this.#fields[index] ?? [];
  }

  #createField(type: Field["type"]): Field {
    return { name: `f${this.#names++}`, type };
  }
}

function getNames(fields: readonly Field[]): string[] {
  return fields.map(({ name }) => name);
}
