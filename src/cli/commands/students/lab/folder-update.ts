/** Updates the folder of a lab that has changed since it was started, and tells the student what is different. */
import { readLastStarter } from "../../../../teaching/classroom/index.ts";
import { type LabSession, newVersionSuffix, updateLabFolder } from "../../../../teaching/lab-engine/index.ts";
import type { LabContext } from "./lab-context.ts";

/** Returns the lines that describe the update, or none if the folder is up to date. */
export async function updateFolder({ runtime, file, t }: LabContext, session: LabSession): Promise<string[]> {
  const update = await updateLabFolder(runtime, session, await readLastStarter(runtime, file, session.lab.id));
  if (update === null) return [];
  const { added, updated, removed, kept } = update;
  return [
    t("labChanged"),
    ...(added.length === 0 ? [] : [t("filesAdded", { paths: added.join(", ") })]),
    ...(updated.length === 0 ? [] : [t("filesUpdated", { paths: updated.join(", ") })]),
    ...(removed.length === 0 ? [] : [t("filesRemoved", { paths: removed.join(", ") })]),
    ...(kept.length === 0
      ? []
      : [t("filesKept", { paths: kept.join(", "), suffix: newVersionSuffix }), t("takeNewFiles")]),
  ];
}

/** Prints to standard error, so as not to mix with the command's output. */
export async function printFolderUpdate(labContext: LabContext, session: LabSession): Promise<void> {
  const lines = await updateFolder(labContext, session);
  if (lines.length > 0) labContext.context.stderr.write(`${lines.join("\n  ")}\n\n`);
}
