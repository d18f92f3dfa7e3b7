/** Compares a student's work on this computer with what the class has confirmed. This needs no network. */

import { FsError, type Runtime } from "../../runtime/index.ts";
import { hashFiles } from "../homework/index.ts";
import { ProgressFile } from "../lab-engine/index.ts";
import { type ListedCheckpoint, listCheckpoints } from "./checkpoints.ts";
import { parseJson, type Receipt } from "./fields.ts";
import type { RefusalReason } from "./messages.ts";
import { type Computer, getProfileFolder, readSyncState, type Session, type SyncState } from "./session.ts";
import { sharedEvent } from "./shared-event.ts";
import { readSources, type Sources } from "./source-files.ts";
import { getLatestReceipts } from "./student.ts";

/** Which parts of a student's work the teacher has received, and which are still unsent. */
export interface Delivery {
  /** Why sending failed, or null if it did not fail. */
  readonly failure: RefusalReason | "unreachable" | null;
  /** The ids of the labs with progress that the class has not confirmed. */
  readonly unsentSteps: readonly string[];
  /** The ids of the labs whose files differ from their latest receipt, or that have unsent checkpoints. */
  readonly unsentFiles: readonly string[];
  /** The paths that cannot be sent, each prefixed with its lab's id. */
  readonly skipped: readonly string[];
  /** The paths that a class does not collect, such as documents, in the same form. */
  readonly omitted: readonly string[];
  /** The ids of the labs that have a receipt, but no files left on this computer. */
  readonly lostFolders: readonly string[];
  /** The latest receipt of each lab. */
  readonly receipts: readonly Receipt[];
}

export interface LocalWork {
  readonly file: ProgressFile;
  /** The source files of each lab, keyed by lab id. */
  readonly labs: ReadonlyMap<string, Sources>;
  readonly checkpoints: readonly ListedCheckpoint[];
}

export async function readLocalWork(runtime: Runtime, profile: string): Promise<LocalWork> {
  const file = await ProgressFile.open(runtime, profile);
  const labs = new Map<string, Sources>();
  for (const [lab, { folder }] of file.progress.labs) {
    const sources = await readSources(runtime.fs, folder).catch((error: unknown) => {
      // Send nothing of this lab, because the class would treat the unreadable file as deleted.
      if (!(error instanceof FsError)) throw error;
      return { files: new Map(), omitted: [], skipped: [`* (${error.code} ${error.path})`] };
    });
    labs.set(lab, sources);
  }
  return { file, labs, checkpoints: (await listCheckpoints(runtime, profile)).filter(({ lab }) => labs.has(lab)) };
}

export function compareWork(
  { file, labs, checkpoints }: LocalWork,
  { sent, receipts, sentCheckpoints }: SyncState,
): Omit<Delivery, "failure"> {
  const unsent = checkpoints.filter(({ name }) => !sentCheckpoints.includes(name));
  return {
    unsentSteps: [...new Set(file.lines.slice(sent).flatMap((line) => parseJson(sharedEvent, line)?.lab ?? []))],
    unsentFiles: [...new Set([...listChanged(labs, receipts).map(([lab]) => lab), ...unsent.map(({ lab }) => lab)])],
    skipped: [...labs].flatMap(([lab, { skipped }]) => skipped.map((path) => `${lab}/${path}`)),
    omitted: [...labs].flatMap(([lab, { omitted }]) => omitted.map((path) => `${lab}/${path}`)),
    lostFolders: receipts
      .map(({ lab }) => lab)
      .filter((lab) => labs.get(lab)?.files.size === 0 && labs.get(lab)?.skipped.length === 0),
    receipts,
  };
}

/** Returns the ids of a student's labs that have unsent steps or files. */
export async function listUnsentLabs(computer: Computer, student: Pick<Session, "id">): Promise<string[]> {
  const { runtime } = computer;
  const profile = getProfileFolder(computer, student);
  const { unsentSteps, unsentFiles } = compareWork(
    await readLocalWork(runtime, profile),
    await readSyncState(runtime, profile),
  );
  return [...new Set([...unsentSteps, ...unsentFiles])];
}

/**
 * Returns the labs whose files differ from the last version that the class received. An empty or missing folder does
 * not count as a change, because the next `class join` restores it.
 */
export function listChanged(labs: ReadonlyMap<string, Sources>, receipts: readonly Receipt[]): [string, Sources][] {
  const latest = getLatestReceipts(receipts);
  return [...labs].filter(([lab, { files }]) => files.size > 0 && hashFiles(files) !== latest.get(lab)?.digest);
}
