/**
 * Runs a Java program in Apache Storm's own local mode, in a Java process. It reads how far the topology is from the ZooKeeper servers of
 * that mode. Source: LocalCluster of Storm 2.8.
 */

import { gunzipSync } from "node:zlib";
import type { StormLabError } from "../../../platform/base/index.ts";
import { type ComponentAggregateStats, gzipThrift, StormTopology } from "../../../platform/wire/thrift/index.ts";
import {
  type Child,
  pause,
  type Runtime,
  replaceFile,
  stretchTimeout,
  waitFor,
  withTimeout,
} from "../../../runtime/index.ts";
import { addStormLabToPath, formatLoggingFile, listUtf8Options } from "../../../tools/index.ts";
import { loadZooKeeperServer } from "../../../zookeeper/index.ts";
import { type ClusterState, NodePaths, openClusterState, stormDistFiles } from "../../cluster-state/index.ts";
import { closeTimeoutError, type LocalRun, sortByFlow, type TopologyReport } from "../../local/index.ts";
import { readNumbers, type TopologyTotals } from "../../nimbus/index.ts";
import { parseTopologyName } from "../../topology/index.ts";
import { ErrorOutput } from "../program-failure.ts";
import { outlineBolts, planLastTicks } from "./last-ticks.ts";
import type { LocalProgram } from "./local-command.ts";
import { LocalLog, logging, mark } from "./local-log.ts";
import { noTuplesError } from "./no-tuples.ts";
import { TickEmits } from "./tick-emits.ts";

export interface JavaRunOptions {
  readonly runtime: Runtime;
  readonly java: string;
  /** The folder in which Java runs. Null means this process's own. */
  readonly workingFolder: string | null;
  /** Makes the arguments of `java`. `flags`: options that the local mode needs. */
  readonly argsWith: (flags: readonly string[]) => readonly string[];
  readonly onOutput: (stream: "stdout" | "stderr", line: string) => void;
  /** Called when the program opens a ZooKeeper server of Apache's that listens on every address, as that of an unknown Storm does. */
  readonly onOpenPort: (port: number) => void;
  /** True if this logger, below `org.apache`, belongs to the program. */
  readonly isOwnLogger: (name: string) => boolean;
  /** Called at the end of each `stop`, when Java has ended. */
  readonly onStopped: () => PromiseLike<void>;
  /** The error of a program that ended with this exit code. `errors` is the text of its `ErrorOutput`. */
  readonly failed: (code: number | null, errors: string) => StormLabError;
}

interface TopologyCode {
  readonly conf: Readonly<Record<string, unknown>>;
  readonly topology: StormTopology;
}

interface FoundTopology extends TopologyCode {
  readonly state: ClusterState;
  readonly id: string;
}

const pollIntervalMs = 500;
/** A topology in which nothing has moved for this time has done its work. */
const idleMs = 5000;
/** A source may need some seconds to connect. */
const firstTupleMs = 15_000;
/** Tuples that are still pending may fail, and come again. Storm's time-out for them is 30 s. Executors get as long to start. */
const pendingIdleMs = 40_000;
/** Executors report their counts each second, and their worker passes them on each second. */
const countsDelayMs = 2500;
/** Longer than anybody waits. This process ends the program before. */
const ttlSecs = 10 ** 7;
/** The time for `close` and `cleanup` of all components. */
const closeMs = 15_000;
const empty = new Uint8Array();

function createLocalRun(program: JavaProgram, { id, topology, conf }: FoundTopology): LocalRun {
  const components = [
    ...[...topology.spouts].map(([component, { common }]) => ({ id: component, kind: "spout" as const, common })),
    ...[...topology.bolts].map(([component, { common }]) => ({ id: component, kind: "bolt" as const, common })),
  ].map(({ common, ...rest }) => ({ ...rest, inputs: common.inputs.map(([input]) => input) }));
  return {
    name: parseTopologyName(id),
    workers: 1,
    warnings: [],
    conf,
    hasOwnCluster: program.hasOwnCluster,
    flow: sortByFlow(components),
    completed: program.waitForCompletion(),
    open: async () => {},
    describePending: () => ({ en: "the Java program", zh: "Java 程序" }),
    report: () => program.report,
    fail: () => {},
    stop: () => program.stop(),
  };
}

export class JavaProgram {
  report: TopologyReport = { results: {}, components: {} };
  /** True once the program has made a LocalCluster of its own. */
  hasOwnCluster = false;
  readonly #errors = new ErrorOutput();
  readonly #log: LocalLog;
  readonly #options: JavaRunOptions;
  readonly #folder: string;
  readonly #states = new Map<number, ClusterState>();
  /** The code of each topology that was seen, by its id. */
  readonly #codes = new Map<string, TopologyCode>();
  /** The tasks whose `open` or `prepare` has returned. */
  readonly #startedTasks = new Set<number>();
  #child: Child | null = null;
  #exitCode: number | null | undefined;
  #hasReturned = false;
  /** When the last task has started. */
  #startedMs = Number.POSITIVE_INFINITY;
  /** True means that the report was read when the program ended its topology. */
  #hasLastCounts = false;
  #stopServer = async (): Promise<void> => {};

  constructor(options: JavaRunOptions) {
    const { fs, random } = options.runtime;
    this.#options = options;
    this.#log = new LocalLog(options.isOwnLogger);
    this.#folder = `${fs.temporaryDirectory}/storm-lab-${random.uint32().toString(16)}`;
  }

  /** Resolves when the program has submitted a topology. Returns null if it has ended without one that was seen. */
  async run(): Promise<LocalRun | null> {
    if (this.#child === null) await this.start();
    const found = await this.#findTopology();
    return found === null ? null : createLocalRun(this, found);
  }

  /** Gives the program to a Java that was started without one. Returns false if Java has ended. */
  async sendProgram({ jars, argv }: LocalProgram): Promise<boolean> {
    if (this.#exitCode !== undefined) return false;
    const { fs } = this.#options.runtime;
    const file = `${this.#folder}/program`;
    await fs.writeFile(`${file}.new`, Buffer.from([jars.length, ...jars, ...argv].join("\0")));
    await fs.rename(`${file}.new`, file);
    return true;
  }

  /** Starts Java before `run`. */
  async start(): Promise<void> {
    const { runtime, java, argsWith, onOutput } = this.#options;
    const folder = this.#folder;
    await runtime.fs.makeDirectory(`${folder}/tmp`);
    await runtime.fs.writeFile(`${folder}/log4j2.xml`, Buffer.from(logging));
    const port = await this.#serveZooKeeper();
    this.#states.set(port, this.#open(port));
    const flags = [
      ...listUtf8Options(),
      // On Windows, Storm puts the names of its folders right behind this path.
      `-Djava.io.tmpdir=${folder}/tmp/`,
      `-Dlog4j.configurationFile=${formatLoggingFile(`${folder}/log4j2.xml`)}`,
      `-Dstorm.local.sleeptime=${ttlSecs}`,
      `-Dstorm-lab.stop.file=${folder}/stop`,
      `-Dstorm-lab.ticks.file=${folder}/ticks`,
      `-Dstorm-lab.counts.file=${folder}/counts`,
      `-Dstorm-lab.program.file=${folder}/program`,
      `-Dstorm.local.zookeeper=127.0.0.1:${port}`,
    ];
    const env = { PATH: await addStormLabToPath(runtime, `${folder}/bin`) };
    const cwd = this.#options.workingFolder ?? ".";
    const child = await runtime.processes.spawn({ program: java, args: argsWith(flags), env, cwd, output: "pipe" });
    this.#child = child;
    child.onOutput((stream, line) => {
      if (line.startsWith(mark)) this.#handleOutputLine(line.slice(mark.length));
      else if (stream === "stdout") return onOutput(stream, line);
      for (const shown of this.#log.add(line)) {
        this.#errors.add(shown);
        onOutput(stream, shown);
      }
    });
    void child.exited.then(({ code }) => {
      this.#exitCode = code;
    });
  }

  /** Resolves when the program has a topology. Returns null if it ended without one, or its `main` did. Rejects when it failed. */
  async #findTopology(): Promise<FoundTopology | null> {
    let busyChecks = 0;
    const wait = {
      what: "the program's topology",
      intervalMs: pollIntervalMs,
      timeoutMs: idleMs,
      isExact: true,
      progress: () => busyChecks,
    };
    let found = null as FoundTopology | null;
    await waitFor(this.#options.runtime, wait, async () => {
      found = await this.#find();
      if (found !== null) return true;
      if (!this.#hasReturned || (await this.#hasTopology())) busyChecks++;
      return this.#isOver();
    });
    if (found === null) this.#throwIfFailed();
    return found;
  }

  /** Rejects with SL-JAR-FAILED if the program or a worker has failed, and with SL-JAR-NO-TUPLES if nothing was emitted. */
  async waitForCompletion(): Promise<void> {
    await this.#waitForEnd();
    // A topology also disappears when its worker dies.
    this.#throwIfFailed();
    // If the program exits right after the start, the counts have not come yet.
    const isCounted = this.#hasLastCounts || this.#options.runtime.clock.monotonicMs() - this.#startedMs > idleMs;
    if (isCounted && !hasTuples(this.report)) throw noTuplesError(this.#log.firstWarning);
  }

  /** Resolves when the program has ended, or when its `main` has returned and nothing moves any more. */
  async #waitForEnd(): Promise<void> {
    const { timers, clock, fs } = this.#options.runtime;
    // StormLabLocalMode.java makes this file before it ends a topology, and waits until it is gone.
    const countsFile = `${this.#folder}/counts`;
    let before = "";
    let movedMs = clock.monotonicMs();
    /** The counts after the last ticks. If they change again, the bolts have got more, and need another tick. */
    let afterTicks = "";
    let hasJustTicked = false;
    const tickEmits = new TickEmits(idleMs);
    let withoutTicks = this.report;
    while (!this.#isOver()) {
      const isEnding = (await fs.stat(countsFile)) !== null;
      const found = await this.#find();
      if (found === null && this.#hasReturned) return;
      const counted = found && (await readNumbers(found.state, found.id, found.conf, found.topology).catch(() => null));
      const report = buildReport(counted);
      // A cluster that is closing has fewer tasks at each poll.
      if (countTasks(report) >= countTasks(this.report)) this.report = report;
      if (isEnding) {
        this.#hasLastCounts = counted !== null;
        await fs.remove(countsFile);
      }
      const counts = serializeCounts(this.report);
      if (counted !== null) withoutTicks = buildReport({ ...counted, bolts: counted.boltsWithoutTicks });
      const bolts = found === null ? [] : outlineBolts(found.topology, found.conf);
      const withoutTickEmits = tickEmits.omitFrom(withoutTicks, bolts, clock.monotonicMs());
      // The bolts behind such emits show work, too, while the launcher empties their queues.
      const isDraining = await this.#isSendingTicks();
      const now = `${serializeCounts(isDraining ? withoutTicks : withoutTickEmits)} ${this.#startedTasks.size}`;
      if (hasJustTicked) afterTicks = now;
      if (hasJustTicked && !isDraining) before = now;
      if (now !== before || counts === "" || !this.#hasReturned) {
        before = now;
        movedMs = clock.monotonicMs();
      }
      const isStarting = counted?.executors.some((task) => !this.#startedTasks.has(task)) === true;
      const settledMs = hasTuples(withoutTicks) ? idleMs : firstTupleMs;
      const idleTimeoutMs = isStarting || (counted?.pending ?? 0) > 0 ? pendingIdleMs : settledMs;
      const isIdle = clock.monotonicMs() - movedMs > idleMs && !isStarting;
      hasJustTicked = isIdle && now !== afterTicks && found !== null && (await this.#sendLastTicks(found));
      if (hasJustTicked) continue;
      if (clock.monotonicMs() - movedMs > idleTimeoutMs) return;
      await pause(timers, pollIntervalMs);
    }
  }

  /** Resolves when the counts show what the ticks have done. Returns false if no bolt has asked for ticks. */
  async #sendLastTicks({ topology, conf }: TopologyCode): Promise<boolean> {
    const plan = planLastTicks(topology, conf);
    if (plan === null) return false;
    const { fs, timers } = this.#options.runtime;
    await replaceFile(fs, `${this.#folder}/ticks`, Buffer.from(plan), ".new");
    const wait = { what: "the last ticks", intervalMs: pollIntervalMs, timeoutMs: pendingIdleMs };
    await waitFor(this.#options.runtime, wait, async () => !(await this.#isSendingTicks()) || this.#isOver());
    await pause(timers, countsDelayMs);
    return true;
  }

  /** The launcher removes the file when it has sent the last ticks. */
  async #isSendingTicks(): Promise<boolean> {
    return (await this.#options.runtime.fs.stat(`${this.#folder}/ticks`)) !== null;
  }

  /** Lets the components close, and ends Java. Returns SL-CLOSE-LATE if they have not closed in time. May be called repeatedly. */
  async stop(): Promise<StormLabError | null> {
    const late = await this.#closeComponents();
    this.#child?.signal("SIGKILL");
    await this.#child?.exited;
    for (const state of this.#states.values()) await state[Symbol.asyncDispose]();
    this.#states.clear();
    await this.#stopServer();
    await this.#options.runtime.fs.remove(this.#folder);
    await this.#options.onStopped();
    return late;
  }

  /** The launcher watches for the stop file. */
  async #closeComponents(): Promise<StormLabError | null> {
    if (this.#child === null || this.#exitCode !== undefined || this.#codes.size === 0) return null;
    const { fs, timers } = this.#options.runtime;
    await fs.writeFile(`${this.#folder}/stop`, empty);
    const closed = this.#child.exited.then((): StormLabError | null => null);
    return withTimeout(timers, stretchTimeout(timers, closeMs), closed, () =>
      closeTimeoutError({ en: "a Java spout or bolt", zh: "一个 Java 组件" }, closeMs),
    );
  }

  /** Throws when the program has failed. */
  #isOver(): boolean {
    if (this.#exitCode === undefined) return false;
    this.#throwIfFailed();
    return true;
  }

  #throwIfFailed(): void {
    const code = this.#exitCode;
    if (code !== undefined && code !== 0) throw this.#options.failed(code, this.#errors.text);
    if (this.#log.isHalting) throw this.#options.failed(1, this.#errors.text);
  }

  #handleOutputLine(outputLine: string): void {
    const port = Number(/^Starting inprocess zookeeper at port (\d+)/.exec(outputLine)?.[1] ?? 0);
    if (port > 0) {
      this.hasOwnCluster = true;
      this.#options.onOpenPort(port);
      this.#states.set(port, this.#open(port));
    }
    const [, tasks] = /^(?:Opened spout|Prepared bolt) .*:\[([\d, ]+)\]$/.exec(outputLine) ?? [];
    for (const task of tasks?.split(",") ?? []) this.#startedTasks.add(Number(task));
    if (tasks !== undefined) this.#startedMs = this.#options.runtime.clock.monotonicMs();
    if (/^\s*RUNNING LOCAL CLUSTER/.test(outputLine)) this.#hasReturned = true;
    if (outputLine.startsWith("Shutting down in process zookeeper")) this.#closeLast();
  }

  #closeLast(): void {
    const [port, state] = [...this.#states].at(-1) ?? [];
    if (port === undefined) return;
    this.#states.delete(port);
    void state?.[Symbol.asyncDispose]();
  }

  /** Also counts a topology whose code no supervisor has yet. */
  async #hasTopology(): Promise<boolean> {
    const lists = await Promise.all([...this.#states.values()].map((state) => state.listTopologyIds().catch(() => [])));
    return lists.flat().length > 0;
  }

  /** A program that makes a LocalCluster has a second cluster, with the topology. */
  async #find(): Promise<FoundTopology | null> {
    for (const state of this.#states.values()) {
      const ids = await state.listTopologyIds().catch(() => []);
      for (const id of ids) {
        const code = this.#codes.get(id) ?? (await this.#readCode(id));
        if (code === null) continue;
        this.#codes.set(id, code);
        return { state, id, ...code };
      }
    }
    return null;
  }

  /** Returns null while no supervisor has the code. */
  async #readCode(id: string): Promise<TopologyCode | null> {
    const { fs } = this.#options.runtime;
    for (const name of await fs.list(`${this.#folder}/tmp`)) {
      const folder = new NodePaths(`${this.#folder}/tmp/${name}`, "").stormDist(id);
      const paths = [`${folder}/${stormDistFiles.code}`, `${folder}/${stormDistFiles.conf}`];
      if ((await Promise.all(paths.map((path) => fs.stat(path)))).includes(null)) continue;
      const [code = empty, conf = empty] = await Promise.all(paths.map((path) => fs.readFile(path)));
      return {
        topology: gzipThrift(StormTopology).decode(code),
        conf: JSON.parse(gunzipSync(conf).toString()) as TopologyCode["conf"],
      };
    }
    return null;
  }

  #open(port: number): ClusterState {
    const times = { sessionTimeoutMs: 20_000, connectionTimeoutMs: 2000 };
    return openClusterState(this.#options.runtime, { servers: `127.0.0.1:${port}`, root: "/storm", ...times });
  }

  /** Storm's local mode can use a ZooKeeper server that only this machine reaches. */
  async #serveZooKeeper(): Promise<number> {
    const { runtime } = this.#options;
    const { readZooConfig, startServer } = await loadZooKeeperServer();
    const file = `${this.#folder}/zoo.cfg`;
    const lines = ["tickTime=2000", `dataDir=${this.#folder}/zookeeper`, "clientPort=0", "clientPortAddress=127.0.0.1"];
    await runtime.fs.writeFile(file, Buffer.from(`${[...lines, "admin.enableServer=false"].join("\n")}\n`));
    const server = await startServer(runtime, await readZooConfig(runtime, file));
    this.#stopServer = () => server.stop();
    return server.clientPort ?? 0;
  }
}

/** Latencies and capacities change even when nothing moves. */
function serializeCounts({ components }: TopologyReport): string {
  return Object.values(components)
    .map(({ emitted, executed, acked, failed }) => `${emitted} ${executed} ${acked} ${failed}`)
    .join();
}

function hasTuples({ components }: TopologyReport): boolean {
  return Object.values(components).some(({ emitted, executed }) => emitted + executed > 0);
}

function countTasks({ components }: TopologyReport): number {
  return Object.values(components).reduce((sum, { tasks }) => sum + tasks, 0);
}

function buildReport(counted: TopologyTotals | null): TopologyReport {
  const components = [
    ...[...(counted?.spouts ?? [])].map(([id, stats]) => [id, computeMetrics("spout", stats)] as const),
    ...[...(counted?.bolts ?? [])].map(([id, stats]) => [id, computeMetrics("bolt", stats)] as const),
  ];
  return { results: {}, components: Object.fromEntries(components) };
}

function computeMetrics(
  kind: "spout" | "bolt",
  { common_stats: common, specific_stats: specific }: ComponentAggregateStats,
): TopologyReport["components"][string] {
  return {
    kind,
    tasks: common?.num_tasks ?? 0,
    emitted: common?.emitted ?? 0,
    transferred: common?.transferred ?? 0,
    acked: common?.acked ?? 0,
    failed: common?.failed ?? 0,
    executed: specific?.bolt?.executed ?? 0,
    executeLatencyMs: specific?.bolt?.execute_latency_ms ?? 0,
    processLatencyMs: specific?.bolt?.process_latency_ms ?? 0,
    completeLatencyMs: specific?.spout?.complete_latency_ms ?? 0,
    completeLatencyP99Ms: 0,
    capacity: specific?.bolt?.capacity ?? 0,
    counters: {},
    gauges: {},
  };
}
