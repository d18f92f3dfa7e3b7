/**
 * Builds a topology from an `acks` description. Its tasks share no memory, so they use marker tuples to detect the end
 * of the run.
 *
 * - A spout emits `end` after its rows. A bolt forwards `end`, anchored, once every upstream task has sent it. Tuples
 *   and acks stay in order, so the ack of `end` is a spout's last callback.
 * - The spout then prints its report, and emits `reported`. A bolt prints its own report once it has received
 *   `reported` from every spout. Trees do not time out here, so the bolt also fails the tracked tuples that its script
 *   left unacked. Storm must release all other tuples by itself.
 */
import { type OutputFieldsDeclarer, TopologyBuilder, type Tuple } from "storm-lab";
import { createLog, type Environment, RowSpout, ScriptedBolt, subscribe } from "../acks/components.ts";
import type { AcksDescription } from "../acks/description.ts";
import { wait } from "../wait.ts";
import { printReport } from "./report.ts";

export function createTopology({ spouts, bolts, ackers }: AcksDescription) {
  const environment: Environment = { log: createLog(), wait, countRoots: () => 0 };
  const builder = new TopologyBuilder();
  for (const [number, { rows }] of spouts.entries())
    builder.setSpout(`s${number}`, () => new ReportingSpout(rows, environment));
  for (const [number, bolt] of bolts.entries()) {
    const declarer = builder.setBolt(`b${number}`, () => new ReportingBolt(bolt, environment), bolt.tasks);
    for (const input of bolt.inputs) subscribe(declarer, input);
    for (const from of new Set(bolt.inputs.map((input) => input.from))) declarer.allGrouping(from, "end");
    for (const spout of spouts.keys()) declarer.allGrouping(`s${spout}`, "reported");
  }
  const conf = {
    "topology.acker.executors": ackers,
    "topology.enable.message.timeouts": false,
    "topology.message.timeout.secs": 3600,
    "topology.subprocess.timeout.secs": 3600,
  };
  return { topology: builder.createTopology(), conf };
}

class ReportingSpout extends RowSpout {
  #hasEnded = false;

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    super.declareOutputFields(declarer);
    for (const stream of ["end", "reported"]) declarer.declareStream(stream, []);
  }

  override nextTuple(): void | Promise<void> {
    if (this.hasRows || this.#hasEnded) return super.nextTuple();
    this.#hasEnded = true;
    this.collector.emit("end", [], "end");
  }

  override ack(row: unknown): void {
    if (row === "end") {
      printReport(this.environment.log);
      this.collector.emit("reported", []);
    } else super.ack(row);
  }
}

class ReportingBolt extends ScriptedBolt {
  readonly #tracked: Tuple[] = [];
  readonly #ends: Tuple[] = [];
  #reported = 0;

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    super.declareOutputFields(declarer);
    declarer.declareStream("end", []);
  }

  override execute(tuple: Tuple): void | Promise<void> {
    const stream = tuple.getSourceStreamId();
    if (stream !== "end" && stream !== "reported") {
      if (tuple.getStringByField("rows") !== "" && this.context.conf["topology.acker.executors"] !== 0)
        this.#tracked.push(tuple);
      return super.execute(tuple);
    }
    if (stream === "end") this.#onEnd(tuple);
    else {
      this.#reported++;
      this.collector.ack(tuple);
    }
    if (this.#ends.length < this.#countSenders("end") || this.#reported < this.#countSenders("reported")) return;
    for (const each of this.#tracked) this.collector.fail(each);
    printReport(this.environment.log);
  }

  #onEnd(tuple: Tuple): void {
    if (this.#ends.push(tuple) < this.#countSenders("end")) return;
    this.collector.emit("end", this.#ends, []);
    for (const end of this.#ends) this.collector.ack(end);
  }

  #countSenders(stream: string): number {
    const sources = [...this.context.getSources(this.context.thisComponentId)].filter(([, streams]) =>
      streams.has(stream),
    );
    return sources.flatMap(([id]) => this.context.getComponentTasks(id)).length;
  }
}
