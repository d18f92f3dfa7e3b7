/** Starts or resumes a lab: checks the machine, prepares the cluster, and writes the starter files. */

import { type ProvisionContext, reserveOffset } from "../../../provision/index.ts";
import { dirname, resolve } from "../../platform/base/paths.ts";
import type { Runtime } from "../../runtime/index.ts";
import { requireProgram } from "../../software/index.ts";
import { findLabFolder, registerLabFolder } from "../../software/lab-folders.ts";
import type { Lab } from "./lab.ts";
import { hashLabContent, installFiles, installTypes, readLabFiles, requireEmpty } from "./lab-files.ts";
import { reservePortOffset } from "./lab-ports.ts";
import { requirePrograms } from "./programs.ts";
import { hasWorkLeft } from "./progress.ts";
import type { LabSession } from "./session.ts";

export interface StartOptions {
  /**
   * An empty folder for a fresh start. Default: the folder of an unfinished attempt, or a new one in
   * `workingDirectory`. If that is inside another lab's folder, the new one is created beside that folder.
   */
  readonly folder: string | undefined;
  readonly workingDirectory: string;
  /** True means that the student has chosen the lab's language just now. */
  readonly isChosen: boolean;
  /**
   * Called after the checks, before any file is written. Resolves with the cluster's name.
   * Null means that the lab has no cluster yet.
   */
  readonly prepareCluster: () => Promise<string | null>;
}

/**
 * Starts a lab. `resumed` in the result is true if an unfinished attempt was continued. Throws SL-LAB-NEEDS, and
 * refuses a new folder that is not empty.
 */
export async function startLab(
  context: ProvisionContext,
  session: LabSession,
  options: StartOptions,
): Promise<{ readonly resumed: boolean }> {
  const { runtime } = context;
  const { workingDirectory, isChosen } = options;
  const { lab } = session;
  const resumed = options.folder === undefined && (await isInProgress(runtime, session));
  await requirePrograms(runtime, lab);
  if (lab.machines !== undefined) await requireProgram(context);
  const folder = resumed
    ? (session.progress?.folder ?? "")
    : resolve(workingDirectory, options.folder ?? (await chooseWorkFolder(context, lab, workingDirectory)));
  if (!resumed) await requireEmpty(runtime, folder, lab);
  const cluster = await options.prepareCluster();
  // Keep the offset when resuming, because the lab's own processes may be using the ports.
  const portOffset = resumed ? (session.progress?.portOffset ?? 0) : await reservePortOffset(context, lab);
  if (resumed && lab.ports !== undefined) await reserveOffset(context, portOffset);
  if (!resumed) {
    await session.saveCheckpoint({ kind: "replaced" });
    const starter = await readLabFiles(runtime, lab, "starter", portOffset);
    await installFiles(runtime, starter, folder);
    await installTypes(runtime, starter, folder);
  }
  await registerLabFolder(runtime.fs, context.home, folder);
  if (!resumed && session.progress !== null) await session.resetLab();
  await session.start({ folder, cluster, contentHash: await hashLabContent(runtime, lab), portOffset, isChosen });
  if (!resumed) await session.saveCheckpoint({ kind: "starter" });
  return { resumed };
}

/** Returns the default name of the folder with a student's files. */
export function getWorkFolderName(lab: Lab): string {
  return `lab-${lab.number}-${lab.id}${lab.in === "java" ? "-java" : ""}`;
}

/** Avoids the inside of another lab's folder, which that lab's reset would move away. */
async function chooseWorkFolder({ runtime, home }: ProvisionContext, lab: Lab, directory: string): Promise<string> {
  const other = await findLabFolder(runtime.fs, home, directory);
  return resolve(other === null ? directory : dirname(other), getWorkFolderName(lab));
}

/** Returns true if the lab has work left, its folder still exists, and the user names no other language. */
export async function isInProgress({ fs }: Runtime, { lab, progress }: LabSession): Promise<boolean> {
  if (!hasWorkLeft(lab, progress)) return false;
  if (progress.isJava !== (lab.in === "java")) return false;
  return (await fs.stat(progress.folder))?.kind === "directory";
}
