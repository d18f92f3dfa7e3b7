/** Defines the scheduler exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part, type SeededRandom, shrinkList } from "storm-lab/lab";
import { type Change, getNodeName, runRounds, type Scenario, type Schedule } from "./rounds.ts";

const seeds = 300;
const uneven = /^You fill node\d up to \d workers, but/;
const first = "  for (const topology of topologies) fill(topology, 1);\n";
const kept = "[...topology.slots]";
const taken = "new Set(topologies.flatMap((topology) => topology.slots))";
const offered = "topology.slots.filter((slot) => supervisors.some(({ slots }) => slots.includes(slot)))";

export const part: Part<Scenario, Schedule> = {
  file: "scheduler.ts",
  exported: "schedule",
  worlds: {
    spread: { seeds, starter: uneven },
    share: { seeds, starter: /is given twice, to t1 and to t2/ },
    stay: { seeds, starter: /is given twice|^You fill|^You stop/ },
  },
  invariants: {
    possible: { en: "nimbus can do what you say", zh: "nimbus 能执行你的分配" },
    even: { en: "new workers are spread evenly", zh: "新的 worker 分布均匀" },
    enough: { en: "no slot is free while one is wanted", zh: "有人需要时 slot 不闲着" },
    everyone: { en: "no topology is forgotten", zh: "不漏掉任何 topology" },
    stays: { en: "a living worker stays", zh: "活着的 worker 不挪动" },
  },
  mistakes: [
    mistake("fills one node first", "spread", "load(a) - load(b)", "load(b) - load(a)", uneven),
    mistake(
      "counts free slots, not workers",
      "spread",
      "load(a) - load(b)",
      "b.slots.length - load(b) - a.slots.length + load(a)",
      uneven,
    ),
    mistake(
      "stops at a full node",
      "spread",
      "load(supervisor) < supervisor.slots.length",
      "supervisor",
      /but node\d:\d+ is free/,
    ),
    mistake(
      "one too many",
      "spread",
      "mine.length < wanted",
      "mine.length <= wanted",
      /gets 2 slots, but its numWorkers is 1/,
    ),
    mistake(
      "runs out of slots",
      "spread",
      "      if (slot === undefined) break;\n",
      "",
      /gets undefined, but no supervisor offers/,
    ),
    mistake("the first takes all", "share", first, "", /^t\d gets no slot and cannot run/),
    mistake(
      "leaves out who gets nothing",
      "share",
      "  return answer;",
      "  return Object.fromEntries(Object.entries(answer).filter(([, slots]) => slots.length));",
      /no list of slots for t\d/,
    ),
    mistake("overlooks what runs", "stay", taken, "new Set()", /is given twice/),
    {
      ...mistake("starts over each time", "stay", kept, "[]", /but it could stay|only its supervisor/),
      edits: [
        [kept, "[]"],
        [taken, "new Set()"],
      ],
    },
    mistake("gives up a worker with its supervisor", "stay", kept, offered, /only its supervisor has died/),
  ],
  createScenario,
  shrink,
  listProcesses: ({ nodes }) => ["nimbus", ...nodes.map((_, index) => getNodeName(index))],
  run: runRounds,
};

function createScenario(random: SeededRandom, world: string): Scenario {
  const generateList = <T>(min: number, max: number, make: () => T) =>
    Array.from({ length: min + random.below(max - min + 1) }, make);
  const nodes = generateList(1, 4, () => 1 + random.below(4));
  const submit = (): Change => ["submit", 1 + random.below(world === "spread" ? 8 : 4)];
  if (world !== "stay") return { nodes, rounds: [world === "spread" ? [submit()] : generateList(2, 4, submit)] };
  const others = ["kill", "power", "supervisor"] as const;
  const change = (): Change => {
    const kind = others[random.below(2 * others.length)];
    return kind === undefined ? submit() : [kind, random.below(4)];
  };
  return { nodes, rounds: [[submit()], ...generateList(2, 6, () => [change()])] };
}

function* shrink({ nodes, rounds }: Scenario): Iterable<Scenario> {
  for (const fewer of shrinkList(rounds)) yield { nodes, rounds: fewer };
  for (const fewer of shrinkList(nodes)) if (fewer.length > 0) yield { nodes: fewer, rounds };
  for (const [at, changes] of rounds.entries()) {
    for (const fewer of shrinkList(changes)) yield { nodes, rounds: rounds.with(at, fewer) };
    for (const [index, [kind, number]] of changes.entries())
      if (number > 1) yield { nodes, rounds: rounds.with(at, changes.with(index, [kind, number - 1])) };
  }
  for (const [at, slots] of nodes.entries()) if (slots > 1) yield { nodes: nodes.with(at, slots - 1), rounds };
}
