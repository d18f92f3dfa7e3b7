/** Changes a student's files as the solution of a lab's step does. */
import assert from "node:assert/strict";
import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { LabStep } from "../../src/teaching/lab-engine/index.ts";
import { repositoryRoot } from "../kit/index.ts";

/** A text that appears once in a file of the lab's folder, and the student's new text. */
export type Edit = readonly [file: string, from: string, to: string];

export function listEdits({ test }: LabStep): Edit[] {
  return (test?.solution ?? []).flatMap((action): Edit[] =>
    typeof action === "object" && "edit" in action ? [[action.edit, action.from, action.to]] : [],
  );
}

/** Installs, writes and edits the files of the step's solution. It runs no commands. */
export async function saveSolution(folder: string, labId: string, { test }: LabStep): Promise<void> {
  for (const action of test?.solution ?? []) {
    if (typeof action === "string") continue;
    if ("install" in action) await cp(join(repositoryRoot, "labs", labId, action.install), folder, { recursive: true });
    if ("write" in action) await writeFile(join(folder, action.write), action.text);
    if ("edit" in action) await saveEdit(folder, [action.edit, action.from, action.to]);
  }
}

export async function saveEdit(folder: string, [file, from, to]: Edit): Promise<void> {
  const path = join(folder, file);
  const text = await readFile(path, "utf8");
  assert.equal(text.split(from).length, 2, `${from} in ${file}`);
  await writeFile(
    path,
    text.replace(from, () => to),
  );
}
