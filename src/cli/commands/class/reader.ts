/**
 * Reads the class for the dashboard. The teacher's machine sees everybody, and a student's machine only
 * the student's own row.
 */

import type { Language } from "../../../platform/i18n/index.ts";
import { getLabHome, type Runtime } from "../../../runtime/index.ts";
import { ClassMember, ClassStore, createLocalStudent, toJoinCode } from "../../../teaching/classroom/index.ts";
import { ProgressFile } from "../../../teaching/lab-engine/index.ts";
import { type ClassSnapshot, takeClassSnapshot } from "../../../tui/class/index.ts";
import { createMemberContext, getServedClassFolder, loadBoardLabs } from "./class-context.ts";

const stuckMs = 5 * 60_000;

export async function createClassReader(
  runtime: Runtime,
  language: Language,
): Promise<() => Promise<ClassSnapshot | null>> {
  const labs = await loadBoardLabs(runtime, language);
  let store: ClassStore | null = null;
  return async () => {
    const nowMs = runtime.clock.nowMs();
    if (store === null) store = await ClassStore.open(runtime, getServedClassFolder());
    else await store.refresh();
    if (store !== null) return takeClassSnapshot(store, labs, stuckMs, nowMs);
    const membership = (await ClassMember.open(createMemberContext(runtime)))?.membership;
    if (membership === undefined) return null;
    const { progress } = await ProgressFile.open(runtime, `${getLabHome()}/labs`);
    const joinCode = toJoinCode(membership.meeting) ?? "";
    return { students: [createLocalStudent(membership, progress)], labs, joinCode, isServed: true, nowMs, stuckMs };
  };
}
