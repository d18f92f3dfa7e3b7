/** Changes a cluster's services for a topology once it has passed every check, so that a rejection changes nothing. */
import { waitFor } from "../../runtime/index.ts";
import type { NimbusCalls } from "../client/index.ts";
import type { SavepointContext } from "../drain/index.ts";
import type { NameEvent, SubmitContext } from "./context.ts";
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

/** How a topology takes over from the one of the same name. */
export interface Handover {
  /** True if the old topology is drained already, or its pending tuples don't matter. */
  readonly skipsDrain: boolean;
  /** True if the new topology continues from positions that the old workers may still write. */
  readonly waitsForExit: boolean;
}

/** Kills the topology if `replaces` is true, and commits the provision. Call it right before the submit. */
export async function prepareCluster(
  context: SubmitContext<NameEvent>,
  { name, replaces, skipsDrain, waitsForExit }: Handover & { readonly name: string; readonly replaces: boolean },
  provision: Provision | null,
): Promise<void> {
  const { runtime, client } = context;
  const stopOld = async () => {
    if (replaces) await killForReplacement(context, name, skipsDrain);
    if (!waitsForExit && provision?.changesTables !== true) return;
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

/**
 * Throws if the command has been interrupted, and otherwise returns a context that ignores later interruptions, so that
 * a killed topology always gets its successor. `savepoints` has a client that outlives them.
 */
export function shieldFromInterruption<Event>(
  context: SubmitContext<Event>,
  savepoints: SavepointContext | undefined,
): SubmitContext<Event> {
  context.signal.throwIfAborted();
  return savepoints === undefined
    ? context
    : { ...context, client: savepoints.client, signal: new AbortController().signal };
}
