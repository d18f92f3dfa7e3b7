/**
 * Gives checks access to the live cluster: Storm's REST API, processes, published values, logs and DRPC. It works the
 * same for every target. An unreachable source causes an error, never an empty result.
 */

import {
  type ClusterLayout,
  createSite,
  fetchClusterStatus,
  getNodeHostName,
  listUiUrls,
  type NamedEntry,
  type ProcessRow,
  type ProvisionContext,
  readLogs,
  type Site,
  toInternalLayout,
  type WorkerReport,
} from "../../../provision/index.ts";
import {
  defineError,
  exitCodes,
  getErrorHeadline,
  getErrorMessage,
  isStormLabError,
  type StormLabError,
  suggest,
  suggestCommand,
} from "../../platform/base/index.ts";
import { isJavaTopology, type StormTopology } from "../../platform/wire/thrift/index.ts";
import { Scope, waitFor } from "../../runtime/index.ts";
import { hasService, type Service } from "../../services/index.ts";
import {
  DRPCClient,
  type DRPCCounts,
  fetchDrpcCounts,
  NimbusClient,
  UiClient,
  type UiTopology,
} from "../../storm/client/index.ts";
import { formatSlot } from "../../storm/client/slot-names.ts";
import { findSchedulerFile, getZooKeeperSettings, parseStormYaml, StormConf } from "../../storm/conf/index.ts";
import type { HealthReport } from "../../storm/health/report.ts";
import { openZooKeeper } from "../../zookeeper/index.ts";
import type { BoltInput } from "./bolt-inputs.ts";
import { labNeedsError } from "./errors.ts";
import type { ZooKeeperReader } from "./student-servers.ts";

/** The problems of a cluster, and the topologies that are starting. */
export type Diagnosis = Pick<HealthReport, "problems" | "starting">;

/** The tail of one worker's log. */
export interface WorkerLog {
  /** The slot, such as `node2:6700`. */
  readonly slot: string;
  /** Empty until the worker starts logging. */
  readonly text: string;
}

/** The DRPC call timeout, equal to Storm's default message timeout. */
const callMs = 30_000;
/** How often a waiting DRPC call looks for an error of its topology. */
const errorPollMs = 500;
const zooKeeperTimeoutMs = 5000;
const crashCodes = ["SL-DOCTOR-COMPONENT-ERROR", "SL-DOCTOR-STATIC-FIELD", "SL-DOCTOR-FILE-MISSING"];
/** The maximum number of recent log entries that a check reads. A Java worker logs several hundred at startup. */
const logEntriesMax = 20_000;

/** Returns true for the problem of a component whose code has thrown an exception. */
export function isCrash({ code }: Diagnosis["problems"][number]): boolean {
  return crashCodes.includes(code);
}

/** Returns a name such as `4711 (node2)`. The process id alone is not enough, since two nodes may use the same id. */
export function formatProcess({ pid, node }: Pick<ProcessRow, "pid" | "node">): string {
  return `${pid} (${node})`;
}

/** Returns the spouts' last error as one line, or "" if there is none. Rejects with the errors of `ui`. */
export async function fetchSpoutError(ui: UiClient, { id, spouts }: UiTopology): Promise<string> {
  const spout = spouts.find(({ lastError }) => lastError !== "");
  if (spout === undefined) return "";
  // The topology's page has only the beginning of the error, without its stack.
  const { componentErrors } = await ui.getComponent(id, spout.spoutId);
  const whole = componentErrors.find(({ error }) => error.startsWith(spout.lastError));
  return getErrorHeadline(whole?.error ?? spout.lastError);
}

/** The running cluster of a lab, which a check gets as `cluster`. */
export class LabCluster {
  readonly context: ProvisionContext;
  readonly layout: ClusterLayout;
  readonly #signal: AbortSignal;
  /** A cache of submitted topologies, keyed by id. Their language and inputs never change. */
  readonly #userTopologies = new Map<string, StormTopology>();

  constructor(context: ProvisionContext, layout: ClusterLayout, signal: AbortSignal) {
    this.context = context;
    this.layout = layout;
    this.#signal = signal;
  }

  get name(): string {
    return this.layout.spec.name;
  }

  /** The student's file that nimbus uses as its scheduler. Null means that it uses one of Storm's. */
  get schedulerFile(): string | null {
    return findSchedulerFile(this.layout.spec.storm);
  }

  /** Calls `read` with a session of the cluster's ZooKeeper and with Storm's root znode, such as `/storm`. */
  async readZooKeeper<T>(read: (client: ZooKeeperReader, root: string) => Promise<T>): Promise<T> {
    const { servers, auth, root } = getZooKeeperSettings(await this.#readClientConf());
    await using client = openZooKeeper(this.context.runtime, {
      servers,
      auth,
      connectionTimeoutMs: zooKeeperTimeoutMs,
    });
    return await read(client, root);
  }

  /** True means that cluster.yaml names the service, whether storm-lab or the user runs it. */
  hasService(service: Service): boolean {
    return hasService(this.layout.spec.services, service);
  }

  /** Gives access to the Kafka, Redis and MySQL that the cluster's workers reach. */
  openServices(): ReturnType<Site["openServices"]> {
    return createSite(this.context, this.layout).openServices();
  }

  /** Throws SL-LAB-NEEDS when the cluster has no ui daemon. */
  get ui(): UiClient {
    const [url] = listUiUrls(this.layout);
    if (url === undefined) throw noUiError(this.name);
    return new UiClient({ runtime: this.context.runtime, url });
  }

  /** Rejects with SL-LAB-UNREACHABLE if a host is unreachable. */
  async listProcesses(): Promise<ProcessRow[]> {
    const rows = await createSite(this.context, this.layout).list();
    const lost = rows.filter(({ state }) => state === "lost").map(({ node }) => getNodeHostName(this.layout, node));
    if (lost.length > 0) throw unreachableError([...new Set(lost)].join(", "), this.name);
    return rows;
  }

  /** Returns the live worker processes of a topology, or none if the topology is not running. */
  async listWorkers(topology: string): Promise<ProcessRow[]> {
    const running = await this.findTopology(topology);
    if (running === null) return [];
    return (await this.listProcesses()).filter((row) => row.topology === running.id && row.state !== "stopped");
  }

  /** Returns true if the components are written in Java. They publish nothing, so checks read their logs. */
  async isJava(topologyId: string): Promise<boolean> {
    return isJavaTopology(await this.#fetchUserTopology(topologyId));
  }

  /** Returns null when no topology with this name runs. */
  async findTopology(name: string): Promise<UiTopology | null> {
    const id = await this.#findTopologyId(name);
    if (id === undefined) return null;
    try {
      return await this.ui.getTopology(id, { signal: this.#signal });
    } catch (error) {
      // The topology may have been killed between the two calls.
      if (isStormLabError(error, "SL-UI-REFUSED") && (await this.#findTopologyId(name)) !== id) return null;
      throw error;
    }
  }

  /**
   * Returns the fields by which a bolt's input from `source` is grouped. Returns null if it has another grouping.
   * Storm's REST API does not provide these fields.
   */
  async readGroupingFields(topologyId: string, boltId: string, source: string): Promise<readonly string[] | null> {
    const inputs = (await this.readInputs(topologyId)).filter(({ stream }) => stream === "default");
    return inputs.find((input) => input.bolt === boltId && input.source === source)?.fields ?? null;
  }

  /** Returns what each bolt reads, and by which grouping. */
  async readInputs(topologyId: string): Promise<BoltInput[]> {
    return (await import("./bolt-inputs.ts")).listBoltInputs(await this.#fetchUserTopology(topologyId));
  }

  /** Returns the ui daemon's diagnosis, or null if no ui daemon gives one. */
  async fetchUiDiagnosis(): Promise<Diagnosis | null> {
    try {
      return await this.ui.get("storm-lab/health", { signal: this.#signal });
    } catch (error) {
      if (this.#signal.aborted || !isStormLabError(error)) throw error;
      return null;
    }
  }

  /** Diagnoses the cluster as `storm-lab status` does, which queries every daemon and host. */
  async diagnose(): Promise<Diagnosis> {
    const { problems, topologies } = await fetchClusterStatus(this.context, this.layout);
    return { problems, starting: topologies.filter(({ isStarting }) => isStarting).map(({ name }) => name) };
  }

  /** Returns what the running workers of a topology have published, one entry for each. */
  readPublished(topologyId: string): Promise<WorkerReport[]> {
    return createSite(this.context, this.layout).readResults(topologyId);
  }

  /**
   * Returns the sum of the numbers that the tasks of a topology have published under this name. Returns 0 until
   * `workersMin` workers have reported.
   */
  async sumPublished(name: string, topologyId: string, workersMin = 0): Promise<number> {
    const reports = await this.readPublished(topologyId);
    const values = reports.length < workersMin ? [] : reports.flatMap(({ results }) => results[name] ?? []);
    return values.reduce<number>((sum, value) => sum + Number(value), 0);
  }

  /** Returns the logs of the topology's current slots, as in `storm-lab logs`. Rejects if a host is unreachable. */
  async readWorkerLogs({ id, workers }: Pick<UiTopology, "id" | "workers">): Promise<WorkerLog[]> {
    const entries = await this.#readLogEntries(id);
    return workers.map((worker) => {
      const slot = this.formatSlot(worker);
      const lines = entries.filter(({ name }) => name.startsWith(`${slot} `)).map(({ entry }) => entry.text);
      return { slot, text: lines.join("\n") };
    });
  }

  /** Returns a worker's slot as `storm-lab ps` shows it, such as `node2:6700`. Storm itself knows only addresses. */
  formatSlot(slot: { readonly host: string; readonly port: number }): string {
    return formatSlot(toInternalLayout(this.layout).nodes, slot);
  }

  /** Returns the concatenated texts of `readWorkerLogs`. */
  async readTopologyLog(topology: UiTopology): Promise<string> {
    return (await this.readWorkerLogs(topology)).map(({ text }) => text).join("\n");
  }

  /** Returns a DRPC function's call counts by outcome. Rejects with SL-LAB-UNREACHABLE if the server is down. */
  fetchDrpcCounts(fn: string): Promise<DRPCCounts> {
    const { nodes, ports } = this.layout;
    const host = nodes[0]?.address ?? "127.0.0.1";
    return fetchDrpcCounts(this.context.runtime, host, ports.drpcHttp, fn).catch((error: unknown) => {
      throw unreachableError(`DRPC ${host}:${ports.drpcHttp} (${getErrorMessage(error)})`, this.name);
    });
  }

  /**
   * Calls a DRPC function. Returns null on timeout, and as soon as a component of `topology` throws, because its worker
   * then exits without answering. Rejects with SL-DRPC-NO-SERVER.
   */
  async call(fn: string, argument: string, topology?: string): Promise<string | null> {
    const { nodes, ports } = this.layout;
    await using scope = new Scope(this.context.runtime, this.#signal);
    const failed = new AbortController();
    if (topology !== undefined) scope.spawn(() => this.#abortOnError(topology, failed, scope.signal));
    await using client = new DRPCClient(nodes[0]?.address ?? "127.0.0.1", ports.drpc, {
      runtime: this.context.runtime,
    });
    try {
      return await client.execute(fn, argument, {
        timeoutMs: callMs,
        signal: AbortSignal.any([this.#signal, failed.signal]),
      });
    } catch (error) {
      if (isStormLabError(error, "SL-DRPC-NO-SERVER")) throw error;
      return null;
    }
  }

  /** Kills a topology immediately. Uses nimbus, because the UI of a remote cluster is read-only without a token. */
  async killTopology(name: string): Promise<void> {
    await using client = await this.#openNimbusClient();
    await client.calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } });
  }

  /** Kills a topology's workers like `kill -9`, and returns how many there were. */
  async killWorkers(topology: string): Promise<number> {
    return (await createSite(this.context, this.layout).signal(await this.listWorkers(topology), "SIGKILL")).length;
  }

  async #abortOnError(name: string, failed: AbortController, signal: AbortSignal): Promise<void> {
    const wait = { what: `an error of ${name}`, intervalMs: errorPollMs, timeoutMs: callMs, signal };
    const hasFailed = await waitFor(this.context.runtime, wait, async (waitedMs) => {
      // A healthy topology answers before the first request.
      if (waitedMs < errorPollMs) return false;
      const problems = (await this.fetchUiDiagnosis())?.problems ?? [];
      return problems.some((each) => isCrash(each) && "topology" in each.subject && each.subject.topology === name);
    });
    if (hasFailed === true) failed.abort();
  }

  async #findTopologyId(name: string): Promise<string | undefined> {
    const { topologies } = await this.ui.get("topology/summary", { signal: this.#signal });
    return topologies.find((each) => each.name === name && each.status !== "KILLED")?.id;
  }

  async #openNimbusClient(): Promise<NimbusClient> {
    return new NimbusClient({
      runtime: this.context.runtime,
      conf: await this.#readClientConf(),
      signal: this.#signal,
    });
  }

  async #readClientConf(): Promise<StormConf> {
    const { clientYaml } = this.layout;
    const yaml = new TextDecoder().decode(await this.context.runtime.fs.readFile(clientYaml));
    return new StormConf(parseStormYaml(yaml, clientYaml).values);
  }

  async #fetchUserTopology(id: string): Promise<StormTopology> {
    const known = this.#userTopologies.get(id);
    if (known !== undefined) return known;
    await using client = await this.#openNimbusClient();
    try {
      const topology = await client.calls.getUserTopology({ id });
      this.#userTopologies.set(id, topology);
      return topology;
    } catch (error) {
      throw isStormLabError(error) ? error : unreachableError(`${id} (${getErrorMessage(error)})`, this.name);
    }
  }

  async #readLogEntries(topologyId: string): Promise<NamedEntry[]> {
    const entries: NamedEntry[] = [];
    const query = { source: topologyId, isTopologyId: true, count: logEntriesMax, follow: false, signal: this.#signal };
    try {
      const { lostHosts, failures } = await readLogs(this.context, this.layout, query, (entry) => entries.push(entry));
      if (lostHosts.length > 0) throw unreachableError(lostHosts.join(", "), this.name);
      if (failures[0] !== undefined) throw failures[0];
    } catch (error) {
      // This error code means that no node has such a log.
      if (!isStormLabError(error, "SL-CLUSTER-TARGET")) throw error;
    }
    return entries;
  }
}

const unreachableError = defineError({
  code: "SL-LAB-UNREACHABLE",
  meaning: {
    en: "A lab check could not reach part of the cluster, so it cannot determine whether the step is done.",
    zh: "实验检查无法连接集群的某个组件，因此无法判断该步骤是否完成。",
  },
  hint: suggest(
    { en: "run `{0}` to see what is not running", zh: "运行 `{0}` 查看哪些组件未运行" },
    "storm-lab status",
  ),
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: (part: string, cluster: string) => ({
    what: { en: `the check could not reach ${part}`, zh: `检查无法连接 ${part}` },
    why: { en: "it is either stopped or unreachable over the network", zh: "该组件已停止或网络不通" },
    hint: suggestCommand(`storm-lab status --cluster ${cluster}`),
  }),
});

function noUiError(name: string): StormLabError {
  return labNeedsError({
    what: { en: `cluster "${name}" has no UI`, zh: `集群 ${name} 没有 UI` },
    why: {
      en: "the lab's checks use the UI to query the cluster's state",
      zh: "实验检查需要通过 UI 查询集群状态",
    },
    hint: suggestCommand(`storm-lab scale ui=1 --cluster ${name}`),
  });
}
