/**
 * Tracks unfinished restores with a marker znode per topology name. A failed restore may have written the source
 * positions but not the states, so a later submission would continue with wrong totals.
 */
import type { StormLabError } from "../../../platform/base/index.ts";
import { getRestorePath, getUnfinishedPath, savepointRestoreError, toBlobPrefix } from "../../savepoint/index.ts";
import type { SavepointContext } from "./context.ts";
import { discardLeftoverBlobs } from "./leftover-blobs.ts";

/** Removes the remains of an unfinished restore. Call it after a fresh submit. */
export async function forgetUnfinishedRestore(
  { client, transactional }: SavepointContext,
  name: string,
): Promise<void> {
  const id = await transactional.get(getUnfinishedPath(name));
  if (id) await transactional.remove(getRestorePath(id));
  await transactional.remove(getUnfinishedPath(name));
  await discardLeftoverBlobs(client, toBlobPrefix(name, "restore"));
}

/** `carriedPath` is a savepoint that an earlier `submit --replace` has left, or null. */
export function unfinishedRestoreError(name: string, carriedPath: string | null): StormLabError {
  const left =
    carriedPath === null
      ? { en: "", zh: "" }
      : {
          en: `; an earlier --replace left a savepoint at ${carriedPath}`,
          zh: `；以前的一次 --replace 留下了 savepoint ${carriedPath}`,
        };
  return savepointRestoreError({
    what: {
      en: `topology "${name}" cannot resume where it stopped, so nothing was submitted`,
      zh: `topology“${name}”无法从上次停止的位置继续，因此未提交`,
    },
    why: {
      en: "the last submit did not finish loading its savepoint, so the state and source positions may be inconsistent",
      zh: "上一次提交未能完整加载 savepoint，状态与读取位置可能不一致",
    },
    hint: {
      en: `submit it with --replace --from FILE again, or with --replace --fresh to start from scratch${left.en}`,
      zh: `请再用 --replace --from FILE 提交一次，或者用 --replace --fresh 从头开始${left.zh}`,
    },
  });
}
