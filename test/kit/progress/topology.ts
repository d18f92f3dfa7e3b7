/**
 * The program of the test of progress. Each input line is `ID KEY TIME`. The states and the windows hold the ids of
 * their lines, so the test sees exactly which line was lost or repeated.
 */
import { appendFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import {
  BaseBasicBolt,
  BaseStatefulBolt,
  BaseWindowedBolt,
  type BasicOutputCollector,
  type Conf,
  Duration,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
  type TupleWindow,
} from "storm-lab";
import { type CombinerAggregator, FileBatchSpout, MemoryMapStateFactory, TridentTopology } from "storm-lab/trident";

export const topologyName = "progress";

/** What a student may edit. */
export interface Program {
  /** A Trident program always has its state in memory, and no window. */
  readonly kind: "bolt" | "memory" | "trident";
  readonly stateName: string;
  readonly stateTasks: number;
  readonly windowName: string;
  readonly windowSecs: number;
  readonly parseTasks: number;
  readonly workers: number;
}

export type Output = { readonly generation: number } & (
  | { readonly type: "line"; readonly id: number }
  | { readonly type: "total"; readonly key: string; readonly ids: readonly number[] }
  | { readonly type: "window"; readonly endMs: number; readonly ids: readonly number[] }
);

export interface Surroundings {
  /** The folder with the input files. */
  readonly input: string;
  write(output: Output): void;
  pause(ms: number): Promise<unknown>;
}

/** Long enough for tuples to be in flight when an operation begins. */
const sinkMs = 40;

export default function progress([folder = "", program = ""]: readonly string[]): TopologyDefinition {
  const write = (output: Output) => appendFileSync(`${folder}/output.ndjson`, `${JSON.stringify(output)}\n`);
  return buildProgram(JSON.parse(program), { input: `${folder}/input`, write, pause: setTimeout });
}

export function buildProgram(program: Program, surroundings: Surroundings): TopologyDefinition {
  const conf = {
    "topology.workers": program.workers,
    ...(program.kind === "memory" && { "topology.state.provider": "memory" }),
  };
  const build = program.kind === "trident" ? buildTrident : buildBolts;
  return { name: topologyName, conf, topology: build(program, surroundings) };
}

function getGeneration(conf: Conf): number {
  return Number(conf["storm-lab.state.generation"]);
}

function parseLine(tuple: Pick<Tuple, "getString">): [id: number, key: string, time: number] {
  const [id, key = "", time] = tuple.getString(0).split(" ");
  return [Number(id), key, Number(time)];
}

function buildTrident({ stateName, stateTasks }: Program, { input, write, pause }: Surroundings) {
  let generation = 0;
  const collect: CombinerAggregator<number[]> = {
    init: (tuple) => [tuple.getNumber(0)],
    combine: (first, second) => [...first, ...second],
    zero: () => [],
  };
  const prepare = (conf: Conf) => {
    generation = getGeneration(conf);
  };
  const topology = new TridentTopology();
  topology
    .newStream("lines", new FileBatchSpout(input))
    .map(parseLine, ["id", "key", "time"])
    .filter({
      prepare,
      isKeep: async (tuple) => {
        await pause(sinkMs);
        write({ generation, type: "line", id: tuple.getNumber(0) });
        return true;
      },
    })
    .groupBy(["key"])
    .persistentAggregate(new MemoryMapStateFactory(stateName), ["id"], collect, ["ids"])
    .parallelismHint(stateTasks)
    .newValuesStream()
    .filter({
      prepare,
      isKeep: (tuple) => {
        write({ generation, type: "total", key: tuple.getString(0), ids: tuple.values[1] as number[] });
        return true;
      },
    });
  return topology.build();
}

class Parse extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "key", "time"]);
  }

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emit(parseLine(tuple));
  }
}

function buildBolts(program: Program, { input, write, pause }: Surroundings) {
  let generation = 0;
  class Sink extends BaseBasicBolt {
    override prepare(conf: Conf): void {
      generation = getGeneration(conf);
    }

    override async execute(tuple: Tuple): Promise<void> {
      await pause(sinkMs);
      write({ generation, type: "line", id: tuple.getNumber(0) });
    }
  }
  class Collect extends BaseStatefulBolt<KeyValueState<string, number[]>> {
    collector!: OutputCollector;
    state: KeyValueState<string, number[]> | null = null;
    written = "";

    override prepare(conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
      generation = getGeneration(conf);
      this.collector = collector;
    }

    override initState(state: KeyValueState<string, number[]>): void {
      this.state = state;
    }

    override execute(tuple: Tuple): void {
      const key = tuple.getString(1);
      this.state?.put(key, [...this.state.get(key, []), tuple.getNumber(0)]);
      this.collector.ack(tuple);
    }

    override preCommit(): void {
      const entries = [...(this.state ?? [])];
      if (JSON.stringify(entries) === this.written) return;
      this.written = JSON.stringify(entries);
      for (const [key, ids] of entries) write({ generation, type: "total", key, ids });
    }
  }
  class Window extends BaseWindowedBolt {
    override prepare(conf: Conf): void {
      generation = getGeneration(conf);
    }

    override execute(window: TupleWindow): void {
      const ids = window.get().map((tuple) => tuple.getNumber(0));
      write({ generation, type: "window", endMs: Number(window.getEndTimestamp()), ids });
    }
  }
  const window = () => new Window().withTumblingWindow(Duration.seconds(program.windowSecs)).withTimestampField("time");
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout(input));
  builder.setBolt("parse", () => new Parse(), program.parseTasks).shuffleGrouping("lines");
  builder.setBolt("sink", () => new Sink()).shuffleGrouping("parse");
  builder.setBolt(program.stateName, () => new Collect(), program.stateTasks).fieldsGrouping("parse", ["key"]);
  builder.setBolt(program.windowName, window).globalGrouping("parse");
  return builder.createTopology();
}
