/**
 * Opens the database of a state. The host of each SQLite file is recorded in ZooKeeper, so that no task silently
 * continues with an empty or stale file.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { type Database, parseDatabaseAddress } from "../../runtime/index.ts";
import {
  getSqliteFilePath,
  isSameMachine,
  replacesState,
  requireStateHost,
  type SystemContext,
} from "../topology/index.ts";
import { replaceSqliteAddress, resolveHome, toSqliteFileKey } from "./identity/state-address.ts";

/**
 * Opens `sqlite:/folder/file.db` or `redis://host:port/0` for a task. If the conf has `storm-lab.state.database`, that
 * database takes the place of each SQLite file.
 *
 * Throws the errors of `Databases.open`. On a cluster it throws SL-DATA-ELSEWHERE if the file is on another host, and
 * SL-STATEFUL-FILE-GONE if the file has vanished under a running topology. After a new submit that continues the state,
 * a missing file is reported instead of thrown.
 */
export async function openStateDatabase(context: SystemContext, given: string): Promise<Database> {
  const { runtime, host, topologyId } = context;
  const chosen = replaceSqliteAddress(given, context.conf);
  const address = resolveHome(runtime, chosen);
  const parsed = parseDatabaseAddress(address);
  if (parsed.kind !== "sqlite" || host === null) return runtime.databases.open(address);
  const { transactional } = context;
  const node = getSqliteFilePath(toSqliteFileKey(chosen, context.topologyName) ?? parsed.path);
  await transactional.replace(`${node}/host`, null, host);
  const dataHost = (await transactional.get(`${node}/host`)) ?? host;
  const lastTopologyId = await transactional.get(`${node}/topology`);
  const isLost = lastTopologyId !== null && (await transactional.get(`${node}/lost`)) === lastTopologyId;
  if (!isSameMachine(dataHost, host)) {
    // A topology that starts over need not wait for a host that was removed together with its file.
    if (!isLost || !replacesState(context.conf)) requireStateHost(context, parsed.path, dataHost);
  } else if (lastTopologyId !== null && (await runtime.fs.stat(parsed.path)) === null) {
    if (lastTopologyId === topologyId) throw fileGoneError(parsed.path, host);
    if (!replacesState(context.conf)) context.reportError(fileGoneError(parsed.path, host));
  }
  const database = await runtime.databases.open(address);
  try {
    // Record the file only now that it exists, because other tasks will expect to find it.
    if (!isSameMachine(dataHost, host)) await transactional.set(`${node}/host`, host);
    if (lastTopologyId !== topologyId) await transactional.set(`${node}/topology`, topologyId);
  } catch (error) {
    await database.close();
    throw error;
  }
  return database;
}

const fileGoneError = defineError({
  code: "SL-STATEFUL-FILE-GONE",
  canHeal: false,
  meaning: {
    en:
      "A SQLite state file was deleted. A topology that was using the file cannot continue, and a topology submitted " +
      "later starts with an empty state.",
    zh: "保存状态的 SQLite 文件被删除了。用过这个文件的 topology 不会继续运行；之后提交的 topology 从空状态开始。",
  },
  hint: {
    en: "restore the file, or submit the topology with --replace --from FILE or --replace --fresh",
    zh: "请恢复该文件，或使用 --replace --from FILE 或 --replace --fresh 重新提交 topology",
  },
  exitCode: exitCodes.refused,
  describe: (path: string, host: string) => ({
    what: { en: `state file ${path} no longer exists on ${host}`, zh: `${host} 上的状态文件 ${path} 已不存在` },
    why: {
      en: "a topology used this file before; without it, the state starts empty",
      zh: "该文件曾被 topology 使用；缺少该文件时，状态将从空开始",
    },
  }),
});
