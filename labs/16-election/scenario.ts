/** What happens to the servers of an election: who runs, who reaches whom, and which vote arrives next. */
import { type SeededRandom, shrinkList } from "../../src/teaching/checker/index.ts";

export interface Scenario {
  /** The last write of each server, from zk1 on. */
  readonly zxids: readonly number[];
  /** These servers do not run at first. Null: in this world all do. */
  readonly down: readonly number[] | null;
  /** These servers reach only each other. */
  readonly isolated: readonly number[];
  /** What happens first. A step that is not possible is left out. Then all other votes arrive, the oldest first. */
  readonly steps: readonly Step[];
  readonly hasEpochs: boolean;
  /** True: the run ends after the steps. Shortening then keeps only the steps that matter. */
  readonly isCut?: boolean;
}

/** Votes from one server to another keep their order, as on a TCP connection. */
export type Step =
  | readonly [what: "message" | "lost", from: number, to: number]
  | readonly [what: "timeout" | "death" | "start", at: number];

export function createScenario(random: SeededRandom, world: string): Scenario {
  const count = world === "better" || random.chance(0.6) ? 3 : 5;
  const ids = Array.from({ length: count }, (_, index) => index + 1);
  const pickSome = (chance: number) => ids.filter(() => random.chance(chance));
  const calm = { zxids: ids.map(() => 1 + random.below(3)), down: null, isolated: [], steps: [], hasEpochs: false };
  if (world === "better") return calm;
  if (world === "majority") return { ...calm, down: pickSome(0.15), isolated: pickSome(0.3) };
  const hasEpochs = world === "epochs";
  const steps: Step[] = [];
  // Each while, only some of the servers talk. The votes of the others are late.
  for (let whiles = 2 + random.below(8); whiles > 0; whiles--) {
    const talking = ids.map((id) => [random.float(), id] as const).sort(([a], [b]) => a - b);
    const size = random.chance(0.8) ? (count + 1) / 2 : count;
    const pickOne = () => talking[random.below(size)]?.[1] ?? 1;
    if (hasEpochs && random.chance(0.6)) steps.push([random.chance(0.6) ? "timeout" : "start", pickOne()]);
    for (let left = 1 + random.below(size * size * 3); left > 0; left--) {
      const from = pickOne();
      const to = pickOne();
      if (from !== to) steps.push([hasEpochs && random.chance(0.04) ? "lost" : "message", from, to]);
    }
    if (hasEpochs && random.chance(0.2)) steps.push(["death", pickOne()]);
  }
  return { ...calm, down: [], steps, hasEpochs };
}

export function* shrink(scenario: Scenario): Iterable<Scenario> {
  const { zxids, down } = scenario;
  if (scenario.isCut !== true) yield { ...scenario, isCut: true };
  if (zxids.length > 3) yield { ...scenario, zxids: zxids.slice(0, 3) };
  for (let id = 1; id <= zxids.length; id++)
    if (down?.includes(id) === false) yield { ...scenario, down: [...down, id] };
  for (const steps of shrinkList(scenario.steps)) yield { ...scenario, steps };
  for (const isolated of shrinkList(scenario.isolated)) yield { ...scenario, isolated };
}
