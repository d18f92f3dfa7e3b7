/** The student writes a grouping for a text in which a few words make up half of all occurrences. */

import {
  type Check,
  type ClusterLab,
  createPartSteps,
  describeNotRunning,
  type Observation,
  pluralize,
  type StepResult,
} from "storm-lab/lab";
import { type BoltCounts, countTuples, readBoltCounts } from "./checks/bolt-counts.ts";
import { overloadMax, textLength } from "./checks/grouping-run.ts";
import { mistakes } from "./checks/mistakes.ts";
import { part } from "./checks/part.ts";

const topology = "skew";
const namedMax = 4;
const submit = ["submit", "topology.ts"];

export const lab: ClusterLab = {
  id: "skew",
  minutes: 35,
  reading: { chapter: "02-groupings-and-parallelism", source: "src/storm/executor/groupings.ts" },
  in: "typescript",
  needs: { cluster: true, supervisors: 1, freeSlots: 2 },
  topologies: [topology],
  submissions: [{ steps: ["fields", "real"], topology, args: ["topology.ts"] }],
  mistakes,
  steps: [
    { id: "guess-fields", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "fields",
      kind: "do",
      check: createBoltsCheck(["fields"], { en: "the whole text is counted", zh: "整段文本都数完了" }, ([fields]) => ({
        met: true,
        actual: fields?.isEven === true ? "1" : "2",
      })),
      reveals: "guess-fields",
      test: { fails: { reason: "not-running", values: ["skew"] }, solution: [submit] },
    },
    ...createPartSteps(part),
    { id: "guess-partial", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "real",
      kind: "do",
      check: createBoltsCheck(
        ["yours", "partial", "fields"],
        {
          en: 'in bolt "yours", no task receives more than 600 words, and no word is split across tasks',
          zh: "yours：每个 task 最多 600 个词，没有词在两处计数",
        },
        ([yours, partial]) => ({
          met: yours?.isEven === true && yours.split === 0,
          actual: partial?.split === 0 ? "1" : "2",
        }),
      ),
      reveals: "guess-partial",
      test: { fails: "split-words", solution: [[...submit, "--replace"]] },
    },
  ],
};

function summarizeCounts({ bolt, tasks }: BoltCounts) {
  const occurrences = Map.groupBy(
    tasks.flatMap(({ words }) => words),
    (word) => word,
  );
  const twice = [...occurrences].flatMap(([word, { length }]) => (length > 1 ? [word] : []));
  const split = twice.length;
  const named = split === 0 ? "" : ` (${twice.slice(0, namedMax).join(", ")}${split > namedMax ? " …" : ""})`;
  const loads = tasks.map(({ got }) => got);
  const numbers = loads.join(" / ");
  return {
    split,
    isEven: Math.max(...loads) <= (overloadMax * textLength) / tasks.length,
    en: `bolt "${bolt}": ${numbers} tuples per task, ${pluralize(split, "word")} split across tasks${named}`,
    zh: `${bolt}：${numbers}，${split} 个词在两处计数${named}`,
  };
}

/** Creates a check of the named bolts, which applies once each has received the whole text. */
function createBoltsCheck(
  names: readonly string[],
  expected: StepResult["expected"],
  judge: (bolts: readonly ReturnType<typeof summarizeCounts>[]) => Pick<StepResult, "met" | "actual">,
): Check {
  return async ({ cluster }) => {
    const where = "storm-lab open";
    const fail = (seen: Observation) => ({ met: false, expected, seen, where });
    const running = await cluster.findTopology(topology);
    if (running === null) return fail(describeNotRunning(topology));
    const counts = await readBoltCounts(cluster, running, names);
    const got = Math.min(...counts.map(countTuples));
    if (got < textLength)
      return fail({
        reason: "still-counting",
        en: `${got} of ${textLength} words have been counted`,
        zh: `${textLength} 个词中数了 ${got} 个`,
      });
    const bolts = counts.map(summarizeCounts);
    const judged = judge(bolts);
    const en = bolts.map(({ en }) => en).join("; ");
    const zh = bolts.map(({ zh }) => zh).join("；");
    if (judged.met) return { ...fail({ en, zh }), ...judged };
    const [first = ""] = names;
    const wrong = fail({
      reason: bolts[0]?.split === 0 ? "uneven" : "split-words",
      en: `${en}. Bolt "${first}" is unbalanced or splits a word across tasks. Did you submit your latest code?`,
      zh: `${zh}。${first} 不均匀，或把一个词分到了两处。你提交最新的代码了吗？`,
    });
    return { ...wrong, ...judged };
  };
}
