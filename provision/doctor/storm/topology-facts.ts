/** Asks nimbus about a topology: its workers, its errors, its failed tuples, and how long its tuples take. */

import type { Calls } from "../../../src/network/rpc/index.ts";
import type { Nimbus, TopologyInfo, TopologySummary } from "../../../src/platform/wire/thrift/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { listMappedBlobs } from "../../../src/storm/conf/index.ts";
import { type Loss, topologyHostKey } from "../../../src/storm/topology/index.ts";
import { type ComponentError, listRecentErrors } from "../../index.ts";

export interface TopologyFacts {
  readonly id: string;
  readonly name: string;
  readonly status: string;
  readonly wantedWorkers: number;
  readonly workers: number;
  readonly messageSecs: number;
  /** The only host that may run its workers. */
  readonly host?: string;
  /** True means that at least one executor has reported its numbers. */
  readonly hasStarted: boolean;
  readonly errors: readonly ComponentError[];
  /** Default: none. */
  readonly losses?: readonly Loss[];
  /** The keys of `topology.blobstore.map` that nimbus does not have. Default: none. */
  readonly missingBlobs?: readonly string[];
  /** The numbers of the last ten minutes. */
  readonly spouts: readonly { readonly id: string; readonly failed: number; readonly completeMs: number }[];
}

/** The name of the ten-minute window in Storm's UI. */
const window = "600";

export async function gatherTopologyFacts(
  { clock }: Runtime,
  calls: Calls<typeof Nimbus.methods>,
  { id, name, status, num_workers: workers }: TopologySummary,
): Promise<TopologyFacts> {
  const [confText, info] = await Promise.all([
    calls.getTopologyConf({ id }),
    calls.getTopologyInfoWithOpts({ id, options: { num_err_choice: "ONE" } }),
  ]);
  const conf = JSON.parse(confText) as Readonly<Record<string, unknown>>;
  const wantedWorkers = Number(conf["topology.workers"] ?? 1);
  const messageSecs = Number(conf["topology.message.timeout.secs"] ?? 30);
  const errors = listRecentErrors(info, clock.nowMs() / 1000);
  const hasStarted = info.executors.some(({ stats }) => stats !== undefined);
  const host = conf[topologyHostKey];
  const missingBlobs: string[] = [];
  for (const { key } of listMappedBlobs(conf))
    if (!(await calls.isRemoteBlobExists({ blobKey: key }))) missingBlobs.push(key);
  const facts = {
    id,
    name,
    status,
    wantedWorkers,
    workers,
    messageSecs,
    hasStarted,
    errors,
    losses: info.losses ?? [],
    missingBlobs,
    spouts: summarizeSpouts(info),
  };
  return typeof host === "string" ? { ...facts, host } : facts;
}

function summarizeSpouts({ executors }: TopologyInfo): TopologyFacts["spouts"] {
  const spouts = new Map<string, TopologyFacts["spouts"][number]>();
  for (const { component_id: id, stats } of executors) {
    const spout = stats?.specific.spout;
    if (spout === undefined) continue;
    const before = spouts.get(id) ?? { id, failed: 0, completeMs: 0 };
    const failed = [...(spout.failed.get(window)?.values() ?? [])].reduce((sum, more) => sum + more, before.failed);
    const slowest = Math.max(before.completeMs, ...(spout.complete_ms_avg.get(window)?.values() ?? []));
    spouts.set(id, { id, failed, completeMs: Math.round(slowest) });
  }
  return [...spouts.values()];
}
