/** Defines the scheduler exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part, type SeededRandom, shrinkList } from "storm-lab/lab";
import { type Change, getNodeName, runRounds, type Scenario, type Schedule } from "./rounds.ts";

const seeds = 300;
const uneven = "even";
const first = "  for (const topology of topologies) fill(topology, 1);\n";
const kept = "[...topology.slots]";
const taken = "new Set(topologies.flatMap((topology) => topology.slots))";
const offered = "topology.slots.filter((slot) => supervisors.some(({ slots }) => slots.includes(slot)))";

export const part: Part<Scenario, Schedule> = {
  file: "scheduler.ts",
  exported: "schedule",
  worlds: {
    spread: { seeds, starter: uneven },
    share: { seeds, starter: { reason: "slot-assigned-twice", values: ["t1", "t2"] } },
    stay: { seeds, starter: ["slot-assigned-twice", "even", "stays"] },
  },
  invariants: {
    possible: { en: "the assignment is valid", zh: "nimbus 能执行你的分配" },
    even: { en: "new workers are spread evenly", zh: "新的 worker 分布均匀" },
    enough: { en: "no slot stays free while a topology needs one", zh: "有人需要时 slot 不闲着" },
    everyone: { en: "no topology is starved", zh: "不漏掉任何 topology" },
    stays: { en: "running workers stay in place", zh: "活着的 worker 不挪动" },
  },
  mistakes: [
    mistake("fills one node first", "spread", "load(a) - load(b)", "load(b) - load(a)", uneven),
    mistake(
      "counts free slots instead of workers",
      "spread",
      "load(a) - load(b)",
      "b.slots.length - load(b) - a.slots.length + load(a)",
      uneven,
    ),
    mistake("stops at a full node", "spread", "load(supervisor) < supervisor.slots.length", "supervisor", "enough"),
    mistake("assigns one slot too many", "spread", "mine.length < wanted", "mine.length <= wanted", {
      reason: "too-many-slots",
      values: [2, 1],
    }),
    mistake("runs out of slots", "spread", "      if (slot === undefined) break;\n", "", {
      reason: "unknown-slot",
      values: ["undefined"],
    }),
    mistake("gives all slots to the first topology", "share", first, "", "everyone"),
    mistake(
      "omits topologies that get no slots",
      "share",
      "  return answer;",
      "  return Object.fromEntries(Object.entries(answer).filter(([, slots]) => slots.length));",
      "missing-slot-list",
    ),
    mistake("ignores the running workers", "stay", taken, "new Set()", "slot-assigned-twice"),
    {
      ...mistake("reassigns everything in each round", "stay", kept, "[]", "stays"),
      edits: [
        [kept, "[]"],
        [taken, "new Set()"],
      ],
    },
    mistake("moves a worker when its supervisor dies", "stay", kept, offered, { reason: ["stays", "supervisor-down"] }),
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
