/** Defines the grouping exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part, type SeededRandom, shrinkList } from "storm-lab/lab";
import { type Grouping, GroupingRun, rareWords, type Scenario, textLength } from "./grouping-run.ts";

const world = { seeds: 200, starter: /^"\w+" is counted in task\d and in task\d/ };
const chosen = "table.get(word) ?? buckets[hash(word) % 100] ?? 0";
const frequentWords = "the of and to a in is it you that he was".split(" ");

export const part: Part<Scenario, Grouping> = {
  file: "grouping.ts",
  exported: "grouping",
  worlds: { rare: world, frequent: world },
  invariants: {
    task: { en: "each word gets a task", zh: "每个词都有 task" },
    place: { en: "a word is counted in one place", zh: "一个词只在一处计数" },
    even: { en: "no task is the bottleneck", zh: "没有 task 成为瓶颈" },
  },
  mistakes: [
    mistake("chooses by chance", "rare", chosen, "Math.floor(Math.random() * tasks)", /is counted in task/),
    mistake(
      "remembers its choices",
      "rare",
      chosen,
      "table.get(word) ?? table.set(word, place(1)).get(word)",
      /share no memory|forgotten its choice/,
    ),
    mistake("counts tasks from 1", "rare", chosen, "(hash(word) % tasks) + 1", /a whole number from 0 to/),
    mistake("goes by the first letter", "rare", chosen, "word.charCodeAt(0) % tasks", /too many rare words/),
    mistake("hashes every word", "frequent", chosen, "hash(word) % tasks", /is the bottleneck/),
    mistake(
      "keeps one task for frequent words",
      "frequent",
      chosen,
      "(table.has(word) ? 0 : 1 + (hash(word) % (tasks - 1)))",
      /words .* meet there/,
    ),
    mistake(
      "spreads rare words evenly",
      "frequent",
      chosen,
      "table.get(word) ?? hash(word) % tasks",
      /needs fewer rare words/,
    ),
    mistake(
      "splits frequent words",
      "frequent",
      "table.get(word) ??",
      "table.has(word) ? place(1) :",
      /^"(the|of)" is counted in task/,
    ),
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
