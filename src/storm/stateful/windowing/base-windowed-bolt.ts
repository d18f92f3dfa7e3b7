/** The bolt over windows that users extend. Source: BaseWindowedBolt of Storm 2.8. */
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
 * A bolt that processes windows of tuples. Windows use the time at which tuples arrive.
 * `withTimestampField` or `withTimestampExtractor` uses the tuples' own time.
 *
 * Each result is anchored to all tuples of its window, as in Storm. So an emit costs time in proportion to the
 * window's length. `collector.emit(window.getNew(), values)` costs only the slide.
 * But a lost result then replays only the new tuples, and none if the window has no new ones.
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
   * A window has the last `length` tuples or the last `length` of time, and is evaluated after every `slide`.
   * Default slide: each tuple. Throws SL-WINDOW.
   */
  withWindow(length: Count | Duration, slide: Count | Duration = Count.of(1)): this {
    this.windowConf = {
      [length.unit === "tuples" ? windowKeys.lengthCount : windowKeys.lengthMs]: length.value,
      [slide.unit === "tuples" ? windowKeys.slideCount : windowKeys.slideMs]: slide.value,
    };
    return this;
  }

  /** Windows that follow each other: each tuple is in one. */
  withTumblingWindow(length: Count | Duration): this {
    return this.withWindow(length, length);
  }

  /** Reads each tuple's own time from this field, in milliseconds. */
  withTimestampField(field: string): this {
    this.timestampField = field;
    return this;
  }

  /**
   * Computes each tuple's own time, in milliseconds, with this function. `withTimestampField` takes precedence.
   * Default: the time of arrival counts.
   */
  withTimestampExtractor(extractor: TimestampExtractor): this {
    this.timestampExtractor = extractor;
    return this;
  }

  /**
   * Emits tuples that come too late for their windows on this stream.
   * The field `late_tuple` holds each as an object of its values by field name.
   * Default: late tuples are dropped, and the log says so. Only for tuples with their own time.
   */
  withLateTupleStream<const Id extends string>(streamId: Id): this & AlsoEmits<Readonly<Record<Id, "late_tuple">>> {
    this.configure({ [windowKeys.lateStream]: streamId });
    return this as this & AlsoEmits<Readonly<Record<Id, "late_tuple">>>;
  }

  /**
   * Sets how much later than the latest tuple of its stream a tuple may come. A tuple that comes even later is late
   * only if the watermark has moved meanwhile, which depends on speed. Default: 0. Only for tuples with their own time.
   */
  withLag(lag: Duration): this {
    return this.configure({ [windowKeys.lagMs]: lag.value });
  }

  /**
   * Sets how often the watermark moves, which ends windows and makes older tuples late. Default: every second.
   * Only for tuples with their own time. Storm 2.8.3 ignores this call.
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
