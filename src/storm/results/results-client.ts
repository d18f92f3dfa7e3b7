/**
 * Fetches the results of a running topology from storm-lab's nimbus, which collects them from the supervisors. Apache
 * Storm's nimbus cannot do that, so its workers' files are read instead, if they are on this machine.
 */

import { defineError, exitCodes } from "../../platform/base/index.ts";
import { isApplicationError, NotAliveException, type TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";
import { ComponentNameCache, detectEngine, type Engine, type NimbusCalls } from "../client/index.ts";
import type { ComponentNames } from "../client/ui-snapshot.ts";
import { completeValues } from "./fetch-listings.ts";
import { type ClusterServices, deferStoredReader } from "./open-stored.ts";
import { joinOutputs } from "./printed-lines.ts";
import { mergeProgress, type TopologyProgress } from "./progress.ts";
import type { NodeResults, ResultsRequest, StoredResult, TaskOutput, TopologyResults, WorkerResults } from "./types.ts";
import { countOmittedEntries, mergeByName, mergeOmissions } from "./values.ts";
import { WorkerResultsReader } from "./worker-reader.ts";

export interface ResultsClientOptions {
  readonly runtime: Runtime;
  readonly calls: NimbusCalls;
  /**
   * Returns a host's `storm.log.dir`, or null (the default) if it is not on this machine. Used only for Apache Storm.
   */
  readonly findLogDir?: (host: string) => Promise<string | null>;
  /** The services that are reachable from this machine. Used only for Apache Storm. Default: none. */
  readonly services?: ClusterServices | undefined;
  /**
   * How many entries of a large value to fetch from each task, up to 10,000. `all` fetches every entry, and rejects
   * with SL-RESULTS-TOO-LARGE if there are more than 5 million. Default: 100.
   */
  readonly entriesMax?: number | "all";
}

type Executors = TopologyInfo["executors"];

/** How many entries of a large value each task returns by default. That is enough to fill a screen. */
const defaultEntriesMax = 100;
/**
 * The maximum number of entries in a complete fetch. V8 becomes very slow with an object of more than about 8 million
 * keys, and each worker must hold a copy of its entries.
 */
const listedEntriesMax = 5_000_000;
/** The poll interval of `watch`. */
const pollMs = 100;
/** `watch` polls faster during its first second, when `dev` is waiting for the first result. */
const firstPolls = { pollMs: 25, forMs: 1000 } as const;
/** The timeout of a call to nimbus: more than twice as long as nimbus waits for its supervisors. */
const timeoutMs = 20_000;

export class ResultsClient {
  readonly #options: ResultsClientOptions;
  readonly #openStored: ReturnType<typeof deferStoredReader>;
  readonly #names: ComponentNameCache;
  readonly #reader: WorkerResultsReader;
  /** Set once nimbus has turned out not to support collecting results. */
  #engineWithoutResults: Engine | null = null;

  constructor(options: ResultsClientOptions) {
    this.#options = options;
    const { runtime, calls, services } = options;
    const loadTopology = async (id: string) => ({
      topology: await calls.getUserTopology({ id }),
      conf: JSON.parse(await calls.getTopologyConf({ id })) as Record<string, unknown>,
    });
    this.#openStored = deferStoredReader({ runtime, services, loadTopology });
    this.#names = new ComponentNameCache(calls);
    this.#reader = new WorkerResultsReader(runtime, this.#openStored);
  }

  /** Rejects with NotAliveException if no topology has this name, and with the errors of `NimbusClient`. */
  async fetch(name: string): Promise<TopologyResults> {
    const request = { name, options: { num_err_choice: "ONE" } } as const;
    return this.#collect(await this.#options.calls.getTopologyInfoByNameWithOpts(request, { timeoutMs }));
  }

  /** Like `fetch`, for a topology's id. */
  async fetchById(id: string): Promise<TopologyResults> {
    const request = { id, options: { num_err_choice: "ONE" } } as const;
    return this.#collect(await this.#options.calls.getTopologyInfoWithOpts(request, { timeoutMs }));
  }

  /** Takes the watermarks and record counts from the workers' results, and reads no database. Rejects like `fetch`. */
  async fetchProgress(info: TopologyInfo): Promise<TopologyProgress> {
    return this.#assemble(info, await this.#askWorkers(info, { entriesMax: defaultEntriesMax }));
  }

  /**
   * Yields the results immediately and on every change, until `signal` is aborted. Yields null while no topology has
   * this name, and continues if one is submitted. Rejects with the errors of `NimbusClient`.
   */
  async *watch(name: string, signal: AbortSignal): AsyncGenerator<TopologyResults | null> {
    const { clock, timers } = this.#options.runtime;
    const quickUntilMs = clock.monotonicMs() + firstPolls.forMs;
    let previous = "";
    while (!signal.aborted) {
      const results = await this.fetch(name).catch((error: unknown) => {
        if (signal.aborted || NotAliveException.is(error)) return null;
        throw error;
      });
      const json = JSON.stringify(results && { ...results, records: undefined });
      if (json !== previous && !signal.aborted) yield results;
      previous = json;
      await pause(timers, clock.monotonicMs() < quickUntilMs ? firstPolls.pollMs : pollMs, signal);
    }
  }

  async #collect(info: TopologyInfo): Promise<TopologyResults> {
    const { runtime, entriesMax: wanted = defaultEntriesMax } = this.#options;
    const ask = (request: ResultsRequest) => this.#askWorkers(info, request);
    const entriesMax = wanted === "all" ? defaultEntriesMax : wanted;
    const storedRowsMax = wanted === "all" ? listedEntriesMax : wanted;
    let [responses, ofServices] = await Promise.all([
      ask({ entriesMax, states: { firstTasks: listFirstTasks(info.executors), rowsMax: storedRowsMax } }),
      this.#readServices(info.id, storedRowsMax),
    ]);
    const ofStates = responses.flatMap(({ workers }) => workers.flatMap((worker) => worker.stored ?? []));
    const stored = [...ofStates, ...ofServices];
    if (wanted === "all") {
      requireListable(info.name, responses);
      responses = await completeValues(runtime, responses, (listing) => ask({ entriesMax, listing }));
    }
    const results = applyNames(this.#assemble(info, responses), await this.#names.fetch(info.id));
    return stored.length === 0 ? results : { ...results, stored };
  }

  #assemble(info: TopologyInfo, responses: readonly NodeResults[]): TopologyResults {
    const nowMs = this.#options.runtime.clock.nowMs();
    return assembleResults(info, responses, this.#engineWithoutResults ?? "storm-lab", nowMs);
  }

  async #askWorkers(info: TopologyInfo, request: ResultsRequest): Promise<NodeResults[]> {
    return (await this.#askNimbus(info.id, request)) ?? (await this.#readFiles(info, request));
  }

  async #readServices(id: string, rowsMax: number): Promise<StoredResult[]> {
    try {
      if (this.#engineWithoutResults !== "apache-storm") {
        const request = { id, rows_max: Math.min(rowsMax, listedEntriesMax) };
        return JSON.parse(await this.#options.calls.getServiceResults(request, { timeoutMs })) as StoredResult[];
      }
    } catch (error) {
      if (!isApplicationError(error, "UNKNOWN_METHOD")) throw error;
    }
    return (await this.#openStored()).readServices(id, rowsMax);
  }

  /** Returns null if this nimbus does not implement the method. */
  async #askNimbus(id: string, request: ResultsRequest): Promise<NodeResults[] | null> {
    const { calls } = this.#options;
    if (this.#engineWithoutResults === "apache-storm") return null;
    try {
      const nodes = await calls.getWorkerResults({ id, request: JSON.stringify(request) }, { timeoutMs });
      return nodes.map(({ host, json }) => ({ host, workers: JSON.parse(json) as WorkerResults[] }));
    } catch (error) {
      if (!isApplicationError(error, "UNKNOWN_METHOD")) throw error;
      this.#engineWithoutResults ??= await detectEngine(calls);
      return null;
    }
  }

  async #readFiles(info: TopologyInfo, request: ResultsRequest): Promise<NodeResults[]> {
    const responses: NodeResults[] = [];
    for (const slot of groupBySlot(info)) {
      const { host = "", port = 0 } = slot[0] ?? {};
      const logDir = (await this.#options.findLogDir?.(host)) ?? null;
      const executors = slot.map(({ executor_info }) => executor_info);
      if (logDir === null) continue;
      const worker = await this.#reader.read({ logDir, topologyId: info.id, port, executors }, request);
      responses.push({ host, workers: [worker] });
    }
    return responses;
  }
}

/** Replaces generated component ids with readable names. */
function applyNames(results: TopologyResults, names: ComponentNames): TopologyResults {
  const rename = <T extends { readonly component: string | null }>(item: T): T => ({
    ...item,
    component: item.component && names.getName(item.component),
  });
  const { printed, errors, watermarks } = results;
  return {
    ...results,
    printed: printed.map(rename),
    errors: errors.map(rename),
    ...(watermarks && { watermarks: watermarks.map(rename) }),
  };
}

function groupBySlot({ executors }: TopologyInfo): Executors[] {
  return [...Map.groupBy(executors, ({ host, port }) => `${host}:${port}`).values()];
}

function listFirstTasks(executors: Executors): [componentId: string, task: number][] {
  return [...Map.groupBy(executors, ({ component_id: id }) => id)].map(([id, own]) => [
    id,
    own.reduce((first, { executor_info }) => Math.min(first, executor_info.task_start), Number.POSITIVE_INFINITY),
  ]);
}

function requireListable(name: string, nodes: readonly NodeResults[]): void {
  const entries = countOmittedEntries(mergeOmissions(nodes.flatMap(({ workers }) => workers)));
  if (entries <= listedEntriesMax) return;
  const limit = listedEntriesMax.toLocaleString("en-US");
  throw resultsTooLargeError(name, limit);
}

function assembleResults(
  info: TopologyInfo,
  nodes: readonly NodeResults[],
  engine: Engine,
  nowMs: number,
): TopologyResults {
  const reached = new Set(nodes.map(({ host }) => host));
  const workers = groupBySlot(info).map((executors) => {
    const { host = "", port = 0 } = executors[0] ?? {};
    const own = nodes.flatMap((node) => (node.host === host ? node.workers : []));
    return { host, port, executors, response: own.find((worker) => worker.port === port) };
  });
  const found = workers.flatMap(({ response }) => response ?? []);
  const isComplete = workers.every(({ response }) => response?.state === "running");
  const values = found.map((one) => Object.fromEntries(Object.entries(one.values).map(([name, own]) => [name, [own]])));
  const printed = workers.flatMap(({ response, executors }) =>
    (response?.printed ?? []).flatMap((output) => nameOutput(output, executors)),
  );
  return {
    id: info.id,
    name: info.name,
    status: info.status,
    scheduling: info.sched_status ?? "",
    schedulingDetail: info.sched_detail,
    engine,
    isJava: engine === "apache-storm" || found.some(({ isJava }) => isJava),
    values: mergeByName(values),
    omitted: mergeOmissions(found),
    printed: joinOutputs(printed),
    ...mergeProgress(found, isComplete, info.losses),
    workers: workers.map(({ host, port, response }) => {
      // If the supervisor's response omits this worker, the supervisor has not read its assignment yet.
      return { host, port, state: response?.state ?? (reached.has(host) ? "starting" : "unreachable") };
    }),
    errors: [...info.errors].flatMap(([component, [newest]]) => {
      if (newest === undefined) return [];
      // Round to minutes, so that `watch` does not see a change every second.
      const secondsAgo = Math.max(0, Math.floor((nowMs / 1000 - newest.error_time_secs) / 60) * 60);
      const { error, headline_zh } = newest;
      return [{ component, error, secondsAgo, ...(headline_zh !== undefined && { headline_zh }) }];
    }),
  };
}

/** Omits Storm's own tasks, and those that have moved to another worker. */
function nameOutput(output: TaskOutput, executors: Executors): TaskOutput[] {
  if (output.tasks === null) return [output];
  const [first, last] = output.tasks;
  const owner = executors.find(({ executor_info: own }) => own.task_start === first && own.task_end === last);
  return owner === undefined || owner.component_id.startsWith("__")
    ? []
    : [{ ...output, component: owner.component_id }];
}

const resultsTooLargeError = defineError({
  code: "SL-RESULTS-TOO-LARGE",
  meaning: {
    en: "`storm-lab results --all` lists at most 5 million entries, because each worker must copy its entries to list them.",
    zh: "storm-lab results --all 最多列出 500 万项，因为每个 worker 都要为此复制自己的条目。",
  },
  hint: {
    en: "omit --all to see the largest entries; state of this size should be kept in a database and queried there",
    zh: "去掉 --all 可查看最大的条目；这种规模的状态建议存入数据库并在数据库中查询",
  },
  exitCode: exitCodes.refused,
  describe: (name: string, limit: string) => ({
    what: { en: `the results of ${name} have more than ${limit} entries`, zh: `${name} 的结果超过了 ${limit} 项` },
    why: {
      en: "listing them requires a copy of all entries, both in each worker and on this machine",
      zh: "完整的列表要在每个 worker 里和本机上复制所有条目",
    },
  }),
});
