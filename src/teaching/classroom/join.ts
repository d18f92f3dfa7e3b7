/** Signs a student in on this computer: checks number and PIN, selects their profile, and restores their labs. */

import { makeDurableDirectory } from "../../runtime/index.ts";
import { ProgressFile } from "../lab-engine/index.ts";
import { moveCheckpoints, selectReceived } from "./checkpoints.ts";
import { ClassConnection } from "./connection.ts";
import { type Delivery, listUnsentLabs, readLocalWork } from "./delivery.ts";
import { refusedError } from "./errors.ts";
import { hashSecret, toNumberKey } from "./identity.ts";
import type { ClassAddress } from "./join-code.ts";
import { ClassMember } from "./member.ts";
import type { ReplyTo, RequestOf } from "./messages.ts";
import { findFreePath, type RestoredLab, type RestoreOptions, restoreLabs } from "./restore.ts";
import {
  type Computer,
  dropReceipts,
  getProfileFolder,
  readSession,
  readSyncState,
  type Session,
  updateSyncState,
  writeSession,
} from "./session.ts";

/** What the class says about a student number before the PIN is entered. */
export type Lookup = ReplyTo<"lookup"> & { readonly address: ClassAddress };

export interface JoinOptions
  extends Pick<RequestOf<"join">, "name" | "pinProof" | "resetCode" | "claimCode" | "isShared" | "allowsFaults"> {
  /** The student's folder is created here, unless this computer has one already. */
  readonly workingDirectory: string;
  /** Asks whether these lab folders, which belong to nobody in the class, are the student's own work. */
  readonly confirmOwnWork: (folders: readonly string[]) => Promise<boolean>;
  /** Asks whether the unsent changes in these labs are the student's own. Others can edit a shared computer's files. */
  readonly confirmUnsent: (labs: readonly string[]) => Promise<boolean>;
  /** Called before restoring, so that the caller can fetch the teacher's labs. */
  readonly onSignedIn?: (member: ClassMember) => Promise<void>;
  readonly findStarter: RestoreOptions["findStarter"];
  readonly confirmServer: RestoreOptions["confirmServer"];
}

export interface JoinResult {
  readonly session: Session;
  readonly restored: readonly RestoredLab[];
  readonly delivery: Delivery;
}

/**
 * Asks the class about a student number. If a different student is signed in on this shared computer, they are signed
 * out first. Throws SL-CLASS-UNREACHABLE and SL-CLASS-REFUSED.
 */
export async function lookUpStudent(computer: Computer, address: ClassAddress, number: string): Promise<Lookup> {
  const previous = await readSession(computer);
  if (previous?.isShared && toNumberKey(previous.number) !== toNumberKey(number))
    await writeSession(computer, { ...previous, key: null });
  await using connection = new ClassConnection(computer.runtime, { address });
  return { ...(await connection.call("lookup", { number, previous: previous?.id ?? null })), address };
}

/**
 * Signs the student in and restores their labs. The session is saved only after the restore, so a half-restored folder
 * is never handed in. An interrupted join can be repeated. Throws SL-CLASS-UNREACHABLE and SL-CLASS-REFUSED.
 */
export async function joinClass(computer: Computer, lookup: Lookup, options: JoinOptions): Promise<JoinResult> {
  const { runtime } = computer;
  const { address, classId, className, number } = lookup;
  const { name, pinProof, resetCode, claimCode, isShared, allowsFaults, findStarter, confirmServer } = options;
  await using connection = new ClassConnection(runtime, { address, classId });
  const request = { number, name, pinProof, resetCode, claimCode, isShared, allowsFaults };
  const { note, nowMs, serverProof, ...account } = await connection.call("join", request);
  const server = hashSecret(serverProof);
  const joinedMs = runtime.clock.nowMs();
  const previous = await readSession(computer);
  if (previous !== null) await writeSession(computer, { ...previous, key: null });
  const profile = getProfileFolder(computer, account);
  const unsent = isShared ? await listUnsentLabs(computer, account) : [];
  // If the changes are not the student's, move the profile aside, so that all labs are restored into a new folder.
  if (unsent.length > 0 && !(await options.confirmUnsent(unsent)))
    await runtime.fs.rename(profile, await findFreePath(runtime.fs, `${profile}-rejected`));
  const workFolder = await prepareWorkFolder(computer, profile, number, options.workingDirectory);
  // All events and the missing checkpoints are sent again, in case the teacher has restored the class from a backup.
  const { sentCheckpoints } = await updateSyncState(runtime, profile, { sent: 0, note, workFolder });
  const session = { address, classId, className, number, ...account, server, isShared, joinedMs, workFolder };
  await using member = new ClassMember(computer, session);
  if (sentCheckpoints.length > 0)
    await updateSyncState(runtime, profile, {
      sentCheckpoints: selectReceived(sentCheckpoints, await member.fetchVersions()),
    });
  await options.onSignedIn?.(member);
  const restoreOptions = { findStarter, confirmServer, skewMs: nowMs - joinedMs };
  const canTransfer = previous !== null && previous.id !== account.id && isTransferable(previous, lookup);
  const restored = [
    ...(canTransfer ? await adoptWork(member, previous, options, restoreOptions) : []),
    ...(await adoptWork(member, null, options, restoreOptions)),
    ...(await restoreLabs(member, restoreOptions)),
  ];
  await writeSession(computer, session);
  return { session, restored, delivery: await member.sync() };
}

/**
 * Returns true if the previous session's work may belong to the joining student. That is so if the teacher has removed
 * the previous sign-in as a mistake, or if the same student joins another class.
 */
function isTransferable(previous: Session, { classId, number, knowsPrevious }: Lookup): boolean {
  return previous.classId === classId ? !knowsPrevious : toNumberKey(previous.number) === toNumberKey(number);
}

async function prepareWorkFolder(
  { runtime }: Computer,
  profile: string,
  number: string,
  directory: string,
): Promise<string> {
  const { workFolder } = await readSyncState(runtime, profile);
  if (workFolder !== null && (await runtime.fs.stat(workFolder)) !== null) return workFolder;
  // If the working directory is inside the previous student's folder, create the new folder next to that one.
  const parent = directory.replace(/\/student-[^/]+\/lab-.*$/, "").replace(/\/$/, "");
  const folder = await findFreePath(runtime.fs, `${parent}/student-${number}`);
  await makeDurableDirectory(runtime.fs, folder);
  return folder;
}

/**
 * Moves the progress of `owner` into the member's profile, if the student says that it is theirs. The lab folders stay.
 * Returns the labs that had to be restored first.
 */
async function adoptWork(
  member: ClassMember,
  owner: Session | null,
  options: JoinOptions,
  restoreOptions: RestoreOptions,
): Promise<RestoredLab[]> {
  const { computer, profile, session } = member;
  const { runtime } = computer;
  const source = getProfileFolder(computer, owner);
  const found = await ProgressFile.open(runtime, source);
  const { labs } = found.progress;
  if (labs.size === 0 || !(await options.confirmOwnWork([...labs.values()].map(({ folder }) => folder)))) return [];
  // Adopting a folder replaces the student's own folder for that lab, so check for changes that are not sent yet.
  const hasUnsent = (await listUnsentLabs(computer, session)).some((lab) => labs.has(lab));
  const restored = hasUnsent ? await restoreLabs(member, restoreOptions) : [];
  const refusal = hasUnsent ? (await member.send(await readLocalWork(runtime, profile))).failure : null;
  if (refusal !== null) throw refusedError(refusal);
  await dropReceipts(runtime, profile, [...labs.keys()]);
  await (await ProgressFile.open(runtime, profile)).addLines(found.lines);
  await moveCheckpoints(runtime, source, profile);
  await runtime.fs.remove(found.path);
  await runtime.fs.syncDirectory(source);
  return restored;
}
