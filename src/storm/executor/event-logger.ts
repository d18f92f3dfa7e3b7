/**
 * The event logger. It writes one line for each tuple that debug sampling has picked.
 * Source of the lines: EventLoggerBolt and IEventLogger.EventInfo of Storm 2.8.
 */
import { truncateText } from "../../platform/base/index.ts";
import { BaseRichBolt, type Conf, type OutputCollector, type TopologyContext, type Tuple } from "../topology/index.ts";

/**
 * The fields of the event log stream. The sampled tuple's values are sent as text, so they need not be serializable.
 */
type Values = readonly [componentId: string, messageId: string, timeMs: number, values: string];

export class EventLogger extends BaseRichBolt {
  private readonly write: (line: string) => void;
  private collector!: OutputCollector;

  /** `write` receives a line without a trailing newline. */
  constructor(write: (line: string) => void) {
    super();
    this.write = write;
  }

  override declareOutputFields(): void {}

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(tuple: Tuple): void {
    const [componentId, messageId, timeMs, values] = tuple.getValues() as Values;
    this.write(`${formatJavaDate(timeMs)},${componentId},${tuple.getSourceTask()},${messageId},${values}`);
    this.collector.ack(tuple);
  }
}

const charactersMax = 1000;

/** Formats values like a Java list, `[the, cow]`, on one line. The text is truncated at 1,000 characters. */
export function formatValues(values: readonly unknown[]): string {
  const text = `[${values.map(formatValue).join(", ")}]`.replaceAll(/[\r\n]/g, (end) => (end === "\n" ? "\\n" : "\\r"));
  return truncateText(text, charactersMax);
}

/** Formats a message id, or one value of a tuple. It never throws. */
export function formatValue(value: unknown): string {
  if (value instanceof Uint8Array) return `[${value.length} bytes]`;
  if (typeof value !== "object" || value === null) return String(value).slice(0, charactersMax + 1);
  try {
    return JSON.stringify(value)?.slice(0, charactersMax + 1) ?? String(value);
  } catch {
    // The value is circular, or the user's toJSON throws.
    return "[object]";
  }
}

/** Formats a time like `java.util.Date.toString` in UTC. */
function formatJavaDate(timeMs: number): string {
  const [weekday = "", day, month, year, time] = new Date(timeMs).toUTCString().replace(",", "").split(" ");
  return `${weekday} ${month} ${day} ${time} UTC ${year}`;
}
