/** Compares the write counter of a server that the user runs with the one in ZooKeeper. */
import type { Endpoint, Runtime } from "../../src/runtime/index.ts";
import type { Service, WriteCounter } from "../../src/services/index.ts";
import type { TransactionalState } from "../../src/storm/topology/states.ts";
import { readRecord, reportLoss } from "./check-service.ts";
import { findDataLoss, hasRisen, recordObservation } from "./service-record.ts";

export interface ExternalService {
  readonly service: Service;
  readonly endpoint: Endpoint;
  readonly writes: WriteCounter;
  /** The running topologies that use the server. */
  readonly topologyIds: readonly string[];
}

/** Like `checkService`, and also rejects with the server's errors. A server that no topology has used is left alone. */
export async function checkExternalService(
  runtime: Runtime,
  state: TransactionalState,
  { service, endpoint, writes, topologyIds }: ExternalService,
): Promise<void> {
  const path = `__services/${service}-${encodeURIComponent(endpoint.host)}-${endpoint.port}`;
  const { stored, record } = await readRecord(state, path);
  if (record.users.length === 0 && topologyIds.length === 0) return;
  const seen = { ...(await writes.read(runtime, endpoint)), topologyIds };
  // A flush also removes the counter, but has rules of its own.
  const isFlushed = hasRisen("flushes", record, seen);
  await reportLoss(
    runtime,
    state,
    service,
    findDataLoss(record, isFlushed ? { ...seen, counter: record.counter } : seen),
  );
  // Raise the counter only after other writes, so that it is never the only write that a server loses.
  const { activity } = seen;
  const isWritten = activity !== null && activity.changes > 0 && activity.changes !== record.activity?.changes;
  const raised = isWritten && topologyIds.length > 0 ? await writes.raise?.(runtime, endpoint) : undefined;
  const next = recordObservation(record, seen, raised ?? seen.counter);
  // Leave our own write out of the next comparison.
  const counted = raised !== undefined && activity !== null ? { ...activity, changes: activity.changes + 1 } : activity;
  const text = JSON.stringify({ ...next, activity: counted });
  if (text !== stored) await state.replace(path, stored, text);
}
