/** The base class for windowed bolts. Source: BaseWindowedBolt of Storm 2.8. */
import type { MaybeAsync } from "../../../platform/base/index.ts";
import type {
  AlsoEmits,
  Conf,
  IRichBolt,
  OutputCollector,
  OutputFieldsDeclarer,
  TopologyContext,
} from "../../topology/index.ts";
import { windowKeys } from "./window-conf.ts";
import { Count, type Duration } from "./window-length.ts";
import type { IWindowedBolt, TimestampExtractor, TupleWindow } from "./windowed-bolt.ts";
import { WindowedBoltExecutor } from "./windowed-bolt-executor.ts";

/**
 * A bolt that processes windows of tuples. Windows use arrival time, unless `withTimestampField` or
 * `withTimestampExtractor` selects event time.
 *
 * Each result is anchored to all tuples of its window, as in Storm. So an emit costs time in proportion to the window's
 * length. `collector.emit(window.getNew(), values)` is cheaper, because it anchors only to the window's new tuples. If
 * that result is lost, only those tuples are replayed.
 *
 * @example
 * class Sum extends BaseWindowedBolt {
 *   override execute(window: TupleWindow) {
 *     console.log(window.get().reduce((sum, tuple) => sum + tuple.getNumber(0), 0));
 *   }
 * }
 * new Sum().withWindow(Duration.seconds(10), Duration.seconds(5));
 */
export abstract class BaseWindowedBolt implements IWindowedBolt {
  private windowConf: Conf = {};
  private furtherConf: Conf = {};
  private timestampField: string | null = null;
  private timestampExtractor: TimestampExtractor | null = null;

  get componentKind(): "hosted-bolt" {
    return "hosted-bolt";
  }

  executor(): IRichBolt {
    return new WindowedBoltExecutor(this);
  }

  /**
   * Sets a sliding window, which contains the last `length` tuples or the last `length` of time, and is evaluated after
   * every `slide`. Default slide: each tuple. Throws SL-WINDOW.
   */
  withWindow(length: Count | Duration, slide: Count | Duration = Count.of(1)): this {
    this.windowConf = {
      [length.unit === "tuples" ? windowKeys.lengthCount : windowKeys.lengthMs]: length.value,
      [slide.unit === "tuples" ? windowKeys.slideCount : windowKeys.slideMs]: slide.value,
    };
    return this;
  }

  /** Sets consecutive, non-overlapping windows, so that each tuple is in exactly one. */
  withTumblingWindow(length: Count | Duration): this {
    return this.withWindow(length, length);
  }

  /** Reads each tuple's event time from this field, in milliseconds. */
  withTimestampField(field: string): this {
    this.timestampField = field;
    return this;
  }

  /**
   * Sets a function that returns a tuple's event time in milliseconds. `withTimestampField` takes precedence. By
   * default, arrival time is used.
   */
  withTimestampExtractor(extractor: TimestampExtractor): this {
    this.timestampExtractor = extractor;
    return this;
  }

  /**
   * Emits late tuples on this stream. The field `late_tuple` contains the tuple's values, keyed by field name. By
   * default, late tuples are dropped and logged. Requires event time.
   */
  withLateTupleStream<const Id extends string>(streamId: Id): this & AlsoEmits<Readonly<Record<Id, "late_tuple">>> {
    this.configure({ [windowKeys.lateStream]: streamId });
    return this as this & AlsoEmits<Readonly<Record<Id, "late_tuple">>>;
  }

  /**
   * Sets how far a tuple's timestamp may lag behind the latest one in its partition. A tuple that lags further is late
   * only if the watermark has advanced in the meantime, which depends on timing. Default: 0. Requires event time.
   */
  withLag(lag: Duration): this {
    return this.configure({ [windowKeys.lagMs]: lag.value });
  }

  /**
   * Sets how often the watermark advances, which closes windows and makes older tuples late. Default: every second.
   * Requires event time. Storm 2.8.3 ignores this call.
   */
  withWatermarkInterval(interval: Duration): this {
    return this.configure({ [windowKeys.watermarkMs]: interval.value });
  }

  getTimestampExtractor(): TimestampExtractor | null {
    const { timestampField: field } = this;
    return field === null ? this.timestampExtractor : (tuple) => tuple.getNumberByField(field);
  }

  prepare(_conf: Conf, _context: TopologyContext, _collector: OutputCollector): MaybeAsync {}
  abstract execute(window: TupleWindow): MaybeAsync;
  cleanup(): MaybeAsync {}

  declareOutputFields(_declarer: OutputFieldsDeclarer): unknown {
    return undefined;
  }

  getComponentConfiguration(): Conf | null {
    return { ...this.windowConf, ...this.furtherConf };
  }

  private configure(conf: Conf): this {
    this.furtherConf = { ...this.furtherConf, ...conf };
    return this;
  }
}
