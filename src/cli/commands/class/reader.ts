/** Reads the class for the dashboard. The teacher's machine sees everybody, and a student's machine only the student's own row. */
import { ClassMember, ClassStore, createLocalStudent, toJoinCode } from "../../../../labs/class/index.ts";
import { ProgressFile } from "../../../../labs/engine/index.ts";
import type { Runtime } from "../../../base/index.ts";
import type { Language } from "../../../language/index.ts";
import { type ClassSnapshot, takeClassSnapshot } from "../../../tui/class/index.ts";
import { getClusterHome } from "../cluster/place.ts";
import { createMemberContext, getServedClassFolder, loadBoardLabs } from "./place.ts";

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
    const { progress } = await ProgressFile.open(runtime, `${getClusterHome()}/labs`);
    const joinCode = toJoinCode(membership.meeting) ?? "";
    return { students: [createLocalStudent(membership, progress)], labs, joinCode, isServed: true, nowMs, stuckMs };
  };
}
