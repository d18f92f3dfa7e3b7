/**
 * Runs one seed: a tracked word count on several workers, with faults.
 * In the end it checks whether a sentence was lost.
 */
import { getErrorMessage } from "../../../../src/platform/base/index.ts";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { Coordinator } from "./coordinator.ts";
import { Sentences } from "./sentences.ts";
import { buildWordCount, messageTimeoutSecs, wordCountConf } from "./word-count.ts";

export interface SeedOptions {
  /** Whether to inject faults. By default, the seed decides. */
  readonly faults?: boolean;
}

export interface SeedResult {
  readonly violations: readonly string[];
  readonly deaths: number;
  /** The number of replays, excluding those caused by a bolt's deliberate fail. */
  readonly replays: number;
  readonly trace: string;
}

const sentenceCount = 120;
/** Faults begin and end within this time. */
const faultyMs = 3000;
/** Allows 20 rounds of replays, of up to two message timeouts each. A run that needs more has lost a tuple. */
const recoveryMs = messageTimeoutSecs * 2 * 1000 * 20;

export async function runSeed(seed: number, options: SeedOptions = {}): Promise<SeedResult> {
  const random = new SeededRandom(seed, "word count");
  const world = new SimulatedWorld({ seed, logLevel: "error", profile: { network: { lostByPartition: 0.5 } } });
  const sentences = new Sentences(sentenceCount, random);
  const workers = 2 + random.below(3);
  const coordinator = new Coordinator({
    world,
    workers,
    // There are fewer ackers than workers, so some spouts have their acker in another worker.
    conf: { ...wordCountConf, "topology.acker.executors": 1 + random.below(workers) },
    makeTopology: (process, life) => buildWordCount(process, sentences, life),
    restartDelayMs: () => random.below(1500),
    moves: () => random.below(3) === 0,
  });
  try {
    coordinator.startAll();
    if (options.faults !== false) scheduleFaults(world, coordinator, workers, random);
    await world.run({ untilMs: faultyMs });
    makeGood(world, coordinator, workers);
    const isQuiet = () => sentences.allAcked && coordinator.quiet;
    await world.until(isQuiet, { what: "every sentence is acked and all is quiet", deadlineMs: recoveryMs });
    sentences.close(coordinator.livingSpouts);
    if (options.faults === false && sentences.slowFails > 0) {
      sentences.violations.push(`${sentences.slowFails} fails of a bolt reached the spout by a time-out only`);
    }
    for (const thrown of coordinator.failures)
      sentences.violations.push(`user code failed: ${getErrorMessage(thrown)}`);
  } catch (error) {
    sentences.violations.push(getErrorMessage(error));
  }
  return {
    violations: sentences.violations,
    deaths: coordinator.deaths,
    replays: sentences.emissions.filter(({ end, failedMs }) => end !== "ack" && failedMs === null).length,
    trace: world.trace.hash,
  };
}

/** Schedules random faults. Every seed includes killing a worker at one of its Runtime calls. */
function scheduleFaults(world: SimulatedWorld, coordinator: Coordinator, workers: number, random: SeededRandom): void {
  const kills = 1 + random.below(3);
  for (let kill = 0; kill < kills; kill++) {
    const victim = random.below(workers);
    const operation = 1 + random.below(400);
    world.at(random.below(kill === 0 ? 60 : faultyMs), () => {
      const pid = coordinator.findPid(victim);
      if (pid !== undefined) world.killAtOperation(pid, operation);
    });
  }
  if (random.chance(0.3)) {
    const from = coordinator.getHost(random.below(workers));
    const to = coordinator.getHost(random.below(workers));
    const startMs = random.below(faultyMs / 2);
    world.at(startMs, () => world.partition([from], [to], { oneWay: random.chance(0.3) }));
    world.at(startMs + random.below(faultyMs / 2), () => world.heal());
  }
  if (random.chance(0.3)) {
    const victim = random.below(workers);
    const startMs = random.below(faultyMs / 2);
    world.at(startMs, () => {
      const pid = coordinator.findPid(victim);
      if (pid === undefined) return;
      world.pause(pid);
      world.at(startMs + random.below(faultyMs / 2), () => world.resume(pid));
    });
  }
  if (random.chance(0.3)) world.setNetwork({ loss: 0.05 * random.float() });
}

function makeGood(world: SimulatedWorld, coordinator: Coordinator, workers: number): void {
  world.heal();
  world.setNetwork({ loss: 0 });
  for (let worker = 0; worker < workers; worker++) {
    const pid = coordinator.findPid(worker);
    if (pid === undefined) continue;
    world.resume(pid);
    world.killAtOperation(pid, Number.POSITIVE_INFINITY);
  }
}
