/**
 * Keeps checkpoints in a student's profile. So the version that passed a step reaches the class even if the student
 * works offline and changes the files afterwards.
 */
import * as z from "zod";
import { isStormLabError } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { FsError, listFiles, listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import {
  addLargeFiles,
  type FileTree,
  getLargePath,
  hashFiles,
  isProgramPath,
  splitVersion,
} from "../homework/index.ts";
import type { Checkpoint, ProgressFile, SaveCheckpoint } from "../lab-engine/index.ts";
import { checkpoint, type Version } from "./fields.ts";
import { ignoreDamaged, readRecord, writeDurably, writeRecord } from "./record-file.ts";
import { readSources } from "./source-files.ts";
import { classifyPath, isLargeFile, selectSendable } from "./source-paths.ts";
import { packSources } from "./source-zips.ts";

export interface ListedCheckpoint {
  readonly lab: string;
  /** The name of its file. */
  readonly name: string;
}

/** `files` has pairs of a path and its content in Base64. Large files are stored beside the records. */
const checkpointRecord = z.object({ checkpoint, files: z.array(z.tuple([z.string(), z.string()])) });

/** Returns a function that saves checkpoints in the profile to which `progress` belongs. */
export function createCheckpointSaver(runtime: Runtime, progress: ProgressFile): SaveCheckpoint {
  return async ({ lab, folder }, checkpoint, program) => {
    const current = await readSources(runtime.fs, folder).catch((error: unknown) => {
      // Best effort: an unreadable file must not block the lab, and the delivery status names it.
      if (error instanceof FsError) return null;
      throw error;
    });
    // A starter must have none of the student's changes, because updates of the lab are compared with it.
    const isReplaced = (path: string) =>
      program !== undefined && (checkpoint.kind === "starter" || isProgramPath(path));
    const rest = [...(current?.files ?? [])].filter(([path]) => !isReplaced(path));
    const ran = [...(program ?? [])].filter(([path]) => classifyPath(path) === "work" || current?.files.has(path));
    const files = selectSendable(new Map([...ran, ...rest]));
    if (files.size === 0) return;
    const name = `${runtime.clock.nowMs()}${toSuffix(lab, checkpoint, hashFiles(files))}`;
    const checkpoints = getFolder(dirname(progress.path));
    const { main, large } = splitVersion(files, isLargeFile);
    for (const [digest, file] of large) {
      const path = getLargePath(checkpoints, digest);
      if ((await runtime.fs.stat(path)) === null) await writeDurably(runtime, path, await packSources(file));
    }
    await writeRecord(runtime, `${checkpoints}/${name}`, {
      checkpoint,
      files: [...main].map(([path, bytes]) => [path, Buffer.from(bytes).toString("base64")]),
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
  const main: FileTree = new Map(record?.files.map(([path, text]) => [path, Buffer.from(text, "base64")]));
  const files = await addLargeFiles(runtime.fs, main, getFolder(profile)).catch((error: unknown) => {
    if (isStormLabError(error, "SL-LAB-FILES")) return null;
    throw error;
  });
  return record && files && { checkpoint: record.checkpoint, files };
}

/** Returns the starter files that the student was given last, or null if this computer has no copy of them. */
export async function readLastStarter(runtime: Runtime, progress: ProgressFile, lab: string): Promise<FileTree | null> {
  const profile = dirname(progress.path);
  const all = await listCheckpoints(runtime, profile);
  const last = all.findLast((each) => each.lab === lab && /^\d+-starter-/.test(each.name));
  return (last && (await readCheckpoint(runtime, profile, last.name))?.files) ?? null;
}

/** Moves all checkpoints to another profile. */
export async function moveCheckpoints(runtime: Runtime, from: string, to: string): Promise<void> {
  for (const name of await listFiles(runtime.fs, getFolder(from)))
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
