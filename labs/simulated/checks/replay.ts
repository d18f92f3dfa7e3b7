/** Replays the student's saved steps in the simulator, so that checks judge the result instead of the file's text. */

import {
  decodeText,
  type FolderCheckContext,
  replayWalk,
  type Scene,
  type StepResult,
  type WalkResult,
} from "storm-lab/lab";

/** Caches results by file, because checks run every two seconds and replays are deterministic. */
const last = new Map<string, { readonly text: string; readonly answer: Promise<unknown> }>();

/** Returns null when there is no such file. */
export async function readText({ runtime: { fs }, folder }: FolderCheckContext, name: string): Promise<string | null> {
  const path = `${folder}/${name}`;
  return (await fs.stat(path)) === null ? null : decodeText(await fs.readFile(path), path);
}

export function memoize<Answer>(name: string, text: string, ask: () => Promise<Answer>): Promise<Answer> {
  const known = last.get(name);
  if (known?.text === text) return known.answer as Promise<Answer>;
  const answer = ask();
  last.set(name, { text, answer });
  return answer;
}

/** Replays the steps saved in a file. Returns null if there are none yet. */
export async function walkIn(
  context: FolderCheckContext,
  name: string,
  scene: Scene["name"],
): Promise<WalkResult | null> {
  const text = await readText(context, name);
  if (text === null) return null;
  return memoize(name, text, () => replayWalk(scene, text, name));
}

/** Reports that the student has not saved the file yet. */
export function createMissingFileEvidence(name: string, expected: StepResult["expected"], where: string): StepResult {
  const seen = {
    reason: "missing-file",
    en: `file ${name} does not exist in the lab folder`,
    zh: `实验文件夹里还没有 ${name}`,
  };
  return { met: false, expected, seen, where };
}
