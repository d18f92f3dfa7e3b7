/** The bolt that joins streams within a window. Source: JoinBolt of Storm 2.8. */
import {
  type Conf,
  defaultStreamId,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "../../topology/index.ts";
import { BaseWindowedBolt } from "../windowing/base-windowed-bolt.ts";
import type { TupleWindow } from "../windowing/windowed-bolt.ts";
import { checkJoin, type JoinSelector } from "./check-join.ts";
import { type FieldSelector, parseFieldSelector } from "./field-selector.ts";
import { type JoinInput, joinTuples, selectValue } from "./hash-join.ts";
import {
  invalidFieldError,
  invalidSelectorError,
  joinedTwiceError,
  noSelectError,
  unknownPriorError,
} from "./join-errors.ts";

/**
 * Joins the tuples of several inputs that are in the same window and have equal keys, like Storm's `JoinBolt`. Keys are
 * compared by value, and null equals nothing. Each result is anchored to the tuples that it is made of. The bolt needs
 * a window, such as `withTumblingWindow`. With several tasks, each input needs a fields grouping on its key.
 *
 * When a task starts, it throws SL-JOIN if the bolt's groupings do not match the join's inputs, and SL-JOIN-FIELD if
 * the join uses a field that no input has.
 *
 * @example
 * // select item, users.name from orders join users on users.id = orders.userId
 * new JoinBolt("orders", "userId")
 *   .join("users", "id", "orders")
 *   .select("item, users:name")
 *   .withTumblingWindow(Duration.seconds(10));
 */
export class JoinBolt extends BaseWindowedBolt {
  /** Selects how inputs are identified: `SOURCE` means the ids of components, and `STREAM` the ids of streams. */
  static readonly Selector = { SOURCE: "SOURCE", STREAM: "STREAM" } as const;

  private readonly selector: JoinSelector;
  private readonly inputs: JoinInput[];
  private selected: readonly FieldSelector[] = [];
  private outputStreamId: string = defaultStreamId;
  private collector!: OutputCollector;

  /** Starts a join with the component `sourceId`, keyed by `field` (`outer.inner` for a nested key). Throws SL-JOIN. */
  constructor(sourceId: string, field: string);
  /** Starts a join. With `JoinBolt.Selector.STREAM`, all inputs are identified by stream id. Throws SL-JOIN. */
  constructor(selector: "SOURCE" | "STREAM", input: string, field: string);
  constructor(...args: readonly string[]) {
    super();
    const [selector, name = "", field] = args.length > 2 ? args : [JoinBolt.Selector.SOURCE, ...args];
    if (selector !== "SOURCE" && selector !== "STREAM") throw invalidSelectorError(selector);
    this.selector = selector;
    this.inputs = [{ name, key: parseKey(name, field as string), join: null }];
  }

  /**
   * Adds an inner join: a row gets each tuple of `input` whose `field` equals the key of the earlier input `prior`.
   * A row without such a tuple is dropped. Throws SL-JOIN if `input` is part of the join already, or `prior` is not.
   */
  join(input: string, field: string, prior: string): this {
    return this.addInput("inner", input, field, prior);
  }

  /**
   * Like `join`, but keeps an unmatched row, with null for the fields of `input`. The row is kept even if its key is
   * null or missing, as in SQL. Storm 2.8.3 drops such a row.
   */
  leftJoin(input: string, field: string, prior: string): this {
    return this.addInput("left", input, field, prior);
  }

  /**
   * Names the output fields, with commas between them. `name` takes the first value that is not null, in the order of
   * the inputs. `users:name` takes that of one input, and `address.city` a nested value of an object or a `Map`.
   * A missing value is null. Each output field is named as it is written here. Throws SL-JOIN.
   */
  select(fields: string): this;
  select(fields: string, ...further: readonly unknown[]): this {
    if (typeof fields !== "string" || further.length > 0) throw noSelectError();
    this.selected = fields.split(",").map(parseFieldSelector);
    return this;
  }

  /** Emits the results on this stream. Default: the stream `default`. */
  withOutputStream(streamId: string): this {
    this.outputStreamId = streamId;
    return this;
  }

  /** Declares the fields of `select`. Throws SL-JOIN if there are none. */
  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    if (this.selected.length === 0) throw noSelectError();
    const names = this.selected.map(({ name }) => name);
    return declarer.declareStream(this.outputStreamId, names);
  }

  /** Compares the join with the bolt's groupings. Throws SL-JOIN and SL-JOIN-FIELD. */
  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    checkJoin(context, this.selector, this.inputs, this.selected);
    this.collector = collector;
  }

  /** Emits the joined rows of one window. Throws SL-KEY-VALUE, and SL-JOIN-FIELD for an invalid nested field. */
  override execute(window: TupleWindow): void {
    const { inputs } = this;
    const byInput = Map.groupBy(window.get(), (tuple) => this.getInputName(tuple));
    const tuplesOfInputs = inputs.map(({ name }) => byInput.get(name) ?? []);
    for (const row of joinTuples(inputs, tuplesOfInputs)) {
      const anchors = row.filter((tuple) => tuple !== null);
      const values = this.selected.map((field) => selectValue(inputs, row, field));
      this.collector.emit(this.outputStreamId, anchors, values);
    }
  }

  private addInput(type: "inner" | "left", name: string, field: string, priorName: string): this {
    const joined = this.inputs.map((input) => input.name);
    if (joined.includes(name)) throw joinedTwiceError(name);
    const prior = joined.indexOf(priorName);
    if (prior < 0) throw unknownPriorError(name, priorName, joined);
    this.inputs.push({ name, key: parseKey(name, field), join: { type, prior } });
    return this;
  }

  private getInputName(tuple: Tuple): string {
    return this.selector === "STREAM" ? tuple.getSourceStreamId() : tuple.getSourceComponent();
  }
}

function parseKey(input: string, field: string): FieldSelector {
  const key = parseFieldSelector(field);
  if (key.input !== null) throw invalidFieldError(field);
  return { ...key, input };
}
