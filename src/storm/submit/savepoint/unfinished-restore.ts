/**
 * A restore that has failed may have written the sources' positions, but not the states. A later submit would go on from there with wrong
 * totals. So a node marks the topology's name from before the submit until all is loaded.
 */
import { exitCodes, StormLabError } from "../../../platform/base/index.ts";
import { withTimeout } from "../../../runtime/index.ts";
import { getRestorePath, getUnfinishedPath, toBlobPrefix } from "../../savepoint/index.ts";
import { stateKeys, type TopologyDescription } from "../../topology/index.ts";
import type { SubmitContext } from "../context.ts";
import { zooKeeperTimeoutMs } from "../missing-state.ts";
import { discardLeftoverBlobs } from "./leftover-blobs.ts";

type Context = Pick<SubmitContext, "runtime" | "client" | "transactional">;

/** False also if ZooKeeper does not answer. */
export async function hasUnfinishedRestore(
  { runtime, transactional }: Context,
  name: string,
  { components }: TopologyDescription,
): Promise<boolean> {
  if (transactional === undefined || !components.some(({ conf }) => stateKeys.kind in conf)) return false;
  const text = transactional.get(getUnfinishedPath(name)).catch(() => null);
  return (await withTimeout(runtime.timers, zooKeeperTimeoutMs, text, () => null)) !== null;
}

/** Call it after a fresh submit. It removes what the restore has left. */
export async function forgetUnfinishedRestore({ client, transactional }: Context, name: string): Promise<void> {
  const id = await transactional?.get(getUnfinishedPath(name));
  if (id) await transactional?.remove(getRestorePath(id));
  await transactional?.remove(getUnfinishedPath(name));
  await discardLeftoverBlobs(client, toBlobPrefix(name, "restore"));
}

export function unfinishedRestoreError(name: string): StormLabError {
  return new StormLabError({
    code: "SL-SAVEPOINT-RESTORE",
    what: {
      en: `${name} cannot go on where it stopped, so nothing was submitted`,
      zh: `${name} 无法从停下的地方继续，所以没有提交`,
    },
    why: {
      en: "its last submit with --from has not loaded the whole savepoint, so its states and positions may not fit each other",
      zh: "上一次带 --from 的提交没有加载完 savepoint，所以它的状态和位置可能不一致",
    },
    hint: {
      en: "submit it with --replace --from FILE again, or with --replace --fresh to start anew",
      zh: "请再用 --replace --from FILE 提交一次，或者用 --replace --fresh 从头开始",
    },
    exitCode: exitCodes.refused,
  });
}
