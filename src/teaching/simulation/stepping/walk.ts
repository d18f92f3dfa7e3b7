/**
 * A walk is a sequence of choices in a step-by-step simulation. It is deterministic, so its file stores only the
 * starting command (with the seed) and the choices.
 */
import { defineError, exitCodes, type StormLabError, stepRecordError } from "../../../platform/base/index.ts";
import { AckScene } from "./ack.ts";
import { formatChoice } from "./choice.ts";
import { ElectionScene } from "./election.ts";

export const sceneNames = ["election", "ack"] as const;
export type SceneName = (typeof sceneNames)[number];

export interface WalkRecord {
  readonly scene: SceneName;
  readonly seed: number;
  /** Choices such as `deliver zk3 zk1`. */
  readonly choices: readonly string[];
}

export class Walk {
  readonly scene: ElectionScene | AckScene;
  readonly seed: number;
  readonly #choices: string[] = [];

  private constructor(scene: ElectionScene | AckScene, seed: number) {
    this.scene = scene;
    this.seed = seed;
  }

  static async begin(scene: SceneName, seed: number): Promise<Walk> {
    return new Walk(await (scene === "election" ? ElectionScene : AckScene).open(seed), seed);
  }

  /** Repeats the walk. `onStep` is called after each step. Throws SL-STEP-CHOICE. */
  static async replay({ scene, seed, choices }: WalkRecord, onStep?: (walk: Walk) => void): Promise<Walk> {
    const walk = await Walk.begin(scene, seed);
    for (const choice of choices) {
      await walk.take(choice);
      onStep?.(walk);
    }
    return walk;
  }

  get record(): WalkRecord {
    return { scene: this.scene.name, seed: this.seed, choices: this.#choices };
  }

  /** Applies a choice; `next` selects the default. Throws SL-STEP-CHOICE. */
  async take(choiceText: string): Promise<void> {
    const { availableChoices } = this.scene;
    const requested = choiceText.trim().replaceAll(/\s+/g, " ");
    const choice =
      requested === "next" ? availableChoices[0] : availableChoices.find((each) => formatChoice(each) === requested);
    if (choice === undefined) throw impossibleChoiceError(requested, availableChoices.map(formatChoice));
    await this.scene.take(choice);
    this.#choices.push(formatChoice(choice));
  }
}

export function recordText({ scene, seed, choices }: WalkRecord): string {
  return `${[`${command} ${scene} --seed ${seed}`, ...choices].join("\n")}\n`;
}

/**
 * Parses a saved walk, ignoring empty lines and # comments. Throws SL-STEP-RECORD if it is not a walk of this scene.
 */
export function readRecord(text: string, from: string, scene: SceneName): WalkRecord {
  const lines = text.split("\n").map((line) => line.trim());
  const [head = "", ...choices] = lines.filter((line) => line !== "" && !line.startsWith("#"));
  const seed = head.startsWith(`${command} ${scene} --seed `) ? Number(head.split(" ").at(-1)) : Number.NaN;
  if (!Number.isSafeInteger(seed) || seed < 0) throw invalidRecordError(from, scene, head);
  return { scene, seed, choices };
}

const command = "storm-lab simulate --step";

const impossibleChoiceError = defineError({
  code: "SL-STEP-CHOICE",
  meaning: {
    en: "You chose a step that is not possible in the simulated world now.",
    zh: "模拟世界当前无法执行你选的这一步。",
  },
  hint: { en: "Choose one of the steps that the message names.", zh: "从错误信息列出的步骤中选一个。" },
  exitCode: exitCodes.usage,
  describe: (requested: string, availableChoices: readonly string[]) => ({
    what: { en: `"${requested}" is not possible now`, zh: `现在做不了 “${requested}”` },
    why: { en: `possible steps: ${availableChoices.join(", ")}`, zh: `现在能做的有：${availableChoices.join("、")}` },
    hint: {
      en: "choose one of these, or next for the default step",
      zh: "从中选一个，或用 next：执行本来会发生的那一步",
    },
  }),
});

function invalidRecordError(from: string, scene: SceneName, head: string): StormLabError {
  return stepRecordError({
    what: {
      en: `${from} does not have steps of this kind: it begins with "${head.slice(0, headShownMax)}"`,
      zh: `${from} 里不是这种步骤：它以 “${head.slice(0, headShownMax)}” 开头`,
    },
    why: {
      en: `such a file begins with its command: ${command} ${scene} --seed NUMBER`,
      zh: `这种文件以它的命令开头：${command} ${scene} --seed 数字`,
    },
    hint: {
      en: "name a file that this command has written, or a new one",
      zh: "换成这个命令写出的文件，或一个还不存在的文件名",
    },
  });
}

const headShownMax = 60;
