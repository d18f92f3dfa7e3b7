/**
 * Finds a dead subprocess and its own last error in the log of a local run. In local mode, Storm's ShellBolt does not
 * halt when its subprocess has ended, but logs that in an endless loop. This code is pure.
 */

import { formatJavaException, readJavaException } from "../../../java/diagnose/java-exception.ts";
import { adviseStorm2Change, jarFailedError } from "../../../java/index.ts";
import {
  ErrorLineFinder,
  findSubprocessError,
  isSubprocessEnd,
  type StormLabError,
} from "../../../platform/base/index.ts";

/** An error that one of Apache's classes has logged. */
export interface ErrorEvent {
  readonly thread: string;
  /** The component that the thread or the message names, or null. */
  readonly component: string | null;
  /** The log line, followed by the stack trace. */
  readonly text: string;
}

const diedLine = /^\S+ Shell(?:Bolt|Spout) \[ERROR\] Halting process: .*? Command: \[(.*?)\], ProcessInfo /s;
const logLine = /^\d\d:\d\d:\d\d (\S+) \[[A-Z]+\] (.*)/;
/** A script may report an error for each tuple. Only this many different ones are shown. */
const reportsMax = 20;

export class SubprocessLog {
  /** The first sign that a subprocess has died. */
  #death: ErrorEvent | null = null;
  /** The last error that a subprocess has sent as a message, by the thread that has read it. */
  readonly #reported = new Map<string, string>();
  readonly #shownReports = new Set<string>();
  /** The output of each logger. Storm logs the standard error of a subprocess under the id of its component. */
  readonly #outputs = new Map<string, ErrorLineFinder>();
  #output: ErrorLineFinder | null = null;
  #lastError = "";

  get hasDeath(): boolean {
    return this.#death !== null;
  }

  /** Takes a line that is not part of an `ErrorEvent`. */
  addLine(line: string): void {
    const [, logger, message = line] = logLine.exec(line) ?? [];
    if (logger !== undefined) {
      this.#output = this.#outputs.get(logger) ?? new ErrorLineFinder();
      this.#outputs.set(logger, this.#output);
    }
    this.#output?.add(message);
  }

  /** Returns true if the event is to be shown. `isClosing`: Storm is closing its component, and ends the subprocess. */
  addError(event: ErrorEvent, isClosing: boolean): boolean {
    const { thread, component, text } = event;
    this.#output = null;
    if (text.includes("Shell Process Exception: ")) return this.#addReport(event);
    // A ShellBolt logs each failure a second time, without its name.
    if (component === null) return !this.hasDeath && !text.includes("\tat org.apache.storm.task.ShellBolt$");
    if (!diedLine.test(text) && !isSubprocessEnd(text)) return !this.hasDeath;
    const isFirst = !isClosing && !this.hasDeath;
    if (isFirst) this.#death = event;
    if (component === this.#death?.component)
      this.#lastError ||= findSubprocessError(text) || (this.#reported.get(thread) ?? "");
    // The script's own stack trace says at which line it has failed.
    return isFirst && findSubprocessError(text) !== "";
  }

  /** Returns SL-JAR-FAILED, or null if no subprocess has died. Its last error may be logged after its death. */
  explain(): StormLabError | null {
    if (this.#death === null) return null;
    const { component, text } = this.#death;
    const command = diedLine.exec(text)?.[1]?.replaceAll(", ", " ");
    const suffix = command === undefined ? "" : ` (${command})`;
    const what = {
      en: `the subprocess of component "${component}" failed${suffix}`,
      zh: `组件“${component}”的子进程运行失败${suffix}`,
    };
    const cause = readJavaException(text).at(-1);
    const change = cause && adviseStorm2Change(cause);
    if (change !== undefined) return jarFailedError({ what, why: change.why, hint: change.hint });
    // Storm also gives up on a live subprocess, if that is silent or breaks the protocol.
    const last = isSubprocessEnd(text)
      ? this.#lastError || this.#outputs.get(component ?? "")?.text
      : cause && formatJavaException(cause);
    return jarFailedError({
      what,
      why: last
        ? { en: `last error: ${last}`, zh: `最后一条错误：${last}` }
        : { en: "the log contains no error from the subprocess", zh: "日志中没有该子进程输出的错误" },
      hint: { en: "fix the component's script and run the command again", zh: "请修复该组件的脚本，然后重新运行命令" },
    });
  }

  #addReport({ thread, text }: ErrorEvent): boolean {
    const error = findSubprocessError(text);
    this.#reported.set(thread, error);
    if (this.#shownReports.has(error) || this.#shownReports.size >= reportsMax) return false;
    this.#shownReports.add(error);
    return true;
  }
}
