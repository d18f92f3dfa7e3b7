/** Saves the answers of an interrupted wizard as they were typed, until a later run for the same file is completed. */
import type { ProvisionContext } from "../../../provision/index.ts";
import { readTextIfExists } from "../../runtime/index.ts";

/** Each question with its answer, in the order of the questions. */
export type SavedAnswers = ReadonlyArray<readonly [question: string, text: string]>;

/**
 * Reads the saved answers for `file` (null for a new file). Returns none if they are missing or in an unknown format.
 */
export async function readKept({ runtime, home }: ProvisionContext, file: string | null): Promise<SavedAnswers> {
  const text = await readTextIfExists(runtime.fs, getAnswersPath(home));
  if (text === null) return [];
  try {
    const { version, file: about, answers } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    return version === formatVersion && about === file && Array.isArray(answers) && answers.every(isPair)
      ? answers
      : [];
  } catch {
    return [];
  }
}

export async function saveAnswers(
  { runtime, home }: ProvisionContext,
  file: string | null,
  answers: SavedAnswers,
): Promise<void> {
  await runtime.fs.makeDirectory(home);
  const text = JSON.stringify({ version: formatVersion, file, answers });
  await runtime.fs.writeFile(getAnswersPath(home), new TextEncoder().encode(`${text}\n`));
}

export async function deleteSavedAnswers({ runtime, home }: ProvisionContext): Promise<void> {
  if ((await runtime.fs.stat(getAnswersPath(home))) !== null) await runtime.fs.remove(getAnswersPath(home));
}

const formatVersion = 3;

function getAnswersPath(home: string): string {
  return `${home}/init-answers.json`;
}

function isPair(value: unknown): value is readonly [string, string] {
  return Array.isArray(value) && value.length === 2 && value.every((part) => typeof part === "string");
}
