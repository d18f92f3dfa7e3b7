/**
 * Records who is signed in on this computer. Each student has a profile folder with their own progress, so students who
 * share a computer do not share their labs.
 */
import * as z from "zod";
import type { Runtime } from "../../runtime/index.ts";
import { count, id, name, receipt, studentNumber, time, token } from "./fields.ts";
import { sharedSessionMs } from "./identity.ts";
import { ignoreDamaged, readRecord, writeRecord } from "./record-file.ts";

export interface Computer {
  readonly runtime: Runtime;
  /** The folder with the session, the profiles, and the progress made while nobody is signed in. */
  readonly labsHome: string;
  /** The user's home folder, which is sent as `~`. */
  readonly home: string;
}

const sessionRecord = z.object({
  address: z.object({ host: z.string(), port: count }),
  classId: id,
  className: name,
  id,
  number: studentNumber,
  name,
  /** The secret that authenticates requests. Null means that the session has ended. */
  key: token.nullable(),
  /** The hash of the proof that the server gave at this join. */
  server: token,
  /** True means that other people use this computer too. */
  isShared: z.boolean(),
  allowsFaults: z.boolean(),
  /** When the student joined, according to this computer's clock. */
  joinedMs: time,
  /** The folder in which the student's labs are created and restored. */
  workFolder: z.string(),
});
export type Session = z.infer<typeof sessionRecord>;

const syncRecord = z.object({
  /** How many lines of the progress file the class has confirmed. */
  sent: count,
  /** The number of the last note that was shown. */
  note: count,
  /** For each lab, the last version that both this computer and the class had. */
  receipts: z.array(receipt),
  /** The names of the checkpoints that the class has confirmed. */
  sentCheckpoints: z.array(z.string()),
  /** The server whose files the student has agreed to, as in the session. Null means that there is none. */
  trustedServer: token.nullable(),
  workFolder: z.string().nullable(),
});
export type SyncState = z.infer<typeof syncRecord>;

/** Returns the latest session, even if it has ended. Null means that nobody has joined on this computer. */
export async function readSession({ runtime, labsHome }: Computer): Promise<Session | null> {
  const session = await readRecord(runtime, `${labsHome}/session.json`, sessionRecord).catch(ignoreDamaged);
  const isExpired = session?.isShared && Math.abs(runtime.clock.nowMs() - session.joinedMs) > sharedSessionMs;
  return isExpired ? { ...session, key: null } : session;
}

export async function writeSession({ runtime, labsHome }: Computer, session: Session | null): Promise<void> {
  const path = `${labsHome}/session.json`;
  if (session === null) return runtime.fs.remove(path);
  await writeRecord(runtime, path, session);
}

/**
 * Returns the student whose labs this computer shows, or null. On a personal computer, the student remains current
 * after the session ends, so that they can continue at home.
 */
export async function findCurrentStudent(computer: Computer): Promise<Session | null> {
  const session = await readSession(computer);
  return session?.isShared && session.key === null ? null : session;
}

/** Returns the folder of a student's progress. Null stands for anybody who is not signed in. */
export function getProfileFolder({ labsHome }: Computer, student: Pick<Session, "id"> | null): string {
  return student === null ? labsHome : `${labsHome}/students/${student.id}`;
}

export async function readSyncState(runtime: Runtime, profile: string): Promise<SyncState> {
  return (
    (await readRecord(runtime, `${profile}/sync.json`, syncRecord).catch(ignoreDamaged)) ?? {
      sent: 0,
      note: 0,
      receipts: [],
      sentCheckpoints: [],
      trustedServer: null,
      workFolder: null,
    }
  );
}

/** Returns the new state. */
export async function updateSyncState(
  runtime: Runtime,
  profile: string,
  change: Partial<SyncState>,
): Promise<SyncState> {
  const before = await readSyncState(runtime, profile);
  const after = { ...before, ...change };
  if (JSON.stringify(after) !== JSON.stringify(before)) await writeRecord(runtime, `${profile}/sync.json`, after);
  return after;
}

/** Forgets the last synced version of these labs, so that it is no longer used as the base of a merge. */
export async function dropReceipts(runtime: Runtime, profile: string, labs: readonly string[]): Promise<void> {
  const { receipts } = await readSyncState(runtime, profile);
  await updateSyncState(runtime, profile, { receipts: receipts.filter(({ lab }) => !labs.includes(lab)) });
}
