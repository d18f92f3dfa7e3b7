/** Notices that a state in memory was lost with its worker, while its sources kept their positions. */
import { defineError } from "../../../platform/base/index.ts";
import { resolveStatePath, type SystemContext } from "../../topology/index.ts";
import { hasStoredPosition, type StateSpec } from "./state-spec.ts";

/** Records that this task holds the state. Reports SL-STATEFUL-EMPTIED if it did so before, in an earlier worker. */
export async function reportMemoryLoss(context: SystemContext, state: StateSpec, isRestoring: boolean): Promise<void> {
  const { transactional, topologyId, topologyName, thisTaskIndex } = context;
  const path = resolveStatePath(context, `${state.identityPath}/task-${thisTaskIndex}`);
  if ((await transactional.get(path)) !== topologyId) return transactional.set(path, topologyId);
  if (isRestoring) return;
  for (const source of state.sources)
    if (source.path === null || (await hasStoredPosition(transactional, topologyName, source)))
      return context.reportError(emptiedStateError(state.name));
}

const emptiedStateError = defineError({
  code: "SL-STATEFUL-EMPTIED",
  canHeal: false,
  meaning: {
    en: "A worker restarted, so its state in memory is empty, but the sources did not go back to their start.",
    zh: "worker 重启了，内存中的状态已被清空，但数据源并没有回到起点。",
  },
  hint: {
    en: "To count everything again, submit with --replace --fresh. To survive restarts, keep the state in SQLite or Redis.",
    zh: "如需全部重新统计，请用 --replace --fresh 提交。要让状态在重启后保留，请把它存放在 SQLite 或 Redis 中。",
  },
  describe: (name: string) => ({
    what: {
      en: `state "${name}" was in memory and restarted empty, so it lacks the tuples from before the restart`,
      zh: `状态“${name}”存放在内存中，重启后已被清空，因此缺少重启之前的 tuple`,
    },
    why: { en: "its sources resume where they stopped", zh: "它的数据源会从上次停止的位置继续" },
  }),
});
