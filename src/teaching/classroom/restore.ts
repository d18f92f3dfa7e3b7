/** Brings a student's progress and files from the class to this computer. It overwrites and deletes nothing. */

import { isDeepStrictEqual } from "node:util";
import { backupFolders } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { type FileSystem, makeDurableDirectory, type Runtime } from "../../runtime/index.ts";
import { type FileTree, hashFiles, joinVersion, writeFolder } from "../homework/index.ts";
import { applyEvent, isReportPath, type LabProgress, ProgressFile } from "../lab-engine/index.ts";
import { readLocalWork } from "./delivery.ts";
import { refusedError, toFailure } from "./errors.ts";
import type { Receipt } from "./fields.ts";
import type { ClassMember } from "./member.ts";
import { type MergePlan, planMerge } from "./merge.ts";
import { writeDurably } from "./record-file.ts";
import { dropReceipts, readSyncState, updateSyncState } from "./session.ts";
import { readSources } from "./source-files.ts";
import { isLargeFile, isSourcePath, labBytesMax, zipBytesMax } from "./source-paths.ts";
import { isValidWork, unpackSources } from "./source-zips.ts";

export interface Starter {
  readonly folderName: string;
  readonly files: FileTree;
  /** Adds the type declarations for an editor to a new folder. */
  readonly installTypes?: (folder: string) => Promise<void>;
}

export interface RestoreOptions {
  /** Returns null if this computer does not have the lab. */
  readonly findStarter: (lab: string, form: Pick<LabProgress, "isJava" | "portOffset">) => Promise<Starter | null>;
  /** Called before the first download from a server that this computer does not know. Rejects to refuse its files. */
  readonly confirmServer: () => Promise<void>;
  /** The teacher's clock minus this computer's. */
  readonly skewMs: number;
}

/** A lab whose folder was created or changed. */
export interface RestoredLab {
  readonly lab: string;
  readonly folder: string;
  /** For each file that was changed on two computers, the path of the older version's copy, relative to `folder`. */
  readonly conflicts: readonly string[];
  /** The folder to which outdated files were moved, or null. */
  readonly backup: string | null;
}

/** Restores all of the student's labs from the class. Throws SL-CLASS-UNREACHABLE and SL-CLASS-REFUSED. */
export async function restoreLabs(member: ClassMember, options: RestoreOptions): Promise<RestoredLab[]> {
  const { runtime } = member.computer;
  const file = await ProgressFile.open(runtime, member.profile);
  const { labs, receipts } = await member.sendEvents(file);
  const restored: RestoredLab[] = [];
  for (const lab of labs) {
    const { event } = await member.connection.call("progress", { lab });
    const starter = (await options.findStarter(lab, event.saved)) ?? { folderName: `lab-${lab}`, files: new Map() };
    const receipt = receipts.find((each) => each.lab === lab);
    let folder = file.progress.labs.get(lab)?.folder;
    // If refilling an emptied folder is interrupted, the files that are still missing must not count as deleted.
    if (folder !== undefined && (await readSources(runtime.fs, folder)).files.size === 0)
      await dropReceipts(runtime, member.profile, [lab]);
    if (folder === undefined || (await runtime.fs.stat(folder)) === null) {
      folder = await createFolder(member, starter, receipt && (await downloadVersion(member, receipt, options)));
      restored.push({ lab, folder, conflicts: [], backup: null });
    } else if (receipt !== undefined) {
      const plan = await compareFolder(member, folder, starter, receipt, options);
      if (plan !== null) restored.push({ lab, folder, ...(await applyMerge(runtime, folder, plan)) });
    }
    const local = { ...event, lab, folder };
    const after = applyEvent(file.progress, local);
    const before = lab === labs.at(-1) ? file.progress : { ...file.progress, current: lab };
    if (!isDeepStrictEqual(after, before)) await file.add(local);
    if (receipt !== undefined) await member.saveReceipt(receipt);
  }
  return restored;
}

/**
 * Replaces a lab's files with an earlier version, after handing in the current ones. The report, package.json, jars
 * and large files stay if the version lacks them, because a class does not always have these.
 * Throws SL-CLASS-UNREACHABLE and SL-CLASS-REFUSED.
 */
export async function restoreVersion(
  member: ClassMember,
  version: Receipt,
  options: Pick<RestoreOptions, "confirmServer">,
): Promise<RestoredLab> {
  const { runtime } = member.computer;
  const { lab } = version;
  const files = await downloadVersion(member, version, options);
  const work = await readLocalWork(runtime, member.profile);
  const folder = work.file.progress.labs.get(lab)?.folder;
  if (folder === undefined) throw refusedError("missing");
  // Full storage must not prevent a restore. The replaced files stay in the backup folder.
  await member.send(work);
  const { files: local } = await readSources(runtime.fs, folder);
  const kept = [...local].filter(
    ([path, { length }]) => isReportPath(path) || /^package\.json$|\.jar$/i.test(path) || isLargeFile(path, length),
  );
  const remote = new Map([...kept, ...files]);
  const plan = planMerge({ local, remote, base: local, newer: new Set() });
  return { lab, folder, ...(await applyMerge(runtime, folder, plan)) };
}

/** Returns `path`, or the first of `path-2`, `path-3`, … that does not exist. */
export async function findFreePath(fs: FileSystem, path: string): Promise<string> {
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? path : `${path}-${number}`;
    if ((await fs.stat(candidate)) === null) return candidate;
  }
}

/** Creates a lab's folder. The starter provides the libraries and data that the version lacks. */
async function createFolder(member: ClassMember, starter: Starter, sources = starter.files): Promise<string> {
  const { runtime } = member.computer;
  const folder = await findFreePath(runtime.fs, `${member.session.workFolder}/${starter.folderName}`);
  await writeFolder(runtime.fs, new Map([...starter.files].filter(([path]) => !isSourcePath(path))), folder);
  for (const [path, bytes] of sources) await writeDurably(runtime, `${folder}/${path}`, bytes);
  await starter.installTypes?.(folder);
  return folder;
}

/** Plans the merge of the class's latest version into the folder. Returns null if there is nothing to merge. */
async function compareFolder(
  member: ClassMember,
  folder: string,
  starter: Starter,
  latest: Receipt,
  options: RestoreOptions,
): Promise<MergePlan | null> {
  const { runtime } = member.computer;
  const { files: local } = await readSources(runtime.fs, folder);
  const { receipts } = await readSyncState(runtime, member.profile);
  const common = receipts.find(({ lab }) => lab === latest.lab);
  if (latest.digest === common?.digest || latest.digest === hashFiles(local)) return null;
  const remote = await downloadVersion(member, latest, options);
  // Without a common version, use the starter as the merge base, so that an edited file wins over an untouched one.
  let base: FileTree = new Map([...starter.files].filter(([path]) => local.has(path) && remote.has(path)));
  try {
    if (common !== undefined) base = await downloadVersion(member, common, options);
  } catch (error) {
    if (toFailure(error) !== "missing") throw error;
  }
  const newer = new Set<string>();
  for (const path of local.keys())
    if (((await runtime.fs.stat(`${folder}/${path}`))?.modifiedMs ?? 0) + options.skewMs > latest.atMs) newer.add(path);
  const plan = planMerge({ local, remote, base, newer });
  return plan.conflicts.size + plan.outdated.length + plan.incoming.size === 0 ? null : plan;
}

async function applyMerge(
  runtime: Runtime,
  folder: string,
  plan: MergePlan,
): Promise<Pick<RestoredLab, "conflicts" | "backup">> {
  const { fs } = runtime;
  const backup = await findFreePath(fs, `${folder}/${backupFolders.restore}`);
  const moveAside = async (path: string) => {
    if ((await fs.stat(`${folder}/${path}`)) === null) return;
    const target = await findFreePath(fs, `${backup}/${path}`);
    await makeDurableDirectory(fs, dirname(target));
    await fs.rename(`${folder}/${path}`, target);
    await fs.syncDirectory(dirname(target));
    await fs.syncDirectory(dirname(`${folder}/${path}`));
  };
  const write = async (files: FileTree) => {
    for (const [path, bytes] of files) {
      const isThere = (await fs.stat(`${folder}/${path}`))?.size === bytes.length;
      if (isThere && Buffer.compare(await fs.readFile(`${folder}/${path}`), bytes) === 0) continue;
      // A file that the scan has skipped, such as a very large one, may be in the way.
      await moveAside(path);
      await writeDurably(runtime, `${folder}/${path}`, bytes);
    }
  };
  await write(plan.conflicts);
  for (const path of plan.outdated) await moveAside(path);
  await write(plan.incoming);
  return { conflicts: [...plan.conflicts.keys()], backup: (await fs.stat(backup)) === null ? null : backup };
}

async function downloadVersion(
  { computer: { runtime }, connection, profile, session }: ClassMember,
  { digest, bytes }: Receipt,
  { confirmServer }: Pick<RestoreOptions, "confirmServer">,
): Promise<FileTree> {
  if ((await readSyncState(runtime, profile)).trustedServer !== session.server) {
    await confirmServer();
    await updateSyncState(runtime, profile, { trustedServer: session.server });
  }
  let total = 0;
  const download = async (each: string, kind: keyof typeof zipBytesMax, size: number = zipBytesMax[kind]) => {
    const files = unpackSources(await connection.download(each, Math.min(size, zipBytesMax[kind])), kind);
    for (const { length } of files?.values() ?? []) total += length;
    if (files === null || total > labBytesMax + zipBytesMax.main) throw refusedError("files");
    return files;
  };
  const files = await joinVersion(await download(digest, "main", bytes), (each) => download(each, "large"));
  if (!isValidWork(files, digest)) throw refusedError("files");
  return files;
}
