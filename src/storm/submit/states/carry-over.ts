/**
 * Carries the states of a running topology into the one that replaces it, through a savepoint. The file is kept if any
 * step fails.
 */
import {
  getErrorMessage,
  isStormLabError,
  quoteTypedArg,
  type StormLabError,
  verbatim,
} from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { listFolderIfExists } from "../../../runtime/index.ts";
import { openSavepointFile, type SavepointFile, savepointRestoreError } from "../../savepoint/index.ts";
import type { StateAccess, SubmitContext } from "../context.ts";
import type { Restore } from "../savepoint/restore.ts";
import { takeSavepoint } from "../savepoint/take-savepoint.ts";
import { listTaskErrors } from "../task-errors.ts";

export interface Replacement {
  readonly name: string;
  /** Called while the old topology is at rest. If it rejects, that topology resumes. */
  prepare(file: SavepointFile): Promise<Restore>;
  send(restore: Restore): Promise<void>;
}

/** The timeout is shorter after a recent error, because a failing topology may never come to rest. */
const recentErrorSecs = 60;
const failingTimeoutSecs = 15;

/** Returns the finished restore, or the reason why the old topology was left running. Throws SL-SAVEPOINT-RESTORE. */
export async function carryOver(
  { runtime: { fs, clock }, client, signal, onEvent }: SubmitContext,
  { savepoints, savepointFolder }: StateAccess,
  { name, prepare, send }: Replacement,
): Promise<Restore | Text> {
  const path = `${savepointFolder}/${name}-${Math.floor(clock.nowMs())}.savepoint`;
  await fs.makeDirectory(savepointFolder);
  onEvent({ type: "carryingOver", name, path });
  const errors = listTaskErrors(await client.calls.getTopologyInfoByName({ name }));
  const isFailing = errors.some(({ atSecs }) => atSecs > clock.nowMs() / 1000 - recentErrorSecs);
  const timeoutSecs = isFailing ? failingTimeoutSecs : undefined;
  const prepared = Promise.withResolvers<Restore>();
  try {
    await using opened = new AsyncDisposableStack();
    const beforeKill = async () => prepared.resolve(await prepare(opened.use(await openSavepointFile(fs, path))));
    await takeSavepoint(savepoints, { name, path, kill: true, timeoutSecs, beforeKill });
    const restore = await prepared.promise;
    await restore.run(() => send(restore));
  } catch (error) {
    // If the file exists, the old topology may already have been killed.
    if ((await fs.stat(path)) !== null) throw notCarriedError(name, path, error);
    if (signal.aborted || !isStormLabError(error) || !error.code.startsWith("SL-SAVEPOINT-")) throw error;
    const { en, zh } = error.messages.why;
    return { en: `it cannot be carried over with a savepoint: ${en}`, zh: `无法通过 savepoint 保留该状态：${zh}` };
  }
  await fs.remove(path);
  return prepared.promise;
}

/** Returns the path of the newest savepoint that an unfinished `carryOver` of this topology has left, or null. */
export async function findCarryOverFile(
  { savepoints, savepointFolder }: StateAccess,
  name: string,
): Promise<string | null> {
  const files = await listFolderIfExists(savepoints.runtime.fs, savepointFolder);
  const newest = files
    .filter((file) => file.replace(/-\d+\.savepoint$/, "") === name)
    .sort()
    .at(-1);
  return newest === undefined ? null : `${savepointFolder}/${newest}`;
}

function notCarriedError(name: string, path: string, cause: unknown): StormLabError {
  const options = `--replace --from ${quoteTypedArg(path)}`;
  return savepointRestoreError({
    what: {
      en: `the new topology "${name}" did not start; the old topology's state is safe in a savepoint`,
      zh: `新的 topology“${name}”未能启动；原有的状态已保存在 savepoint 中`,
    },
    why: isStormLabError(cause, "SL-SAVEPOINT-RESTORE") ? cause.messages.why : verbatim(getErrorMessage(cause)),
    hint: { en: `fix the cause and submit with ${options}`, zh: `请解决问题后加上 ${options} 重新提交` },
  });
}
