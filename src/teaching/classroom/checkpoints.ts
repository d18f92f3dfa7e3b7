/**
 * Keeps checkpoints in a student's profile. So the version that passed a step reaches the class even if the student
 * works offline and changes the files afterwards.
 */
import * as z from "zod";
import { dirname } from "../../platform/base/paths.ts";
import { FsError, listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import { type FileTree, hashFiles, isProgramPath } from "../homework/index.ts";
import type { Checkpoint, ProgressFile, SaveCheckpoint } from "../lab-engine/index.ts";
import { checkpoint, type Version } from "./fields.ts";
import { ignoreDamaged, readRecord, writeDurably, writeRecord } from "./record-file.ts";
import { readSources, selectSendable } from "./source-files.ts";

export interface ListedCheckpoint {
  readonly lab: string;
  /** The name of its file. */
  readonly name: string;
}

/** `files` has pairs of a path and its content in Base64. */
const checkpointRecord = z.object({ checkpoint, files: z.array(z.tuple([z.string(), z.string()])) });

/** Returns a function that saves checkpoints in the profile to which `progress` belongs. */
export function createCheckpointSaver(runtime: Runtime, progress: ProgressFile): SaveCheckpoint {
  return async ({ lab, folder }, checkpoint, program) => {
    const current = await readSources(runtime.fs, folder).catch((error: unknown) => {
      // Best effort: an unreadable file must not block the lab, and the delivery status names it.
      if (error instanceof FsError) return null;
      throw error;
    });
    const rest = [...(current?.files ?? [])].filter(([path]) => program === undefined || !isProgramPath(path));
    const files = selectSendable(new Map([...(program ?? []), ...rest]));
    if (files.size === 0) return;
    const name = `${runtime.clock.nowMs()}${toSuffix(lab, checkpoint, hashFiles(files))}`;
    await writeRecord(runtime, `${getFolder(dirname(progress.path))}/${name}`, {
      checkpoint,
      files: [...files].map(([path, bytes]) => [path, Buffer.from(bytes).toString("base64")]),
    });
  };
}

/** Returns the checkpoints of a profile, oldest first. */
export async function listCheckpoints({ fs }: Runtime, profile: string): Promise<ListedCheckpoint[]> {
  return (await listFolderIfExists(fs, getFolder(profile))).flatMap((name) => {
    const lab = /\.([^.]+)\.json$/.exec(name)?.[1];
    return lab === undefined ? [] : { lab, name };
  });
}

/** Returns null if the checkpoint's file is missing or damaged. */
export async function readCheckpoint(runtime: Runtime, profile: string, name: string) {
  const record = await readRecord(runtime, `${getFolder(profile)}/${name}`, checkpointRecord).catch(ignoreDamaged);
  const files: FileTree = new Map(record?.files.map(([path, text]) => [path, Buffer.from(text, "base64")]));
  return record && { checkpoint: record.checkpoint, files };
}

/** Moves all checkpoints to another profile. */
export async function moveCheckpoints(runtime: Runtime, from: string, to: string): Promise<void> {
  for (const { name } of await listCheckpoints(runtime, from))
    await writeDurably(runtime, `${getFolder(to)}/${name}`, await runtime.fs.readFile(`${getFolder(from)}/${name}`));
  await runtime.fs.remove(getFolder(from));
}

/** Returns the names of the checkpoints that are among `versions`. */
export function selectReceived(names: readonly string[], versions: readonly Version[]): string[] {
  const suffixes = versions.flatMap(({ lab, checkpoint, digest }) =>
    checkpoint ? toSuffix(lab, checkpoint, digest) : [],
  );
  return names.filter((name) => suffixes.some((suffix) => name.endsWith(suffix)));
}

/** Returns the part of a checkpoint's file name that follows its time. */
function toSuffix(lab: string, checkpoint: Checkpoint, digest: string): string {
  const reason = checkpoint.kind === "passed" ? `passed-${checkpoint.step}` : checkpoint.kind;
  return `-${reason}-${digest.slice(0, 8)}.${lab}.json`;
}

function getFolder(profile: string): string {
  return `${profile}/checkpoints`;
}
