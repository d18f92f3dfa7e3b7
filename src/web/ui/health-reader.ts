/** Diagnoses the cluster on demand, and shares the result among all clients. */
import { type Runtime, withTimeout } from "../../runtime/index.ts";
import type { StormConf } from "../../storm/conf/index.ts";
import {
  type AgedHealthReport,
  awaitStateQuery,
  buildHealthReport,
  collectFacts,
  createHandBuiltSource,
  type DaemonFacts,
  type HealthReport,
  type HealthSource,
  type Problem,
} from "../../storm/health/index.ts";
import { throttle } from "../../storm/results/index.ts";
import type { TransactionalState } from "../../storm/topology/index.ts";

/**
 * Returns the cluster's current description, or null if `up` did not create the cluster. In that case the daemons are
 * known only from storm.yaml.
 */
export type HealthSourceOpener = () => Promise<HealthSource | null>;

interface Diagnosis {
  readonly report: HealthReport;
  readonly startMs: number;
  readonly endMs: number;
}

/** The maximum fraction of time spent querying the daemons, most of it waiting for unresponsive ones. */
const timeShareMax = 0.8;
const intervalMsMin = 900;
/**
 * How long a client waits for a new diagnosis before it gets the previous one. A paused daemon makes diagnosis slow.
 */
const viewerWaitMs = 5000;
const reportFreshMs = 30_000;
/**
 * How long a successful service probe is cached, because services log each connection. A stopped process is still
 * detected immediately.
 */
const servicesFreshMs = 30_000;
const machinesFreshMs = 10_000;
/** A slower check of the machines continues in the background, and a later diagnosis has its result. */
const machinesWaitMs = 1000;

/**
 * Returns a function that diagnoses the cluster, and rejects with the errors of `openSource`. `state` is the daemon's
 * own ZooKeeper session.
 */
export function createHealthReader(
  runtime: Runtime,
  conf: StormConf,
  state: TransactionalState,
  openSource?: HealthSourceOpener,
): () => Promise<AgedHealthReport> {
  const { clock } = runtime;
  let services: ReadonlyMap<string, boolean> = new Map();
  let servicesDueMs = 0;
  const probeServices = async (source: HealthSource | null | undefined) => {
    if (clock.monotonicMs() < servicesDueMs) return services;
    services = (await source?.probeServices?.()) ?? services;
    if (![...services.values()].includes(false)) servicesDueMs = clock.monotonicMs() + servicesFreshMs;
    return services;
  };
  const checkResources = cacheMachineCheck(runtime);
  const checkNetwork = cacheMachineCheck(runtime);
  let last: Diagnosis | undefined;
  const diagnose = async (): Promise<Diagnosis> => {
    const startMs = clock.monotonicMs();
    const managed = await openSource?.();
    const source: HealthSource = {
      ...(managed ?? createHandBuiltSource(runtime, conf)),
      isInside: true,
      queryState: (query) => awaitStateQuery(runtime, query(state)),
      probeServices: () => probeServices(managed),
      checkResources: (daemons) => checkResources(daemons, managed?.checkResources),
      checkNetwork: (daemons) => checkNetwork(daemons, managed?.checkNetwork),
    };
    const report = buildHealthReport(await collectFacts(runtime, source, "machines"), source.clusterOption);
    last = { report, startMs, endMs: clock.monotonicMs() };
    return last;
  };
  const share = throttle(runtime, timeShareMax, diagnose, intervalMsMin);
  return async () => {
    const recent = last !== undefined && clock.monotonicMs() - last.endMs < reportFreshMs ? last : null;
    const waiting = recent === null ? share() : withTimeout(runtime.timers, viewerWaitMs, share(), () => recent);
    const { report, startMs } = await waiting;
    return { ...report, ageMs: Math.round(clock.monotonicMs() - startMs) };
  };
}

/** Returns a function that repeats a check of the machines only every ten seconds, or when a daemon's state changes. */
function cacheMachineCheck({ clock, timers }: Runtime) {
  let cached = { states: "", dueMs: 0, problems: [] as readonly Problem[] };
  return async (
    daemons: readonly DaemonFacts[],
    check: HealthSource["checkResources"],
  ): Promise<readonly Problem[]> => {
    const states = daemons.map(({ process, responds }) => `${process} ${responds}`).join();
    const isRunning = cached.dueMs === Infinity;
    if (check !== undefined && !isRunning && (states !== cached.states || clock.monotonicMs() >= cached.dueMs)) {
      const own = { states, dueMs: Infinity, problems: states === cached.states ? cached.problems : [] };
      cached = own;
      const run = async () => {
        // Best effort: the daemons' problems matter more than a check of the machines that has failed.
        own.problems = await check(daemons).catch(() => []);
        own.dueMs = clock.monotonicMs() + machinesFreshMs;
      };
      await withTimeout(timers, machinesWaitMs, run(), () => {});
    }
    return states === cached.states ? cached.problems : [];
  };
}
