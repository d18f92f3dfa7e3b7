/**
 * Finds the last lines that each task has printed since its worker started. storm-lab's workers and Apache Storm's log
 * in the same form: `2026-01-31 12:00:00.000 LOGGER count-executor[3, 4] [INFO] text`. This code is pure.
 */
import { compareText, truncateText } from "../../platform/base/index.ts";
import type { TaskOutput } from "./types.ts";

const linesMax = 10;
const lineCharactersMax = 500;
const outputsMax = 64;

const head = /^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3}) (\S+) (.{1,300}?) \[(TRACE|DEBUG|INFO|WARN|ERROR)\] ?/;
const workerStart = "Launching worker for ";
const executor = /-executor\[(\d+), (\d+)\]$/;
/** The prefix that both kinds of worker add to the log lines of a multilang component. */
const shellLog = /^ShellLog pid:\d+, name:(\S+)(?: exitCode:-?\d+, errorString:\S*)? ?/;
/**
 * Matches the loggers of Storm and its libraries, as Log4j abbreviates them (`%c{1.}`). Excludes storm-starter, the
 * testing classes and Trident's debug classes, whose purpose is to print.
 */
const stormLogger =
  /^o\.a\.s\.(?!(?:s\.(?:[bst]\.)?(?!Shell|Checkpoint|Serialization|State)[A-Z]|t\.Test|t\.o\.b\.Debug|f\.w\.b\.LogInfoBolt))/;
/**
 * Loggers whose warnings are useful but whose INFO lines are noise: Kafka's client, which logs every setting and seek,
 * and storm-lab's connection agent.
 */
const chattyLogger = /^(o\.a\.k\.|s\.s\.ConnectionHooks$)/;

type Output = TaskOutput & { readonly lines: TaskOutput["lines"][number][] };

export class PrintedLines {
  readonly #outputs = new Map<string, Output>();
  /** The current log entry, to which lines without a timestamp belong. */
  #open: { readonly output: Output; readonly time: string } | null = null;

  /** Parses the next line of the log. */
  add(line: string): void {
    const [prefix, time = "", logger = "", thread = "", level = ""] = head.exec(line) ?? [];
    let text = line;
    if (prefix !== undefined) {
      const [shellPrefix = "", component = null] = shellLog.exec(line.slice(prefix.length)) ?? [];
      const [, first, last] = executor.exec(thread) ?? [];
      const tasks = first === undefined ? null : ([Number(first), Number(last)] as const);
      const isPrinted = component !== null || isUserOutput(logger, level, tasks !== null);
      // A task that returns to this slot has printed later lines elsewhere.
      if (!isPrinted && line.startsWith(workerStart, prefix.length)) this.#outputs.clear();
      const output = isPrinted ? this.#getOutput(component, tasks) : null;
      this.#open = output === null ? null : { output, time };
      text = line.slice(prefix.length + shellPrefix.length);
    }
    if (this.#open === null || text.trim() === "") return;
    const { lines } = this.#open.output;
    lines.push({ time: this.#open.time, text: truncateText(text.trimEnd(), lineCharactersMax) });
    if (lines.length > linesMax) lines.shift();
  }

  /** Call it when a part of the log was skipped. */
  skip(): void {
    this.#open = null;
  }

  /** `component` is null for most tasks, because the log does not contain it. */
  list(): TaskOutput[] {
    const outputs = [...this.#outputs.values()].filter(({ lines }) => lines.length > 0);
    return outputs.map((output) => ({ ...output, lines: [...output.lines] }));
  }

  #getOutput(component: string | null, tasks: TaskOutput["tasks"]): Output | null {
    const key = tasks === null ? `component ${component ?? ""}` : `tasks ${tasks[0]} ${tasks[1]}`;
    if (!this.#outputs.has(key) && this.#outputs.size < outputsMax)
      this.#outputs.set(key, { component, tasks, lines: [] });
    return this.#outputs.get(key) ?? null;
  }
}

/**
 * Sorts the outputs of all workers by task. Lines without a task come from several workers, and are merged by
 * timestamp.
 */
export function joinOutputs(outputs: readonly TaskOutput[]): TaskOutput[] {
  const unnamed = Map.groupBy(
    outputs.filter(({ tasks }) => tasks === null),
    ({ component }) => component,
  );
  const joined = [...unnamed].map(([component, own]): TaskOutput => {
    const lines = own.flatMap((output) => output.lines).sort((a, b) => compareText(a.time, b.time));
    return { component, tasks: null, lines: lines.slice(-linesMax) };
  });
  const getOrder = ({ tasks }: TaskOutput) => tasks?.[0] ?? 0;
  return [...outputs.filter(({ tasks }) => tasks !== null).sort((a, b) => getOrder(a) - getOrder(b)), ...joined];
}

/**
 * Returns true if a log entry comes from user code. In storm-lab's workers, components use the `worker` logger, so its
 * entries count if a task wrote them and they are not errors.
 */
function isUserOutput(logger: string, level: string, isInTask: boolean): boolean {
  if (level === "INFO" && chattyLogger.test(logger)) return false;
  return logger === "worker" ? isInTask && level !== "ERROR" : !stormLogger.test(logger);
}
