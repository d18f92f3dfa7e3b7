/** Diagnoses the cluster once for all viewers. While nobody looks, it sends no request. */
import { type Runtime, withTimeout } from "../../runtime/index.ts";
import type { StormConf } from "../../storm/conf/index.ts";
import {
  awaitStateQuery,
  buildHealthReport,
  collectFacts,
  type HealthReport,
  type HealthSource,
  listConfiguredDaemons,
} from "../../storm/health/index.ts";
import { throttle } from "../../storm/results/index.ts";
import type { TransactionalState } from "../../storm/topology/index.ts";

/** Describes the cluster as it is now. Null means that `up` has not made it, so only storm.yaml names its daemons. */
export type HealthSourceOpener = () => Promise<HealthSource | null>;

/** The daemons are asked during at most this share of the time. Most of that time is spent waiting for a silent one. */
const timeShareMax = 0.8;
const intervalMsMin = 900;
/** Frozen daemons can delay a diagnosis beyond a viewer's own timeout. After this wait, it gets the one before. */
const viewerWaitMs = 5000;
const reportFreshMs = 30_000;
/**
 * Services log each connection, so those that have answered are left alone for this long. A stopped process shows at
 * once.
 */
const servicesFreshMs = 30_000;

/** `state`: the daemon's own session with ZooKeeper. The returned function rejects with the errors of `openSource`. */
export function createHealthReader(
  runtime: Runtime,
  conf: StormConf,
  state: TransactionalState,
  openSource?: HealthSourceOpener,
): () => Promise<HealthReport> {
  const { clock } = runtime;
  let services: ReadonlyMap<string, boolean> = new Map();
  let servicesDueMs = 0;
  const probeServices = async (source: HealthSource | null | undefined) => {
    if (clock.monotonicMs() < servicesDueMs) return services;
    services = (await source?.probeServices?.()) ?? services;
    if (![...services.values()].includes(false)) servicesDueMs = clock.monotonicMs() + servicesFreshMs;
    return services;
  };
  let last: { readonly report: HealthReport; readonly atMs: number } | undefined;
  const diagnose = async () => {
    const managed = await openSource?.();
    const source: HealthSource = {
      ...(managed ?? { daemons: listConfiguredDaemons(conf), clusterOption: "" }),
      isInside: true,
      queryState: (query) => awaitStateQuery(runtime, query(state)),
      probeServices: () => probeServices(managed),
    };
    const report = buildHealthReport(await collectFacts(runtime, source), source.clusterOption);
    last = { report, atMs: clock.monotonicMs() };
    return report;
  };
  const share = throttle(runtime, timeShareMax, diagnose, intervalMsMin);
  return () => {
    const recent = last !== undefined && clock.monotonicMs() - last.atMs < reportFreshMs ? last.report : null;
    return recent === null ? share() : withTimeout(runtime.timers, viewerWaitMs, share(), () => recent);
  };
}
