/** The streams that a component declares. Source of the rules: Storm, Concepts, "Streams". */
import { type FieldList, toFieldNames } from "./fields.ts";

export const defaultStreamId = "default";

/** A type that maps each stream id to the union of its field names. */
export type StreamFields = Readonly<Record<string, string>>;

/**
 * The same streams as one object type. The `& {}` makes an editor show `{ default: "word" }` instead of the
 * types that built it.
 */
type Flatten<S extends StreamFields> = { -readonly [Id in keyof S]: S[Id] } & {};

export interface StreamSpec {
  readonly fields: readonly string[];
  /** Only a direct stream works with `emitDirect`, and only a direct grouping may subscribe to it. */
  readonly direct: boolean;
}

/**
 * Storm's names for the source of ticks.
 *
 * @example
 * const isTick = (tuple: Tuple) => tuple.getSourceStreamId() === Constants.SYSTEM_TICK_STREAM_ID;
 */
export const Constants = {
  /** The source component of a tick tuple. */
  SYSTEM_COMPONENT_ID: "__system",
  /** The stream of tick tuples. They come if `topology.tick.tuple.freq.secs` is set. */
  SYSTEM_TICK_STREAM_ID: "__tick",
} as const;

/** True for a tick tuple. Source: TupleUtils.isTick of Storm 2.8. */
export function isTick(tuple: { getSourceStreamId(): string }): boolean {
  return tuple.getSourceStreamId() === Constants.SYSTEM_TICK_STREAM_ID;
}

/**
 * Declares the streams that a component emits. Each call returns the declarer.
 * A user who returns it from `declareOutputFields` lets the compiler check every grouping on the component's handle.
 */
export interface OutputFieldsDeclarer<S extends StreamFields = Flatten<Record<never, never>>> {
  /** Never set. It only carries `S` for the compiler. */
  readonly streamFields?: S;
  /**
   * Declares the fields of the `default` stream, like Storm's `declare`. Each emit must give one value for each field,
   * in this order. `createTopology` throws SL-STREAM-DECLARED if a stream is declared twice.
   *
   * @example
   * const declareOutputFields = (declarer: OutputFieldsDeclarer) => declarer.declare(["word", "count"]);
   */
  declare<const F extends string>(fields: FieldList<F>): OutputFieldsDeclarer<Flatten<S & Record<"default", F>>>;
  /** Declares the `default` stream. If `direct` is true, it takes only `emitDirect` and direct groupings. */
  declare<const F extends string>(
    direct: boolean,
    fields: FieldList<F>,
  ): OutputFieldsDeclarer<Flatten<S & Record<"default", F>>>;
  /**
   * Declares a named stream and its fields, like Storm's `declareStream`. Emits and groupings name it by `streamId`.
   * `createTopology` throws SL-STREAM-DECLARED if a stream is declared twice.
   *
   * @example
   * const declareOutputFields = (declarer: OutputFieldsDeclarer) =>
   *   declarer.declare(["word"]).declareStream("errors", ["line"]);
   */
  declareStream<const Id extends string, const F extends string>(
    streamId: Id,
    fields: FieldList<F>,
  ): OutputFieldsDeclarer<Flatten<S & Record<Id, F>>>;
  /** Declares a named stream. If `direct` is true, it takes only `emitDirect` and direct groupings. */
  declareStream<const Id extends string, const F extends string>(
    streamId: Id,
    direct: boolean,
    fields: FieldList<F>,
  ): OutputFieldsDeclarer<Flatten<S & Record<Id, F>>>;
}

/**
 * Marks a component that emits to more streams than its `declareOutputFields` declares. It exists only for the
 * compiler, and no such member exists at run time.
 */
export interface AlsoEmits<S extends StreamFields> {
  /** The field names of the additional streams, for the compiler. */
  readonly alsoEmits: S;
}

/**
 * The field names by stream of a component class. They may be any names if its `declareOutputFields` returns nothing.
 */
export type StreamsOf<C> = C extends { declareOutputFields(declarer: never): OutputFieldsDeclarer<infer S> }
  ? C extends AlsoEmits<infer More>
    ? Flatten<S & More>
    : S
  : StreamFields;

export interface DeclaredStream extends StreamSpec {
  readonly id: string;
}

/** Records the calls of `declare…` in order, with duplicates. `validate.ts` checks them. */
export class StreamCollector implements OutputFieldsDeclarer {
  readonly declared: DeclaredStream[] = [];

  declare(first: boolean | FieldList, second?: FieldList): never {
    return this.add(defaultStreamId, first, second);
  }

  declareStream(streamId: string, first: boolean | FieldList, second?: FieldList): never {
    return this.add(streamId, first, second);
  }

  private add(id: string, first: boolean | FieldList, second: FieldList | undefined): never {
    const direct = typeof first === "boolean" ? first : false;
    const fields = typeof first === "boolean" ? second : first;
    this.declared.push({ id, fields: toFieldNames(fields as FieldList), direct });
    // The types that accumulate in the interface exist only for the compiler.
    return this as never;
  }
}
