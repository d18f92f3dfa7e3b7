/** Checks and completes a lab's folder for `lab start` when the class server stores the student's files. */
import { defineError, exitCodes, suggest } from "../../../../platform/base/index.ts";
import { getProfileFolder, isSourcePath, readSyncState } from "../../../../teaching/classroom/index.ts";
import { installFiles, installTypes, type LabSession, readLabFiles } from "../../../../teaching/lab-engine/index.ts";
import { getComputer } from "./current-student.ts";
import type { LabContext } from "./lab-context.ts";

/** Throws SL-CLASS-FOLDER if the folder of a lab that the student has handed in is missing. */
export async function requireHandedInFolder(
  { runtime, student }: LabContext,
  { lab, progress }: LabSession,
): Promise<void> {
  if (student === null || progress === null || (await runtime.fs.stat(progress.folder)) !== null) return;
  const { receipts } = await readSyncState(runtime, getProfileFolder(getComputer(runtime), student));
  if (receipts.some((each) => each.lab === lab.id)) throw lostFolderError(progress.folder, lab.id);
}

/**
 * Adds the lab's inputs and libraries to its folder. They are missing if the student's files were restored before the
 * student agreed to download the lab.
 */
export async function addMissingData({ runtime, student }: LabContext, { lab, progress }: LabSession): Promise<void> {
  if (student === null || progress === null) return;
  const starter = await readLabFiles(runtime, lab, "starter", progress.portOffset);
  const missing = new Map<string, Uint8Array>();
  for (const [path, bytes] of starter)
    if (!isSourcePath(path) && (await runtime.fs.stat(`${progress.folder}/${path}`)) === null) missing.set(path, bytes);
  await installFiles(runtime, missing, progress.folder);
  await installTypes(runtime, starter, progress.folder);
}

const lostFolderError = defineError({
  code: "SL-CLASS-FOLDER",
  meaning: {
    en: "The folder of a lab that you have handed in was moved or deleted.",
    zh: "已提交的实验的文件夹被移动或删除了。",
  },
  hint: {
    en: "Move the folder back, or restore it with `storm-lab class join`.",
    zh: "请将文件夹移回原处，或用 `storm-lab class join` 恢复。",
  },
  exitCode: exitCodes.conflict,
  describe: (folder: string, lab: string) => ({
    what: { en: `${folder} was moved or deleted`, zh: `${folder} 被移动或删除了` },
    why: {
      en: "starting over would replace the steps and files that you have handed in",
      zh: "重新开始会替换你已提交的步骤和文件",
    },
    hint: suggest(
      { en: "run `{0}` to restore it, or `{1}` to start over", zh: "运行 `{0}` 恢复，或运行 `{1}` 重新开始" },
      "storm-lab class join",
      `storm-lab lab start ${lab} --folder lab-${lab}-again`,
    ),
  }),
});
