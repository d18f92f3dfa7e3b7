/** Defines the grouping exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part, type SeededRandom, shrinkList } from "storm-lab/lab";
import { type Grouping, GroupingRun, rareWords, type Scenario, textLength } from "./grouping-run.ts";

const world = { seeds: 200, starter: "place" };
const chosen = "table.get(word) ?? buckets[hash(word) % 100] ?? 0";
const frequentWords = "the of and to a in is it you that he was".split(" ");

export const part: Part<Scenario, Grouping> = {
  file: "grouping.ts",
  exported: "grouping",
  worlds: { rare: world, frequent: world },
  invariants: {
    task: { en: "every word is assigned to a valid task", zh: "每个词都有 task" },
    place: { en: "each word is counted by only one task", zh: "一个词只在一处计数" },
    even: { en: "no task is a bottleneck", zh: "没有 task 成为瓶颈" },
  },
  mistakes: [
    mistake("chooses a task at random", "rare", chosen, "Math.floor(Math.random() * tasks)", "place"),
    mistake("remembers its choices", "rare", chosen, "table.get(word) ?? table.set(word, place(1)).get(word)", [
      "senders-disagree",
      "choice-lost",
    ]),
    mistake("numbers the tasks from 1", "rare", chosen, "(hash(word) % tasks) + 1", {
      reason: ["task", "invalid-task"],
    }),
    mistake("chooses the task by the first letter", "rare", chosen, "word.charCodeAt(0) % tasks", "too-many-rare"),
    mistake("hashes every word", "frequent", chosen, "hash(word) % tasks", "even"),
    mistake(
      "reserves one task for all frequent words",
      "frequent",
      chosen,
      "(table.has(word) ? 0 : 1 + (hash(word) % (tasks - 1)))",
      "frequent-together",
    ),
    mistake(
      "spreads rare words evenly",
      "frequent",
      chosen,
      "table.get(word) ?? hash(word) % tasks",
      "frequent-and-rare",
    ),
    mistake("splits frequent words", "frequent", "table.get(word) ??", "table.has(word) ? place(1) :", [
      { reason: "place", values: ['"the"'] },
      { reason: "place", values: ['"of"'] },
    ]),
  ],
  createScenario,
  shrink: function* (scenario) {
    for (const first of shrinkList(scenario.first)) yield { ...scenario, first };
    if (scenario.tasks > 3) yield { ...scenario, tasks: scenario.tasks - 1 };
  },
  listProcesses: ({ tasks }) => ["split1", "split2", ...Array.from({ length: tasks }, (_, task) => `task${task}`)],
  run: (grouping, scenario, onEvent) => new GroupingRun(grouping, scenario, onEvent).run(),
};

/** Generates a solvable scenario: no word exceeds one task's fair share. */
function createScenario(random: SeededRandom, name: string): Scenario {
  const tasks = 3 + random.below(3);
  const frequent: [string, number][] = [];
  let count = (textLength / tasks) * random.between(0.6, 0.95);
  for (let left = name === "rare" ? 0 : textLength / 2; left > 0; count *= random.between(0.6, 0.95)) {
    const times = Math.min(left, Math.max(80, 20 * Math.floor(count / 20)));
    frequent.push([frequentWords[frequent.length] ?? "", times]);
    left -= times;
  }
  const words = [...frequent.slice(0, 2).map(([word]) => word), ...rareWords.slice(-3)];
  const first = Array.from(
    { length: 12 },
    () => [random.below(2), words[random.below(words.length + 1)] ?? null] as const,
  );
  return { tasks, frequent, first };
}
