/** Changes a cluster's services for a topology once it has passed every check, so that a rejection changes nothing. */
import { waitFor } from "../../runtime/index.ts";
import type { NimbusCalls } from "../client/index.ts";
import { type DrainContext, drainTopology } from "./drain.ts";
import type { OverwrittenRows } from "./overwritten-rows.ts";
import { killForReplacement } from "./replace.ts";

/** The pending changes for a topology. Disposing of it before `commit` leaves the services as they were. */
export interface Provision extends AsyncDisposable {
  /** True if `commit` changes tables that exist. */
  readonly changesTables: boolean;
  /** Null if `commit` keeps all existing rows. */
  readonly overwritten: OverwrittenRows | null;
  /** Makes the changes. It calls `stopOld` after the steps that may fail, and before it changes existing tables. */
  commit(stopOld: () => Promise<void>): Promise<void>;
}

const pollIntervalMs = 250;
/** A supervisor kills a worker that does not exit, and reports it within seconds. */
const exitTimeoutMs = 60_000;

interface Succession {
  readonly name: string;
  /** True if a running topology of this name is to be killed. */
  readonly replaces: boolean;
  /** True if the new topology's positions are written where the old one keeps its own. Default: false. */
  readonly sharesPositions?: boolean;
  /** True if the new topology starts over or from a savepoint, so the old one need not be drained. Default: false. */
  readonly discardsPending?: boolean;
  /** Checks what draining has stored. If it rejects, the old topology resumes. */
  readonly checkDrained?: (() => Promise<void>) | undefined;
}

/** Kills the topology that is replaced, and commits the provision. Call it right before the submit. */
export async function prepareCluster(
  context: DrainContext,
  { name, replaces, sharesPositions = false, discardsPending = false, checkDrained }: Succession,
  provision: Provision | null,
): Promise<void> {
  const { runtime, client } = context;
  const stopOld = async () => {
    using lease = replaces && !discardsPending ? await drainTopology(context, name) : null;
    if (lease !== null)
      await checkDrained?.().catch(async (error: unknown) => {
        await lease.release();
        throw error;
      });
    if (replaces) await killForReplacement(context, name);
    if (lease === null && !sharesPositions && provision?.changesTables !== true) return;
    // The last writes of a killed topology would otherwise reach the new tables, or come too late for its successor.
    const wait = { what: "the old workers' exit", intervalMs: pollIntervalMs, timeoutMs: exitTimeoutMs };
    await waitFor(runtime, wait, async () => !(await hasUnassignedWorkers(client.calls)));
  };
  await (provision === null ? stopOld() : provision.commit(stopOld));
}

async function hasUnassignedWorkers(calls: NimbusCalls): Promise<boolean> {
  for (const { supervisor_id: id, num_used_workers: running } of (await calls.getClusterInfo()).supervisors) {
    const { worker_summaries: assigned = [] } = await calls.getSupervisorPageInfo({ id, is_include_sys: true });
    if (running > assigned.length) return true;
  }
  return false;
}
