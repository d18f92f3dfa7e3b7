/** Runs a Java program on Apache Storm's workers in a single JVM, and monitors its counts until it has finished. */

import {
  addSameNameFile,
  appendSentence,
  describeAgentLine,
  formatNeedWarning,
  hasFailedToClose,
  launchJvm,
  type Program,
  prepareRunFolder,
  TraceFolder,
  type UnmetNeed,
} from "../../../java/index.ts";
import { must, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { StormTopology } from "../../../platform/wire/thrift/index.ts";
import {
  type ChildChannel,
  type Runtime,
  Scope,
  stretchTimeout,
  waitFor,
  waitForAbort,
  withTimeout,
} from "../../../runtime/index.ts";
import { RouteWarnings } from "../../../services/routes.ts";
import { loadZooKeeperServer } from "../../../zookeeper/index.ts";
import { nameComponents } from "../../client/index.ts";
import { breakpointSecsMax, javaHeapError } from "../../conf/index.ts";
import { closeTimeoutError, type LocalRun } from "../../local/index.ts";
import {
  findTimestampJump,
  formatAckWarning,
  getStallSecs,
  type Loss,
  parseTopologyName,
} from "../../topology/index.ts";
import { describeGraph } from "../../user-code/index.ts";
import { AckWatch, listWatchedBolts } from "./ack-watch.ts";
import { countActivity } from "./activity.ts";
import { EndDetector, type Ending, emptyCallsMin, idleMs, sourceMs } from "./end-detector.ts";
import { outlineBolts, planLastTicks } from "./last-ticks.ts";
import type { LocalProgram } from "./local-command.ts";
import { LocalLog, logging, mark } from "./local-log.ts";
import { describeNoTopology, listUnconnectedBolts, noTuplesError } from "./no-tuples.ts";
import { listSlides, OpenWindows } from "./open-windows.ts";
import { requireNoneOvertaken } from "./overtaken-tuples.ts";
import {
  buildReport,
  decodeStatus,
  type LocalJvm,
  type LocalListener,
  listEvidence,
  listFlow,
  listWindowTasks,
  type RunStatus,
  type TopologyCode,
} from "./run-status.ts";
import type { Staying } from "./staying.ts";
import { findStuckError, listStalledCalls, type StalledCall } from "./stuck-tuples.ts";

export interface JavaRunOptions {
  readonly runtime: Runtime;
  readonly java: string;
  /** The JVM's working directory. Null means that of this process. */
  readonly workingFolder: string | null;
  /** True if Java runs nimbus and supervisors. */
  readonly hasDaemons: boolean;
  /** Describes the program. This is a function because a standby JVM starts before its program is known. */
  readonly describeProgram: () => { readonly program: Program; readonly isSelfContained: boolean };
  /** Called once for each address that the program uses, if the Java agent is loaded. */
  readonly onConnection?: (text: Text) => void;
  /** Decides whether the run continues until Ctrl-C. By default it ends when it is idle. */
  readonly staying?: Staying;
  /** Called when storm-lab, rather than the program or the user, ends a topology. Also called if none was submitted. */
  readonly onEnding: (ending: Ending) => void;
  /** Builds the arguments of `java`. `flags`: options that the local mode needs. */
  readonly argsWith: (flags: readonly string[]) => readonly string[];
  readonly onOutput: (stream: "stdout" | "stderr", line: string) => void;
  /** Called the first time the program cannot find a server or file, and the first time a stack trace is omitted. */
  readonly onWarning: (text: Text) => void;
  /** Called if the program starts a ZooKeeper server on all interfaces, which happens with unknown Storm versions. */
  readonly onOpenPort: (port: number) => void;
  /** True if the given `org.apache` logger belongs to the program. */
  readonly isOwnLogger: (name: string) => boolean;
  /** Called when the JVM has exited. */
  readonly onStopped: () => PromiseLike<void>;
}

/** The time limit for Storm's local mode. It is effectively infinite, because storm-lab stops the program itself. */
const ttlSecs = 10 ** 7;
/** The timeout for `close` and `cleanup` of all components. */
const closeMs = 15_000;
/** How long to wait for the JVM to print the cause and exit after Storm logs a halt. */
const haltMs = 5000;
/** Status requests need a timeout, because a JVM that is paused at a breakpoint does not respond. */
const statusMs = 1000;
const foldedTraces = { en: "repeated stack traces are omitted", zh: "重复出现的调用栈不再显示" };

export class JavaProgram {
  readonly #routeWarnings = new RouteWarnings();
  readonly #traces = new TraceFolder();
  readonly #log: LocalLog;
  readonly #options: JavaRunOptions;
  readonly #scope: Scope;
  /** The folder for the run's temporary files. */
  readonly #folder: string;
  /** In the same order as `RunStatus.topologies`. */
  readonly #topologies: (TopologyCode & {
    readonly detector: EndDetector;
    readonly windows: OpenWindows;
    readonly acks: AckWatch;
  })[] = [];
  #java: ChildChannel<LocalJvm, LocalListener> | null = null;
  /** Resolves when a new status arrives or the run ends. */
  #changed = Promise.withResolvers<void>();
  #exitCode: number | null | undefined;
  #status: RunStatus | null = null;
  #orderedTickRounds = 0;
  #hasWarnedOfNeed = false;
  /** The components whose stalled call the user has been warned of. */
  readonly #stalled = new Set<string>();
  #closeError: StormLabError | null = null;

  constructor(options: JavaRunOptions) {
    const { fs, random } = options.runtime;
    this.#options = options;
    this.#log = new LocalLog(options.isOwnLogger);
    this.#folder = `${fs.temporaryDirectory}/storm-lab-${random.uint32().toString(16)}`;
    this.#scope = new Scope(options.runtime);
    this.#scope.defer(options.onStopped);
    this.#scope.signal.addEventListener("abort", () => this.#changed.resolve());
  }

  /**
   * Resolves when a topology has a worker. Returns null after `stop`, or if the program submits none.
   * Throws SL-JAR-FAILED.
   */
  async run(): Promise<LocalRun | null> {
    if (this.#java === null) {
      await this.start();
      await this.startProgram(null);
    }
    await this.#waitForTopology();
    if (this.#scope.signal.aborted) return null;
    const [code] = this.#topologies;
    if (code === undefined || this.#status?.topologies[0] === undefined) {
      const reason = describeNoTopology(this.#program.run.mainClass);
      this.#options.onEnding({ kind: "end", isComplete: false, reason });
      return null;
    }
    const { ownClasses } = this.#program.code;
    const getFirst = () => must(this.#status?.topologies[0], "the status of the first topology");
    return {
      name: parseTopologyName(getFirst().id),
      workers: 1,
      warnings: listUnconnectedBolts(code, ownClasses),
      conf: code.conf,
      flow: listFlow(code),
      describeGraph: () => describeGraph(code.topology),
      names: nameComponents(code.topology),
      completed: this.#waitForCompletion(),
      open: async () => {},
      describePending: () => ({ en: "the Java program", zh: "Java 程序" }),
      report: async (results) => {
        // Request a fresh status, because the last periodic one may miss the activity just before Ctrl-C.
        const { channel } = must(this.#java, "the JVM of a run");
        const sent = Promise.allSettled(results && !this.hasEnded ? [channel.call.sendStatus()] : []);
        await withTimeout<unknown>(this.#options.runtime.timers, statusMs, sent, () => {});
        return buildReport(getFirst(), this.#log.lateTuples, this.#status?.topologies.length === 1);
      },
      fail: () => {},
      stop: () => this.stop(),
    };
  }

  get hasEnded(): boolean {
    return this.#exitCode !== undefined;
  }

  /** The tuples that the program's windowed bolts have dropped as late. */
  get lateLoss(): Loss {
    const tasks = (this.#status?.topologies ?? []).flatMap(({ executors }) => listWindowTasks(executors));
    return { kind: "late-tuples", count: this.#log.lateTuples, jump: findTimestampJump(tasks, this.#log.lastLateMs) };
  }

  /** Throws SL-WINDOW-OVERTAKEN. */
  checkWindows(): void {
    for (const topology of this.#status?.topologies ?? []) requireNoneOvertaken(listEvidence(topology));
  }

  /**
   * Describes the first missing server or file in the program's output, or else its first exception. Null if neither.
   */
  async describeFirstProblem(): Promise<Text | null> {
    const need = await this.#findUnmetNeed();
    const { firstException: exception, firstSite } = this.#log.output;
    const { foreseen = null } = this.#program.run;
    if (need !== null) return appendSentence(formatNeedWarning(need, "local"), need.kind === "file" ? null : foreseen);
    if (exception === null) return foreseen;
    const place = firstSite === undefined ? "" : ` (${firstSite})`;
    const printed = {
      en: `an exception was printed during the run, so the results may be incomplete. The first exception was ${exception}${place}`,
      zh: `运行期间出现过异常，结果可能不完整。第一个异常是 ${exception}${place}`,
    };
    return appendSentence(printed, foreseen);
  }

  /** Tells the JVM to call `main`. `program` is needed only if the JVM was started without one. */
  async startProgram(program: LocalProgram | null): Promise<void> {
    const zooKeeperPort = await this.#scope.start(() => this.#serveComponents());
    this.#java?.channel.notify.start(zooKeeperPort, program);
  }

  /** See `LocalJvm.rehearse`. */
  rehearse(): void {
    this.#java?.channel.notify.rehearse();
  }

  /** Starts Java, which then waits for `startProgram`. */
  start(): Promise<void> {
    const { runtime, java, argsWith, hasDaemons, workingFolder } = this.#options;
    const folder = this.#folder;
    return this.#scope.start(async () => {
      this.#scope.defer(() => runtime.fs.remove(folder));
      const { env, flags: ofFolder } = await prepareRunFolder(runtime, folder, logging);
      const flags = [
        ...ofFolder,
        `-Dstorm.local.sleeptime=${ttlSecs}`,
        `-Dstorm-lab.run.folder=${folder}`,
        ...(hasDaemons ? [`-Dstorm.local.zookeeper=127.0.0.1:${await this.#serveZooKeeper()}`] : []),
      ];
      this.#java = await launchJvm<LocalJvm, LocalListener>(runtime, this.#scope, {
        role: "local",
        program: java,
        args: argsWith(flags),
        env,
        cwd: workingFolder ?? ".",
        output: "talk",
        inSession: true,
        handlers: {
          onTopology: (encoded, conf) => this.#addTopology(StormTopology.decode(Buffer.from(encoded, "base64")), conf),
          onStatus: (status) => {
            this.#status = decodeStatus(status);
            this.#changed.resolve();
          },
        },
        onOutput: (stream, line) => this.#handleOutput(stream, line),
      });
      void this.#java.child.exited.then(({ code }) => {
        this.#exitCode = code;
        this.#changed.resolve();
        for (const line of this.#traces.end()) this.#options.onOutput("stderr", line);
      });
      this.#scope.defer(() => this.#endJava());
    });
  }

  /** Closes the components and stops the JVM. Returns SL-CLOSE-LATE or SL-JAR-FAILED if closing failed. Idempotent. */
  async stop(): Promise<StormLabError | null> {
    await this.#scope.close();
    return this.#closeError;
  }

  /**
   * Waits until a topology has a worker. The wait continues for a while after `main` returns, because a daemon or
   * another thread of the program may still start one.
   */
  async #waitForTopology(): Promise<void> {
    const { runtime, hasDaemons, describeProgram } = this.#options;
    const threadMs = describeProgram().isSelfContained ? 0 : idleMs;
    const lateMs = hasDaemons ? stretchTimeout(runtime.timers, sourceMs) : threadMs;
    let returnedMs: number | undefined;
    await this.#watch(({ topologies, hasReturned, timeMs }) => {
      if (hasReturned) returnedMs ??= timeMs;
      return topologies.length > 0 || (returnedMs !== undefined && timeMs - returnedMs >= lateMs);
    });
  }

  /**
   * Rejects with SL-JAR-FAILED if the program or a worker has failed, with SL-JAR-NO-TUPLES if no spout has emitted,
   * and with SL-MEMORY-FULL, SL-TUPLES-STUCK or SL-TUPLES-UNACKED.
   */
  async #waitForCompletion(): Promise<void> {
    let endings = null as Ending[] | null;
    await this.#watch((status) => {
      this.#warnOfStalls(listStalledCalls(status).filter((call) => call.isOverdue || call.holdsOnlyAcks));
      this.#watchAcks(status);
      const stays = this.#options.staying?.observe(status) === true;
      endings = status.hasReturned && !stays ? this.#advance(status) : null;
      return endings !== null;
    });
    if (this.#scope.signal.aborted) return;
    // A program that has ended its own topology gets only the warning, because it has chosen not to wait for acks.
    for (const [index, { acks }] of this.#topologies.entries())
      if (this.#status?.topologies[index]?.isKilled === false) acks.requireAcks();
    const hasTuples = this.#status?.topologies.some((each) => countActivity(each).spoutEmits > 0) === true;
    const calls = listStalledCalls(must(this.#status, "the last status"));
    const stuck = findStuckError(calls, endings ?? []);
    // The ending would say that nobody has acked the tuples, but it is the spout that has not read its acks.
    if (calls.some(({ error, holdsOnlyAcks }) => holdsOnlyAcks && error === stuck)) throw stuck;
    for (const ending of new Set(endings)) if (hasTuples || !ending.isComplete) this.#options.onEnding(ending);
    if (!hasTuples)
      throw noTuplesError(this.#log.firstWarning, await this.#findUnmetNeed(), this.#program.run.foreseen);
    if (stuck !== null) throw stuck;
    this.checkWindows();
    this.#warnOfStalls(calls);
  }

  #watchAcks({ topologies, timeMs }: RunStatus): void {
    for (const [index, status] of topologies.entries()) {
      const found = this.#topologies[index]?.acks.observe(countActivity(status), timeMs, () => listEvidence(status));
      if (found != null) this.#options.onWarning(formatAckWarning(found));
    }
  }

  #warnOfStalls(calls: readonly StalledCall[]): void {
    for (const { componentId, error } of calls) {
      if (!this.#stalled.has(componentId)) this.#options.onWarning(error.messages.what);
      this.#stalled.add(componentId);
    }
  }

  /** Advances the end detection of each topology. Returns null while any topology is still running. */
  #advance({ topologies, timeMs, tickRounds, timers }: RunStatus): Ending[] | null {
    const running = topologies.filter(({ isKilled, hasWorkers }) => hasWorkers || !isKilled);
    const endings: Ending[] = [];
    for (const status of running) {
      const { detector, windows, acks, topology, conf } = must(
        this.#topologies[topologies.indexOf(status)],
        "the code of a topology",
      );
      // The spouts of a killed topology are no longer polled.
      const activity = { ...countActivity(status), ...(status.isKilled ? { emptyCalls: [] } : {}) };
      if (acks.finding?.isCertain === true) activity.pending = 0;
      const step = detector.observe(activity, timeMs, tickRounds < this.#orderedTickRounds, timers);
      const inEventTime = listWindowTasks(status.executors).map(({ componentId }) => componentId);
      const open = status.isKilled ? null : windows.observe(activity.components, inEventTime, timeMs);
      if (step.kind === "end" && open !== "due")
        endings.push(open === null || !step.isComplete ? step : { kind: "end", isComplete: false, reason: open });
      if (step.kind === "poll") this.#java?.channel.notify.pollSpouts(emptyCallsMin);
      if (step.kind !== "ticks") continue;
      this.#orderedTickRounds++;
      this.#java?.channel.notify.sendLastTicks(status.id, planLastTicks(topology, conf));
    }
    if (endings.length < running.length) return null;
    return endings.filter(({ isComplete }, index) => !isComplete || running[index]?.isKilled === false);
  }

  /**
   * Calls `isDone` with each status until it returns true, the JVM exits or the run is stopped. Throws SL-JAR-FAILED.
   */
  async #watch(isDone: (status: RunStatus) => boolean): Promise<void> {
    const { runtime } = this.#options;
    const { signal } = this.#scope;
    while (!signal.aborted && !this.#isOver) {
      await this.#changed.promise;
      this.#changed = Promise.withResolvers();
      if (signal.aborted || this.#isOver) break;
      const status = must(this.#status, "the new status");
      await this.#warnOfNeed();
      if (!status.isExiting && isDone(status)) break;
    }
    if (this.#log.isHalting) {
      const ended = Promise.race([this.#java?.child.exited, waitForAbort(signal)]);
      await withTimeout(runtime.timers, stretchTimeout(runtime.timers, haltMs), ended, () => {});
    }
    if (signal.aborted) return;
    if (this.#log.hasFatalCause) throw await this.#endForCause();
    const code = this.#exitCode === 0 ? undefined : this.#exitCode;
    if (code !== undefined || this.#log.isHalting) throw await this.#explain(code === undefined ? 1 : code);
  }

  /** Ends the JVM first, because the details of a full heap or a dead subprocess may come later in its output. */
  async #endForCause(): Promise<StormLabError> {
    const wait = {
      what: "the component with a full heap",
      intervalMs: 100,
      timeoutMs: closeMs,
      signal: this.#scope.signal,
    };
    await waitFor(this.#options.runtime, wait, () => this.hasEnded || this.#log.fullHeap?.component !== null);
    await this.#endJava();
    const { fullHeap, subprocesses } = this.#log;
    if (fullHeap === null) return must(subprocesses.explain(), "the error of a subprocess");
    if (this.#status === null) return this.#explain(1);
    return javaHeapError(this.#status.heapMb, fullHeap.component, null);
  }

  get #program(): Program {
    return this.#options.describeProgram().program;
  }

  #explain(exitCode: number | null): Promise<StormLabError> {
    return this.#program.explain(this.#log.output.summarize(exitCode));
  }

  get #isOver(): boolean {
    return this.hasEnded || this.#log.isHalting || this.#log.hasFatalCause;
  }

  async #findUnmetNeed(): Promise<UnmetNeed | null> {
    const { runtime, workingFolder } = this.#options;
    const need = this.#log.output.needs.first;
    return need && addSameNameFile(runtime.fs, workingFolder, need);
  }

  /** Warns about a missing server or file right away, because a program that keeps retrying may never exit. */
  async #warnOfNeed(): Promise<void> {
    const need = this.#hasWarnedOfNeed ? null : await this.#findUnmetNeed();
    if (need === null) return;
    this.#hasWarnedOfNeed = true;
    this.#options.onWarning(formatNeedWarning(need, "local"));
  }

  #addTopology(topology: StormTopology, conf: TopologyCode["conf"]): void {
    const { program, isSelfContained } = this.#options.describeProgram();
    const stallMs = 1000 * getStallSecs(conf);
    const detector = new EndDetector(
      outlineBolts(topology, conf),
      isSelfContained,
      stallMs,
      program.code.ownClassNames,
    );
    const acks = new AckWatch(() => listWatchedBolts({ topology, conf }, program.code.ownClasses), isSelfContained);
    this.#topologies.push({ topology, conf, detector, windows: new OpenWindows(listSlides(topology)), acks });
  }

  async #endJava(): Promise<void> {
    const { runtime } = this.#options;
    const { child, channel } = must(this.#java, "the JVM of a run");
    try {
      if (this.hasEnded || this.#topologies.length === 0 || this.#log.fullHeap !== null) return;
      this.#log.isClosing = true;
      // The call rejects if the JVM exits. The reason is then in its output.
      const settled = Promise.allSettled([channel.call.closeWorkers()]).then(() => true);
      const isInTime = await withTimeout(runtime.timers, stretchTimeout(runtime.timers, closeMs), settled, () => false);
      if (!isInTime)
        this.#closeError = closeTimeoutError({ en: "a Java spout or bolt", zh: "一个 Java 组件" }, closeMs);
      else if (this.hasEnded && hasFailedToClose(this.#log.output.errors.text))
        this.#closeError = await this.#explain(1);
    } finally {
      child.signal("SIGKILL");
      await child.exited;
    }
  }

  #handleOutput(stream: "stdout" | "stderr", line: string): void {
    const { onOutput, onOpenPort, onWarning } = this.#options;
    if (line.startsWith(`${mark}Starting inprocess zookeeper at port `)) onOpenPort(Number(/\d+/.exec(line)?.[0]));
    const connection = describeAgentLine(line);
    if (stream === "stdout" || connection !== null) {
      const { needs } = this.#log.output;
      needs.add(line);
      if (connection === null) onOutput(stream, line);
      else {
        this.#options.onConnection?.(connection);
        for (const text of this.#routeWarnings.listNew(needs.routes)) onWarning(text);
      }
      return;
    }
    for (const logged of this.#log.add(line)) {
      const hadFolded = this.#traces.hasFolded;
      const shown = this.#traces.add(logged);
      if (this.#traces.hasFolded && !hadFolded) onWarning(foldedTraces);
      for (const each of shown) onOutput(stream, each);
    }
    if (this.#isOver) this.#changed.resolve();
  }

  /** Starts ZooKeeper if components such as Trident's store their offsets there. Returns its port, or null. */
  async #serveComponents(): Promise<number | null> {
    const { hasDaemons, describeProgram } = this.#options;
    if (hasDaemons || describeProgram().isSelfContained) return null;
    const port = await this.#serveZooKeeper();
    // The JVM started first, but it must also stop first, because its components need ZooKeeper while they close.
    this.#scope.defer(() => this.#endJava());
    return port;
  }

  /** Starts a ZooKeeper server on loopback for Storm's local mode, and returns its port. */
  async #serveZooKeeper(): Promise<number> {
    const { runtime } = this.#options;
    const { readZooConfig, startServer } = await loadZooKeeperServer();
    const file = `${this.#folder}/zoo.cfg`;
    const lines = ["tickTime=2000", `dataDir=${this.#folder}/zookeeper`, "clientPort=0", "clientPortAddress=127.0.0.1"];
    lines.push(`maxSessionTimeout=${breakpointSecsMax * 1000}`);
    await runtime.fs.writeFile(file, Buffer.from(`${[...lines, "admin.enableServer=false"].join("\n")}\n`));
    const server = await startServer(runtime, await readZooConfig(runtime, file));
    this.#scope.defer(() => server.stop());
    return server.clientPort ?? 0;
  }
}
