/** Counts items on several workers that are killed, and then checks the counts in the database. */

import { getErrorMessage } from "../../../../src/platform/base/index.ts";
import { type Database, SeededRandom } from "../../../../src/runtime/index.ts";
import { redisServer, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { ChangelogState, MemoryStore } from "../../../../src/storm/stateful/index.ts";
import { Coordinator } from "../executor/coordinator.ts";
import { buildCountingTopology, countedConf, database, Items, timesByBolt } from "./counted-items.ts";

interface Kill {
  readonly worker: number;
  /** The number of the Runtime call, counted from `atMs`, at which the worker dies. */
  readonly operation: number;
  readonly atMs: number;
}

export interface CountedResult {
  readonly violations: readonly string[];
  readonly deaths: number;
  /** The number of repeated emits. */
  readonly replays: number;
}

export const workers = 3;
const lookMs = 100;
/** There are no faults after the last kill. Each recovery takes one or two message timeouts. */
const recoveryMs = 60_000;

/** Some kills happen during the first checkpoints, and others later. */
export function planKills(seed: number): Kill[] {
  const random = new SeededRandom(seed, "kills");
  return Array.from({ length: 1 + random.below(3) }, () => {
    return { worker: random.below(workers), operation: 1 + random.below(60), atMs: random.below(800) };
  });
}

export async function runCounted(seed: number, kills: readonly Kill[], isChangelog = false): Promise<CountedResult> {
  const random = new SeededRandom(seed, "counted items");
  const world = new SimulatedWorld({ seed, logLevel: "error" });
  world.start({ host: "db", program: redisServer });
  const items = new Items();
  const coordinator = new Coordinator({
    world,
    workers,
    conf: { ...countedConf, "storm-lab.state.changelog": isChangelog },
    makeTopology: (process) => buildCountingTopology(process, items),
    restartDelayMs: () => random.below(500),
    moves: () => false,
  });
  const violations: string[] = [];
  try {
    const observer = world.start({ host: "observer", name: "observer" }).runtime;
    const open = observer.databases.open(database);
    const counts = new Observer(await world.finish(open, { what: "the database" }), violations);
    coordinator.startAll();
    for (const { worker, operation, atMs } of kills) {
      world.at(atMs, () => {
        const pid = coordinator.findPid(worker);
        if (pid !== undefined) world.killAtOperation(pid, operation);
      });
    }
    const looks = observer.timers.every(lookMs, () => void counts.inspect());
    const what = "every item is acked and all is quiet";
    await world.until(() => items.allAcked && coordinator.quiet, { what, deadlineMs: recoveryMs });
    looks.cancel();
    await world.finish(counts.inspect(), { what: "a last look" });
    for (const [item, emits] of items.emits.entries()) counts.check(item, emits);
    for (const thrown of coordinator.failures) violations.push(`a component failed: ${getErrorMessage(thrown)}`);
  } catch (error) {
    violations.push(getErrorMessage(error));
  }
  const replays = items.emits.reduce((sum, emits) => sum + emits - 1, 0);
  return { violations, deaths: coordinator.deaths, replays };
}

/** Returns the committed counts in the changelogs among these texts, by component and item. */
async function listChangelogCounts(texts: ReadonlyMap<string, string>): Promise<[string, number][]> {
  const store = new MemoryStore();
  await store.write(texts);
  const counts: [string, number][] = [];
  for (const key of texts.keys()) {
    const [, prefix, component] = /^(.*\/(\w+)#\d+\/changelog)\/head$/.exec(key) ?? [];
    if (prefix === undefined) continue;
    for (const [item, count] of await ChangelogState.open<number>({ store, prefix }, 1))
      counts.push([`${component} ${item}`, count]);
  }
  return counts;
}

/** Reads the committed counts again and again. */
class Observer {
  readonly #database: Database;
  readonly #violations: string[];
  /** The counts by component and item. */
  #counts: ReadonlyMap<string, number> = new Map();

  constructor(opened: Database, violations: string[]) {
    this.#database = opened;
    this.#violations = violations;
  }

  /** Checks that a committed count never decreases. */
  async inspect(): Promise<void> {
    const texts = await this.#database.scan("");
    const values = [...texts].flatMap(([key, text]): [string, number][] => {
      const [, component, item] = /\/(\w+)#\d+\/value\/(.+)$/.exec(key) ?? [];
      return component === undefined ? [] : [[`${component} ${item}`, Number(text)]];
    });
    const now = new Map([...values, ...(await listChangelogCounts(texts))]);
    for (const [name, count] of this.#counts) {
      if ((now.get(name) ?? 0) < count) this.#violations.push(`${name} went back from ${count} to ${now.get(name)}`);
    }
    this.#counts = now;
  }

  /** Checks an item's count: its acked emit must be counted, and each of its other emits may be. */
  check(item: number, emits: number): void {
    for (const [component, times] of Object.entries(timesByBolt)) {
      const count = this.#counts.get(`${component} ${item}`) ?? 0;
      if (count < times || count > times * emits)
        this.#violations.push(`${component} counted item ${item} ${count} times, it was emitted ${emits} times`);
    }
  }
}
