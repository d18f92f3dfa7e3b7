/** Decides which lines of Java's log a local run shows. This code is pure. */

import { findComponentInLog, formatJavaException, readJavaException } from "../../../java/diagnose/java-exception.ts";
import { ProgramOutput } from "../../../java/index.ts";
import { lateTimestampPattern, lateTupleMessage, offsetResetPattern } from "../../../software/apache/log-files.ts";
import { isJavaHeapFull } from "../../conf/index.ts";
import { SubprocessLog } from "./subprocess-log.ts";

/** The prefix of the log lines that this process must parse. */
export const mark = "storm-lab: ";
/** The rate limit for the tuple log lines of `topology.debug`. */
export const debugLimit = { lines: 100, seconds: 10 } as const;

const warningsMax = 20;
/** Replaces line breaks, so that each log event is one line. */
const lineBreak = "\u2424";
const linePattern = "%d{HH:mm:ss} %c{1} [%p] %msg%n";
/** Storm stops its threads by interrupting them. A thread that is busy at that moment logs a harmless error. */
const interruptedEvent = /InterruptedException|ClosedByInterruptException|InterruptedIOException/;
/** These lines enclose an error of an `org.apache` logger. The first ends with the name of the thread. */
const errorStart = `${mark}error in `;
const errorEnd = `${mark}end of error`;
/** Java keeps 1,024 frames of an exception, and of each of its causes. */
const errorLinesMax = 10_000;
/**
 * Matches emitted and received tuples, except on the acker, tick, metrics, checkpoint and Trident coordinator streams.
 */
const debugEvent = "(?s)(Emitting|Processing received) (?!.*([= ]__(ack|system|metrics)|stream[=:] ?[$]|; [$])).*";
/** Kafka clients up to 0.10 log connection failures only at debug level. */
const connectEvent = "(?s).*(Connection with .* disconnected|Error connecting to node).*";
const eventLayout = `<PatternLayout charset="UTF-8" alwaysWriteExceptions="false"
        pattern="${mark}event %p %c %replace{${linePattern}%ex}{\\R}{${lineBreak}}%n"/>`;
const apacheAppenders = '<appender-ref ref="ERRORS" level="error"/><appender-ref ref="EVENTS"/>';

/** Older Kafka clients log dozens of lines at startup, so they are filtered like the `org.apache` loggers. */
const oldKafkaLoggers = ["kafka", "storm.kafka", "org.I0Itec"].map(
  (name) => `<logger name="${name}" level="info" additivity="false">${apacheAppenders}</logger>`,
);

/** Formats a logger that uses `appenders` in addition to the appenders of all `org.apache` loggers. */
function formatLogger(name: string, appenders: readonly string[], level = "info"): string {
  const own = appenders.map((appender) => `<appender-ref ref="${appender}"/>`).join("");
  return `<logger name="org.apache.${name}" level="${level}" additivity="false">
      ${own}<appender-ref ref="ERRORS" level="error"/><appender-ref ref="EVENTS" level="warn"/>
    </logger>`;
}

/** The Log4j configuration. Errors of `org.apache` loggers are shown, and `LocalLog` filters their other events. */
export const logging = `<configuration>
  <appenders>
    <Console name="SHOWN" target="SYSTEM_ERR"><PatternLayout pattern="${linePattern}"/></Console>
    <Console name="ERRORS" target="SYSTEM_ERR">
      <PatternLayout alwaysWriteExceptions="false" pattern="${errorStart}%t%n${linePattern}%ex${errorEnd}%n"/>
    </Console>
    <Console name="EVENTS" target="SYSTEM_ERR">
      <ThresholdFilter level="error" onMatch="DENY" onMismatch="ACCEPT"/>
      ${eventLayout}
    </Console>
    <Console name="CONNECTS" target="SYSTEM_ERR">
      <Filters>
        <ThresholdFilter level="info" onMatch="DENY" onMismatch="NEUTRAL"/>
        <RegexFilter regex="${connectEvent}" onMatch="ACCEPT" onMismatch="DENY"/>
      </Filters>
      ${eventLayout}
    </Console>
    <Console name="TUPLES" target="SYSTEM_ERR">
      <Filters>
        <RegexFilter regex="${debugEvent}" onMatch="NEUTRAL" onMismatch="DENY"/>
        <BurstFilter level="info" maxBurst="${debugLimit.lines}" rate="${debugLimit.lines / debugLimit.seconds}"/>
      </Filters>
      <PatternLayout pattern="${linePattern}"/>
    </Console>
    <Console name="LOADS" target="SYSTEM_ERR">
      <RegexFilter regex="Loading executor tasks .*" useRawMsg="true" onMatch="ACCEPT" onMismatch="DENY"/>
      ${eventLayout}
    </Console>
    <Console name="TOLD" target="SYSTEM_ERR"><PatternLayout pattern="${mark}%replace{%msg}{\\s+}{ }%n"/></Console>
  </appenders>
  <loggers>
    <logger name="org.apache" level="info" additivity="false">${apacheAppenders}</logger>
    ${oldKafkaLoggers.join("")}
    <logger name="org.apache.storm.shade" level="error"/>
    <logger name="org.apache.storm.daemon" level="warn"/>
    <logger name="org.apache.storm.executor" level="warn"/>
    <logger name="org.apache.storm.executor.error" level="error" additivity="false"><appender-ref ref="ERRORS"/></logger>
    <logger name="org.apache.storm.executor.ExecutorShutdown" level="info"/>
    <logger name="org.apache.storm.metricstore" level="off"/>
    <!-- A worker measures itself through cgroups, and warns if the machine has none. -->
    <logger name="org.apache.storm.metrics2.cgroup" level="off"/>
    <logger name="org.apache.storm.container.cgroup" level="off"/>
    <!-- Curator logs an error when Storm closes a client that has only just connected. -->
    <logger name="org.apache.storm.shade.org.apache.curator.framework.imps" level="off"/>
    <logger name="org.apache.storm.LocalCluster" level="info" additivity="false"><appender-ref ref="TOLD"/></logger>
    <logger name="org.apache.storm.zookeeper.Zookeeper" level="info" additivity="false"><appender-ref ref="TOLD"/></logger>
    ${formatLogger("storm.executor.Executor", ["TUPLES", "LOADS"])}
    ${formatLogger("storm.daemon.Task", ["TUPLES"])}
    ${formatLogger("kafka.common.network.Selector", ["CONNECTS"], "debug")}
    ${formatLogger("kafka.clients.NetworkClient", ["CONNECTS"], "debug")}
    <root level="info"><appender-ref ref="SHOWN"/></root>
  </loggers>
</configuration>
`;

/** These parts of Storm run the cluster. They log warnings even in healthy runs, which the user cannot act on. */
const clusterParts = [
  ...["daemon.nimbus", "daemon.supervisor", "daemon.metrics", "nimbus", "blobstore", "localizer", "cluster"],
  ...["zookeeper", "security", "container", "validation", "metric", "executor.ExecutorShutdown"],
  ...["utils.Utils", "utils.NimbusClient", "utils.ServerUtils", "utils.VersionInfo"],
];
const eventLine = new RegExp(`^${mark}event (\\w+) (\\S+) (.*)$`, "s");
const problemLine = /^\d\d:\d\d:\d\d (\S+ \[(?:WARN|ERROR)\] .*)/;
/**
 * Storm logs this before it halts the JVM. The shutdown hooks then remove the topology, seconds before there is an exit
 * code.
 */
const haltLine = /^\d\d:\d\d:\d\d Utils \[ERROR\] Halting process: /;
const executorLine = /^\S+ Executor\w* \[INFO\] (Loading executor tasks|Shutting down executor) (.*):(\[.*\])/;
const lateLine = new RegExp(String.raw`^\S+ WindowedBoltExecutor \[INFO\] ${lateTupleMessage}`);

export class LocalLog {
  /** The number of tuples that windowed bolts have dropped as late. */
  lateTuples = 0;
  /** The timestamp of the last of them. */
  lastLateMs = Number.NaN;
  /** The first warning, error or exception that was shown, without its time. */
  firstWarning: string | null = null;
  /** True once Storm has begun to halt the JVM because a worker or daemon died. */
  isHalting = false;
  /** True once the components are closing. Libraries then log a warning for each closed connection. */
  isClosing = false;
  /** Analyzes the output for missing servers and files, including library events that are not shown. */
  readonly output = new ProgramOutput();
  readonly subprocesses = new SubprocessLog();
  /** Set once Java has run out of heap, with the first component in whose thread that has happened. */
  fullHeap: { readonly component: string | null } | null = null;
  /** The components that Storm has begun to close, also if the program itself has ended their topology. */
  readonly #closed = new Set<string>();
  /** The number of running executors by their name in a thread, such as `count-executor[2, 2]`, in all topologies. */
  readonly #running = new Map<string, number>();
  /** The error that is being read. */
  #error: { readonly thread: string; readonly lines: string[] } | null = null;
  #isInInterruption = false;
  readonly #warnings = new Set<string>();
  readonly #isOwnLogger: (name: string) => boolean;

  constructor(isOwnLogger: (name: string) => boolean) {
    this.#isOwnLogger = isOwnLogger;
  }

  /** True after a full heap or a dead subprocess. The run cannot succeed then, although the JVM may continue. */
  get hasFatalCause(): boolean {
    return this.fullHeap !== null || this.subprocesses.hasDeath;
  }

  /** Takes a line of Java's standard error, and returns the lines to show for it. */
  add(line: string): string[] {
    if (isJavaHeapFull(line))
      this.fullHeap = { component: this.fullHeap?.component ?? findComponentInLog(this.#error?.thread ?? line) };
    // The program may have left its last line unfinished.
    const [unfinished = "", thread] = line.split(errorStart);
    if (thread !== undefined) {
      const shown = [...this.#endError(), ...(unfinished === "" ? [] : this.#show(unfinished))];
      this.#error = { thread, lines: [] };
      return shown;
    }
    if (line === errorEnd) return this.#endError();
    if (line.startsWith(mark)) return this.#show(line);
    if (this.#error !== null) return this.#error.lines.push(line) < errorLinesMax ? [] : this.#endError();
    this.subprocesses.addLine(line);
    // Many programs print the exception with which Storm ends the sleep of a component that it closes.
    this.#isInInterruption = line.startsWith("\tat ")
      ? this.#isInInterruption
      : this.#closed.size > 0 && line.startsWith("java.lang.InterruptedException");
    return this.#isInInterruption ? [] : this.#show(line);
  }

  /** Shows the error that has been read, unless it only follows from closing a component or from an earlier error. */
  #endError(): string[] {
    if (this.#error === null) return [];
    const { thread, lines } = this.#error;
    this.#error = null;
    const text = lines.join("\n");
    const component = findComponentInLog(`${thread} ${lines[0]}`);
    const isRunning = (this.#running.get(thread.replace(/^Thread-\d+-/, "")) ?? 0) > 0;
    const isClosed = component !== null && this.#closed.has(component) && !isRunning;
    if (!this.subprocesses.addError({ thread, component, text }, isClosed)) return [];
    if (interruptedEvent.test(text) && !/^\S+ ReportError /.test(text)) return [];
    return isClosed && !haltLine.test(text) ? [] : lines.flatMap((line) => this.#show(line));
  }

  #show(line: string): string[] {
    const lines = line.startsWith(mark) ? this.#filterEvent(line) : [line];
    const [first = ""] = lines;
    if (!line.startsWith(mark)) this.#read(lines);
    const [exception = null] = readJavaException(first).map(formatJavaException);
    this.firstWarning ??= problemLine.exec(first)?.[1] ?? exception;
    if (!this.isClosing) this.output.noteException(first);
    for (const each of lines) this.output.errors.add(each);
    this.isHalting ||= haltLine.test(first);
    return lines;
  }

  /** Shows the program's own events in full, and each other kind of warning once, without its stack trace. */
  #filterEvent(line: string): string[] {
    const [, level, logger, text = ""] = eventLine.exec(line) ?? [];
    if (logger === undefined) return [];
    const [, step, component = "", tasks = ""] = executorLine.exec(text) ?? [];
    if (step !== undefined) this.#trackExecutor(component, tasks, step === "Shutting down executor");
    if (lateLine.test(text)) {
      this.lateTuples++;
      this.lastLateMs = Number(lateTimestampPattern.exec(text)?.[1]);
      return [];
    }
    const lines = text.split(lineBreak).slice(0, -1);
    const isCluster = clusterParts.some((part) => `${logger}.`.startsWith(`org.apache.storm.${part}.`));
    if (!isCluster) this.#read(lines);
    if (this.#isOwnLogger(logger)) return lines;
    const kind = (lines[0] ?? "").replaceAll(/\d+/g, "");
    const isNew = !this.#warnings.has(kind) && this.#warnings.size < warningsMax;
    const isWarning = level === "WARN" || offsetResetPattern.test(text);
    if (!isWarning || this.isClosing || isCluster || !isNew) return [];
    this.#warnings.add(kind);
    return lines.filter((each) => !each.startsWith("\t"));
  }

  #trackExecutor(component: string, tasks: string, isClosing: boolean): void {
    if (isClosing) this.#closed.add(component);
    else this.#closed.delete(component);
    const name = `${component}-executor${tasks}`;
    this.#running.set(name, Math.max(0, (this.#running.get(name) ?? 0) + (isClosing ? -1 : 1)));
  }

  /** Errors during Storm's halt are ignored, because they are not the cause. */
  #read(lines: readonly string[]): void {
    if (!this.isHalting) for (const line of lines) this.output.needs.add(line);
  }
}

/**
 * True if a logger in an Apache or Kafka package belongs to the program, and not to a library bundled in its jar, such
 * as the Kafka client. `classes` are the jar's classes, excluding Storm's.
 */
export function isOwnLogger(name: string, mainClass: string, classes: ReadonlySet<string>): boolean {
  const project = mainClass.split(".", 3).join(".");
  return classes.has(name) && (!/^org\.apache\.(?!storm\.)/.test(name) || name.startsWith(project));
}
