/**
 * Takes a topology through random everyday operations, with edits to its program and a growing input, and checks its
 * output after each (docs/design/code.md). No operation passes a safety option, and none may be refused.
 */
import assert from "node:assert/strict";
import { SeededRandom } from "../../../src/runtime/index.ts";
import { compareOutput, type Line } from "./oracle.ts";
import type { Output, Program } from "./topology.ts";

/** A simulated or a real cluster. Each method resolves when the user's command would return. */
export interface Cluster {
  submit(program: Program, replaces: boolean): Promise<void>;
  /** Starts `submit --replace`, and presses Ctrl-C at some point, which `share` selects from 0 to 1. */
  interruptReplace(program: Program, share: number): Promise<void>;
  kill(): Promise<void>;
  rebalance(workers: number): Promise<void>;
  setActive(isActive: boolean): Promise<void>;
  /** `stop` is followed by `start`. */
  restart(command: "stop" | "restart" | "upgrade"): Promise<void>;
  crashWorker(): Promise<void>;
  append(file: string, text: string): Promise<void>;
  /** The generation of the topology that is submitted. */
  fetchGeneration(): Promise<number>;
  readOutput(): readonly Output[];
  /** Resolves once `isDone` returns true, and rejects if that takes too long. */
  until(isDone: () => boolean): Promise<void>;
}

export const operations = [
  "replace",
  "edit",
  "undo",
  "interrupt",
  "kill",
  "kill-edit",
  "rebalance",
  "stop",
  "restart",
  "upgrade",
  "crash",
] as const;
type Operation = (typeof operations)[number];

const kinds = ["bolt", "memory", "trident"] as const;
const keys = ["a", "b", "c", "d"];
const roundLines = 12;
/** No line lies on the boundary of a window. */
const firstMs = 1_767_571_200_050;
const lineMs = 700;

/** Returns the operations that it has run. Rejects at the first wrong output, and names those so far. */
export async function runOperations(cluster: Cluster, seed: number, count: number): Promise<Operation[]> {
  const run = new Run(cluster, seed);
  const done: Operation[] = [];
  try {
    await run.begin();
    for (let step = 0; step < count; step++) done.push(await run.step());
    return done;
  } catch (error) {
    throw new Error(`seed ${seed}:\n${run.log.join("\n")}\n${error}`, { cause: error });
  }
}

class Run {
  readonly log: string[] = [];
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;
  readonly #lines: Line[] = [];
  /** See `Expected.repeatableId`. By generation. */
  readonly #repeatable = new Map<number, number>();
  #program: Program;
  #earlier: Program;
  #generation = 0;

  constructor(cluster: Cluster, seed: number) {
    this.#cluster = cluster;
    this.#random = new SeededRandom(seed);
    const kind = kinds[seed % kinds.length] ?? "bolt";
    const workers = 1 + this.#random.below(2);
    this.#program = {
      kind,
      stateName: "count",
      stateTasks: 2,
      windowName: "window",
      windowSecs: 10,
      parseTasks: 2,
      workers,
    };
    this.#earlier = this.#program;
  }

  async begin(): Promise<void> {
    this.log.push(JSON.stringify(this.#program));
    await this.#append();
    await this.#cluster.submit(this.#program, false);
    this.#generation = await this.#cluster.fetchGeneration();
    await this.#check();
  }

  async step(): Promise<Operation> {
    const cluster = this.#cluster;
    const operation = this.#pick(operations);
    const isInactive = operation !== "crash" && this.#random.below(4) === 0;
    const before = this.#program;
    this.log.push(`${isInactive ? "deactivate, " : ""}${operation}`);
    await this.#append();
    const { id } = this.#lines.at(-roundLines) as Line;
    await cluster.until(() => this.#readOwn().some((each) => each.type === "line" && each.id >= id));
    if (isInactive) await cluster.setActive(false);
    await this.#perform(operation);
    if (isInactive) await cluster.setActive(true);
    const generation = await cluster.fetchGeneration();
    const mayStartOver = this.#program !== before || (operation === "crash" && before.kind !== "bolt");
    if (!mayStartOver) assert.equal(generation, this.#generation, "an unchanged program has started over");
    this.#generation = generation;
    await this.#check(operation === "crash");
    return operation;
  }

  async #perform(operation: Operation): Promise<void> {
    const cluster = this.#cluster;
    if (operation === "edit" || operation === "kill-edit" || operation === "undo") {
      const next = operation === "undo" ? this.#earlier : this.#edit();
      this.#earlier = this.#program;
      this.#program = next;
      this.log.push(JSON.stringify(next));
    }
    switch (operation) {
      case "rebalance":
        return cluster.rebalance(1 + this.#random.below(3));
      case "stop":
      case "restart":
      case "upgrade":
        return cluster.restart(operation);
      case "kill":
      case "kill-edit":
        await cluster.kill();
        await this.#append();
        return cluster.submit(this.#program, false);
      case "crash":
        this.#repeatable.set(this.#generation, this.#lines.length);
        await cluster.crashWorker();
        // A state in memory is lost, which the next submit must notice.
        return this.#program.kind === "bolt" ? undefined : cluster.submit(this.#program, true);
      case "interrupt":
        await cluster.interruptReplace(this.#program, this.#random.below(100) / 100);
        // This throws if no topology is left.
        await cluster.fetchGeneration();
        return cluster.submit(this.#program, true);
      default:
        return cluster.submit(this.#program, true);
    }
  }

  #edit(): Program {
    const { stateName, stateTasks, windowName, windowSecs, parseTasks, workers } = this.#program;
    const edits: Partial<Program>[] = [
      { kind: this.#pick(kinds) },
      { stateName: `${stateName}2` },
      { stateTasks: (stateTasks % 3) + 1 },
      { windowName: `${windowName}2` },
      { windowSecs: windowSecs === 10 ? 3 : 10 },
      { parseTasks: (parseTasks % 3) + 1 },
      { workers: 3 - workers },
    ];
    return { ...this.#program, ...this.#pick(edits) };
  }

  /** The lines alternate between two files, so each file is in order. */
  async #append(): Promise<void> {
    const added = Array.from({ length: roundLines }, (_, index) => {
      const id = this.#lines.length + index + 1;
      return { id, key: keys[id % keys.length] ?? "", timeMs: firstMs + id * lineMs };
    });
    this.#lines.push(...added);
    for (const [file, own] of Map.groupBy(added, ({ id }) => `${id % 2}.txt`))
      await this.#cluster.append(file, own.map(({ id, key, timeMs }) => `${id} ${key} ${timeMs}\n`).join(""));
  }

  /** Appends lines first, because only they show that the new workers have the earlier ones. */
  async #check(hasCrashed = false): Promise<void> {
    await this.#append();
    if (hasCrashed && this.#repeatable.has(this.#generation))
      this.#repeatable.set(this.#generation, this.#lines.length);
    const repeatableId = this.#repeatable.get(this.#generation) ?? 0;
    const compare = () => compareOutput({ lines: this.#lines, program: this.#program, repeatableId }, this.#readOwn());
    const isSettled = () => compare().missing.length === 0 || compare().surplus.length > 0;
    await this.#cluster.until(isSettled).catch((error: unknown) => this.log.push(String(error)));
    assert.deepEqual(compare(), { missing: [], surplus: [] });
  }

  #readOwn(): Output[] {
    return this.#cluster.readOutput().filter(({ generation }) => generation === this.#generation);
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.below(choices.length)] as T;
  }
}
