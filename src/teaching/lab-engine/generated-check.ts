/** Checks an exercise by its behaviour on an input that the student cannot know in advance. */
import type { Text } from "../../platform/i18n/index.ts";
import { listFolderIfExists, readTextIfExists, replaceFile } from "../../runtime/index.ts";
import { digestLabSources } from "../../software/lab-folders.ts";
import { createInputRandom } from "./input-random.ts";
import type { Check, FolderCheckContext, InputRandom, StepResult } from "./lab.ts";
import { createLocalCheck } from "./local-run.ts";

/** An input for the student's program, and the judge of what the program prints for it. */
export interface GeneratedCase {
  /** The lines of the input file. */
  readonly input: readonly string[];
  readonly judge: (printed: readonly string[]) => Pick<StepResult, "met" | "seen" | "diagram">;
  /** Returns true if the output so far is enough to judge a run that may never end. Default: wait for its end. */
  readonly isDecided?: (printed: readonly string[]) => boolean;
}

/** A class does not collect `out`, and no digest includes it. */
const inputFolder = "out";
const inputName = /^check-input-\d+\.txt$/;

/**
 * Returns a seed that depends on the student's code. The same code always gets the same input and verdict, but writing
 * an expected result into the code changes the input.
 */
export async function deriveSeed({ runtime, folder }: FolderCheckContext): Promise<number> {
  return Number.parseInt((await digestLabSources(runtime.fs, folder)).slice(-6), 16);
}

/**
 * Returns a check that runs `storm-lab local` with `args`, followed by the path of a generated input. The file stays in
 * the student's folder until the code changes, so the student can repeat the run. Each case of `generate` must expose
 * every typical mistake.
 */
export function createGeneratedCheck(
  args: readonly string[],
  expected: Text,
  generate: (random: InputRandom) => GeneratedCase,
): Check<FolderCheckContext> {
  let last: { readonly seed: number; readonly check: Check<FolderCheckContext> } | null = null;
  return async (context) => {
    const seed = await deriveSeed(context);
    const { input, judge, isDecided } = generate(createInputRandom(seed));
    const path = await writeGeneratedInput(context, seed, input);
    if (last?.seed !== seed) last = { seed, check: createLocalCheck([...args, path], expected, judge, isDecided) };
    return last.check(context);
  };
}

/** Saves a generated input, and returns its path relative to the student's folder. */
export async function writeGeneratedInput(
  context: FolderCheckContext,
  seed: number,
  lines: readonly string[],
): Promise<string> {
  const name = `check-input-${seed}.txt`;
  await writeInput(context, name, lines.map((line) => `${line}\n`).join(""));
  return `${inputFolder}/${name}`;
}

/** Replaces the inputs of earlier code. */
async function writeInput({ runtime, folder }: FolderCheckContext, name: string, text: string): Promise<void> {
  const { fs, processes } = runtime;
  const path = `${folder}/${inputFolder}`;
  if ((await readTextIfExists(fs, `${path}/${name}`)) === text) return;
  for (const old of await listFolderIfExists(fs, path))
    if (old !== name && inputName.test(old)) await fs.remove(`${path}/${old}`);
  await fs.makeDirectory(path);
  await replaceFile(fs, `${path}/${name}`, Buffer.from(text), `.${processes.pid}`);
}
