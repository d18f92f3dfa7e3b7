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
    en: "The step that you chose is not currently possible in the simulated world.",
    zh: "模拟世界当前无法执行你选的这一步。",
  },
  hint: { en: "Choose one of the steps listed in the error message.", zh: "从错误信息列出的步骤中选一个。" },
  exitCode: exitCodes.usage,
  describe: (requested: string, availableChoices: readonly string[]) => ({
    what: { en: `step "${requested}" is not possible right now`, zh: `当前无法执行“${requested}”` },
    why: { en: `possible steps: ${availableChoices.join(", ")}`, zh: `可执行的步骤：${availableChoices.join("、")}` },
    hint: {
      en: 'choose one of these, or "next" for the default step',
      zh: "请从中选择一个，或用 next 执行默认步骤",
    },
  }),
});

function invalidRecordError(from: string, scene: SceneName, head: string): StormLabError {
  return stepRecordError({
    what: {
      en: `${from} does not contain steps for this scene: it starts with "${head.slice(0, headShownMax)}"`,
      zh: `${from} 不是该场景的步骤文件：其开头为“${head.slice(0, headShownMax)}”`,
    },
    why: {
      en: `a steps file starts with the command that created it: ${command} ${scene} --seed NUMBER`,
      zh: `步骤文件应以生成它的命令开头：${command} ${scene} --seed 数字`,
    },
    hint: {
      en: "specify a file written by this command, or a new file",
      zh: "请指定由该命令生成的文件，或一个尚不存在的文件",
    },
  });
}

const headShownMax = 60;
