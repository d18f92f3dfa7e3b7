/**
 * The spout waits half a minute before a replay, and gives each emit a new UUID.
 * So the bolt cannot use it to detect a replay.
 */
// check: holds at-least-once
import { randomUUID } from "node:crypto";
import { BaseRichSpout, type Conf, type OutputFieldsDeclarer, type SpoutOutputCollector } from "storm-lab";
import { defineTopology, UniqueTotals, withCheckpoints } from "./parts.ts";

class UuidSpout extends BaseRichSpout {
  readonly #waiting = Array.from({ length: 12 }, (_, at) => 1 + at);
  readonly #pending = new Map<unknown, number>();
  #collector!: SpoutOutputCollector;

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "customer", "product", "amount"]);
  }

  open(_conf: Conf, _context: unknown, collector: SpoutOutputCollector): void {
    this.#collector = collector;
  }

  nextTuple(): void {
    const amount = this.#waiting.shift();
    if (amount === undefined) return;
    const id = randomUUID();
    this.#pending.set(id, amount);
    this.#collector.emit([id, "ada", "tea", amount], id);
  }

  override fail(id: unknown): void {
    setTimeout(() => this.#waiting.push(this.#pending.get(id) ?? 0), 30_000);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", () => new UuidSpout());
  builder.setBolt("totals", new UniqueTotals()).globalGrouping("orders");
}, withCheckpoints);
