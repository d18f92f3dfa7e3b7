/** The exercise of this lab: the student finds the lost messages that explain the counts of a generated accident. */
import {
  type Action,
  createInputRandom,
  type FolderCheckContext,
  type LabStep,
  type Observation,
  pluralize,
  recordWalk,
  type Scene,
} from "storm-lab/lab";
import { walkIn } from "./replay.ts";

/** How often each word was counted, and how often the sentence failed before its ack. */
export interface Accident {
  readonly hello: number;
  readonly storm: number;
  readonly failed: number;
}

const file = "accident.steps";
const words = ["hello", "storm"] as const;
const seedsCount = 2 ** 32;
/** Five attempts take about 50 steps. */
const stepsMax = 200;

export const accidentStep: LabStep<FolderCheckContext> = {
  id: "exercise",
  kind: "exercise",
  baseline: async ({ runtime }) => generateAccident(runtime.random.below(seedsCount)),
  check: async (context) => {
    const accident = getAccident(context);
    const scene = (await walkIn(context, file, "ack"))?.scene;
    const { hello, storm, failed } = accident;
    return {
      ...(scene?.name === "ack"
        ? judgeAccident(accident, scene.view)
        : {
            met: false,
            seen: {
              reason: "missing-file",
              en: `file ${file} does not exist in the lab folder`,
              zh: `实验文件夹里还没有 ${file}`,
            },
          }),
      expected: {
        en: `the counts are hello=${hello} and storm=${storm}, after ${pluralize(failed, "call")} to fail() and 1 call to ack()`,
        zh: `计数：hello=${hello}，storm=${storm}；fail() 调用 ${failed} 次，ack() 调用 1 次`,
      },
      where: `storm-lab simulate --step ack --steps ${file}`,
    };
  },
  test: { fails: { reason: "missing-file", values: ["accident.steps"] }, solution: [createAccidentAction()] },
};

/** The two counts differ, so a lost ack alone never explains them. */
export function generateAccident(seed: number): Accident {
  const random = createInputRandom(seed);
  const [hello = 1, storm = 2] = random.shuffle([1, 2, 3, 4]);
  return { hello, storm, failed: Math.max(hello, storm) - random.drawInteger(0, 1) };
}

export function judgeAccident(
  accident: Accident,
  { counts, failed, acked }: Pick<Extract<Scene, { name: "ack" }>["view"], "counts" | "failed" | "acked">,
): { readonly met: boolean; readonly seen: Observation } {
  const { hello = 0, storm = 0 } = counts;
  const calls = `${pluralize(failed, "call")} to fail() and ${pluralize(acked, "call")} to ack()`;
  const report = (reason: string | undefined, en = "", zh = "") => ({
    met: reason === undefined,
    seen: {
      reason: reason,
      en: `the counts are hello=${hello} and storm=${storm}, after ${calls}${en}`,
      zh: `hello=${hello}，storm=${storm}；fail() 调用 ${failed} 次，ack() 调用 ${acked} 次${zh}`,
    },
  });
  const fail = (reason: string, en: string, zh: string) =>
    report(reason, `. ${en}. Press b to go back, or delete ${file}`, `。${zh}。请按 b 退回，或者删除 ${file}`);
  const extra = words.find((word) => (counts[word] ?? 0) > accident[word]);
  if (extra !== undefined)
    return fail("counted-too-often", `"${extra}" was counted too many times`, `“${extra}”数多了`);
  if (failed > accident.failed)
    return fail("failed-too-often", "The sentence failed too many times", "句子失败的次数太多了");
  if (acked === 0) return report("not-acked");
  if (hello === accident.hello && storm === accident.storm && failed === accident.failed) return report(undefined);
  return fail(
    "early-ack",
    "The ack arrived too early, and nothing is replayed after an ack",
    "ack 来得太早，之后不会再重发",
  );
}

/** Returns an action that writes the steps of the student's accident. For a mistake, `change` turns it into another. */
export function createAccidentAction(change = (accident: Accident) => accident): Action {
  return {
    method: {
      en: "In every attempt except the last, drop the words that must not be counted again. If there are none, drop an ack.",
      zh: "除了最后一遍，每一遍都丢掉不该再数的单词；如果两个都要数，就丢掉一个 ack。",
    },
    derive: async (context) => [{ write: file, text: await playAccident(change(getAccident(context))) }],
  };
}

/** Returns the text of a steps file that leads to the accident. Each word is counted in the last attempts. */
export function playAccident(accident: Accident): Promise<string> {
  return recordWalk("ack", (scene, count) => {
    if (count >= stepsMax || scene.name !== "ack" || scene.view.acked > 0) return null;
    const [next] = scene.view.messages;
    const replaysLeft = accident.failed - scene.view.failed;
    const isWordLost = words.some((word) => next?.text === word && accident[word] <= replaysLeft);
    const isAckLost = next?.from === "count" && replaysLeft > 0;
    return isWordLost || isAckLost ? `drop ${next?.from} ${next?.to}` : "next";
  });
}

function getAccident({ baselines }: FolderCheckContext): Accident {
  return baselines.get("exercise") as Accident;
}
