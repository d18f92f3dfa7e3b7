/** Reads the class for the dashboard. A teacher sees all rows, and a student only their own. */

import type { Language } from "../../../../platform/i18n/index.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import {
  ClassStore,
  createEmptyStudent,
  getProfileFolder,
  listClasses,
  readSession,
  readSyncState,
} from "../../../../teaching/classroom/index.ts";
import { type ClassSnapshot, takeClassSnapshot } from "../../../../tui/class/index.ts";
import { getComputer, openCurrentProgress } from "../../students/lab/current-student.ts";
import { getClassesHome, loadBoardLabs } from "./class-context.ts";

const stuckMs = 5 * 60_000;

export async function createClassReader(
  runtime: Runtime,
  language: Language,
): Promise<() => Promise<ClassSnapshot | null>> {
  let labs = await loadBoardLabs(runtime, language);
  let store: ClassStore | null = null;
  return async () => {
    const nowMs = runtime.clock.nowMs();
    const [served] = await listClasses(runtime, getClassesHome());
    if (served?.folder === store?.folder) await store?.refresh();
    else store = served === undefined ? null : await ClassStore.open(runtime, served.folder);
    if (store !== null) return takeClassSnapshot(store, labs, stuckMs, nowMs);
    const { student, file } = await openCurrentProgress(runtime);
    if (student === null) return null;
    const { progress } = file;
    // The student may have received a lab since the dashboard started.
    if (progress.current !== null && !labs.some(({ id }) => id === progress.current))
      labs = await loadBoardLabs(runtime, language);
    const { receipts } = await readSyncState(runtime, getProfileFolder(getComputer(runtime), student));
    const row = { ...createEmptyStudent(student.id, student), progress, receipts };
    return {
      name: student.className,
      students: [row],
      labs,
      joinCode: "",
      isServed: true,
      isOwnRow: true,
      nowMs,
      stuckMs,
    };
  };
}

/** Returns true if anybody has joined a class on this computer, even if they have signed out since. */
export async function hasJoinedClass(runtime: Runtime): Promise<boolean> {
  return (await readSession(getComputer(runtime))) !== null;
}
