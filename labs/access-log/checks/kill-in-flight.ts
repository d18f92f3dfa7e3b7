/**
 * Kills the workers at the worst moment. A lock on the table stops them in the middle of a write, and they stay there
 * until the spout has committed all that is acked. So the outcome depends on the design, and not on timing.
 */
import {
  type CheckContext,
  type LabCluster,
  labUnfinishedError,
  type Text,
  type UiTopology,
  waitFor,
} from "storm-lab/lab";
import { database, query, sendLog, table, topology } from "./services.ts";
import { waitForCommit } from "./spout-commit.ts";
import type { CrashTestLog } from "./trial-log.ts";

const waitMs = 60_000;
/** MySQL itself ends the lock after this time. */
export const lockMs = 240_000;
const intervalMs = 1000;

const blockedWrite = `state LIKE 'Waiting for table%lock' AND (db = '${database}' OR info LIKE '%${database}.%')`;

/** Returns false if the topology was replaced, or had no worker. Throws SL-LAB-UNFINISHED and the services' errors. */
export async function killInFlight(
  context: CheckContext,
  running: UiTopology,
  { tag, during }: CrashTestLog,
): Promise<boolean> {
  const { cluster } = context;
  const isGone = async () => (await cluster.findTopology(topology))?.id !== running.id;
  // A spout that has reached this limit commits nothing, so it must commit the earlier lines first.
  const pendingMax = Number(running.configuration["topology.max.spout.pending"] ?? Infinity);
  if (pendingMax <= during.length && (await waitForCommit(context, isGone))) return false;
  const holder = `id = IS_USED_LOCK('${tag}')`;
  const isLocked = `${holder} AND state = 'User sleep'`;
  // The named lock only identifies this connection.
  const sql = `DO GET_LOCK('${tag}', 0); LOCK TABLES ${database}.${table} READ; DO SLEEP(${lockMs / 1000})`;
  const lock = query(cluster, sql, lockMs);
  // The lock's query fails when its connection is ended below.
  const released = Promise.allSettled([lock]);
  try {
    await Promise.race([
      lock,
      waitForConnection(context, isLocked, { en: `locking table ${table}`, zh: `锁住表 ${table} ` }),
    ]);
    await sendLog(cluster, during);
    await waitForConnection(context, blockedWrite, {
      en: `waiting for a write to table ${table}`,
      zh: `等待程序写表 ${table} `,
    });
    if (await waitForCommit(context, isGone)) return false;
    const writers = await listConnections(cluster, blockedWrite);
    if ((await cluster.killWorkers(topology)) === 0) return false;
    // MySQL would otherwise still run the statements of the dead workers.
    await endConnections(cluster, writers);
    return (await listConnections(cluster, isLocked)).length > 0;
  } finally {
    await endConnections(cluster, await listConnections(cluster, holder));
    await released;
  }
}

async function waitForConnection(
  { runtime, cluster, onPhase }: CheckContext,
  condition: string,
  what: Text,
): Promise<void> {
  onPhase?.(what);
  const wait = { what: what.en, intervalMs, timeoutMs: waitMs };
  if (!(await waitFor(runtime, wait, async () => (await listConnections(cluster, condition)).length > 0)))
    throw labUnfinishedError(what);
}

async function listConnections(cluster: LabCluster, condition: string): Promise<number[]> {
  return (await query(cluster, `SELECT id FROM information_schema.processlist WHERE ${condition}`)).flat().map(Number);
}

async function endConnections(cluster: LabCluster, ids: readonly number[]): Promise<void> {
  for (const id of ids)
    await query(cluster, `KILL ${id}`).catch(async (error: unknown) => {
      // The connection may have ended by itself.
      if ((await listConnections(cluster, `id = ${id}`)).length > 0) throw error;
    });
}
