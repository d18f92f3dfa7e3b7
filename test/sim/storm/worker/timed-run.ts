/** Runs event-time windows over files on simulated workers. Each line is `KEY TIME ID`. */
import {
  BaseStatefulWindowedBolt,
  BaseWindowedBolt,
  Duration,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type Tuple,
  type TupleWindow,
} from "../../../../src/index.ts";
import { pause, type Runtime } from "../../../../src/runtime/index.ts";
import { planTopology } from "../../../../src/storm/executor/index.ts";
import { type Conf, FailedException, type StormTopology } from "../../../../src/storm/topology/index.ts";
import { basicBolt, bolt } from "../../../kit/scripted-components.ts";
import { type LiveWorker, topologyId, WorkerFixture } from "./worker-fixture.ts";

export interface Line {
  readonly key: string;
  readonly atMs: number;
  readonly id: number;
}

export interface Setup {
  readonly seed: number;
  readonly workers: number;
  readonly spoutTasks: number;
  readonly parseTasks: number;
  /** How the second bolt waits: not at all, in overlapping calls, or after `execute` has returned. */
  readonly relay: "plain" | "async" | "callback";
  readonly windowTasks: number;
  readonly lengthMs: number;
  readonly slideMs: number;
  readonly isStateful: boolean;
  readonly conf: Conf;
}

export const plainSetup: Setup = {
  ...{ seed: 1, workers: 1, spoutTasks: 1, parseTasks: 1, relay: "plain", windowTasks: 1 },
  ...{ lengthMs: 10_000, slideMs: 10_000, isStateful: false, conf: {} },
};

/** The ids of one key in one window. */
export type Row = readonly [name: string, ids: readonly number[]];

function emitRows(window: TupleWindow, collector: OutputCollector): void {
  for (const [key, tuples] of Map.groupBy(window.get(), (tuple) => tuple.getString(0)))
    collector.emit([`${window.getEndTimestamp()} ${key}`, tuples.map((tuple) => tuple.getNumber(2))]);
}

class Rows extends BaseWindowedBolt {
  collector!: OutputCollector;
  override prepare(_conf: unknown, _context: unknown, collector: OutputCollector) {
    this.collector = collector;
  }
  override execute(window: TupleWindow) {
    emitRows(window, this.collector);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    declarer.declare(["name", "ids"]);
  }
}

class StatefulRows extends BaseStatefulWindowedBolt<KeyValueState<string, number>> {
  collector!: OutputCollector;
  override prepare = Rows.prototype.prepare;
  override execute = Rows.prototype.execute;
  override declareOutputFields = Rows.prototype.declareOutputFields;
  override initState() {}
}

export class TimedRun {
  readonly rows: Row[] = [];
  readonly fixture: WorkerFixture;
  /** Each returns true if its bolt should fail the tuple. */
  failsLine: () => boolean = () => false;
  failsRow: () => boolean = () => false;
  readonly #setup: Setup;
  readonly #workers: LiveWorker[] = [];
  readonly #files = new Map<string, string>();
  readonly #runtime: Runtime;

  constructor(setup: Setup) {
    this.#setup = setup;
    this.fixture = new WorkerFixture({ seed: setup.seed, conf: setup.conf }, ({ runtime }) => this.#build(runtime));
    this.#runtime = this.fixture.world.start({ host: "node1", name: "writer" }).runtime;
  }

  async begin(): Promise<void> {
    const { executors } = planTopology(this.#build(this.#runtime).description, { "topology.acker.executors": 1 });
    const place = (index: number) => 6700 + (index % this.#setup.workers);
    await this.fixture.begin(executors.map(({ tasks }, index) => [tasks[0]!, tasks.at(-1)!, "s1", place(index)]));
    await this.#startAll();
  }

  async append(file: string, lines: readonly Line[]): Promise<void> {
    const { fs } = this.#runtime;
    const text = (this.#files.get(file) ?? "") + lines.map(({ key, atMs, id }) => `${key} ${atMs} ${id}\n`).join("");
    this.#files.set(file, text);
    await this.fixture.finish(fs.makeDirectory("/in"));
    await this.fixture.finish(fs.writeFile(`/in/${file}`, Buffer.from(text)));
  }

  async wait(forMs: number): Promise<void> {
    await this.fixture.world.run({ forMs });
  }

  /** Deactivates the topology until it is at rest, and restarts all workers. */
  async restart(whileStopped: () => Promise<void> = async () => {}): Promise<void> {
    const { fixture } = this;
    await fixture.nimbus.setStatus(topologyId, "INACTIVE");
    await this.wait(15_000);
    for (const { running } of this.#workers) await fixture.finish(running.stop());
    await whileStopped();
    await fixture.nimbus.setStatus(topologyId, "ACTIVE");
    await this.#startAll();
  }

  async crash(index: number): Promise<void> {
    const { process } = this.#workers[index]!;
    process.runtime.processes.signal(process.pid, "SIGKILL");
    await this.wait(3000);
    this.#workers[index] = await this.fixture.start(1, 6700 + index);
  }

  /** Holds up one worker, as a bolt does that blocks its thread. */
  async block(index: number, meanwhile: () => Promise<void>): Promise<void> {
    const { pid } = this.#workers[index]!.process;
    this.fixture.world.pause(pid);
    await meanwhile();
    this.fixture.world.resume(pid);
  }

  async #startAll(): Promise<void> {
    for (let index = 0; index < this.#setup.workers; index++)
      this.#workers[index] = await this.fixture.start(1, 6700 + index);
  }

  #build({ timers, random }: Runtime): StormTopology {
    const { spoutTasks, parseTasks, relay, windowTasks, lengthMs, slideMs, isStateful } = this.#setup;
    const declares = ["key", "time", "id"];
    const builder = new TopologyBuilder();
    builder.setSpout("lines", () => new FileSpout("/in"), spoutTasks);
    const parse = basicBolt({
      declares,
      execute: (tuple, collector) => {
        if (this.failsLine()) throw new FailedException("rejected");
        const [key, atMs, id] = tuple.getString(0).split(" ");
        collector.emit([key, Number(atMs), Number(id)]);
      },
    });
    builder.setBolt("parse", parse, parseTasks).shuffleGrouping("lines");
    const execute = (tuple: Tuple, collector: OutputCollector) => {
      const forward = () => {
        collector.emit(tuple, tuple.getValues());
        collector.ack(tuple);
      };
      if (relay === "async") return pause(timers, random.below(2500)).then(forward);
      return relay === "plain" ? forward() : void timers.after(random.below(2500), forward);
    };
    builder
      .setBolt("relay", bolt({ declares, execute }), parseTasks)
      .fieldsGrouping("parse", ["id"])
      .addConfiguration("storm-lab.task.execute.max.in.flight", 50);
    const createWindow = () =>
      (isStateful ? new StatefulRows() : new Rows())
        .withWindow(Duration.of(lengthMs), Duration.of(slideMs))
        .withTimestampField("time");
    builder.setBolt("window", createWindow, windowTasks).fieldsGrouping("relay", ["key"]);
    const sink = basicBolt({
      execute: (tuple) => {
        if (this.failsRow()) throw new FailedException("the database is busy");
        this.rows.push([tuple.getString(0), (tuple.getValue(1) as number[]).toSorted((a, b) => a - b)]);
      },
    });
    builder.setBolt("sink", sink).shuffleGrouping("window");
    return builder.createTopology();
  }
}
