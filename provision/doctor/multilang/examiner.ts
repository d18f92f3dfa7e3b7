/** Runs one protocol exchange with a component's process, and records the problems. */

import { getErrorMessage, isStormLabError, truncateText } from "../../../src/platform/base/index.ts";
import {
  type ChildMessage,
  type Handshake,
  heartbeatStream,
  type TupleMessage,
} from "../../../src/platform/wire/multilang/index.ts";
import { type Runtime, waitFor } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { error, warning } from "../finding.ts";
import { ComponentProcess } from "./component-process.ts";
import { findError } from "./error-lines.ts";

export interface ComponentToExamine {
  /** The program and its arguments. */
  readonly argv: readonly string[];
  /** The working directory. */
  readonly folder: string;
  readonly tuple: readonly unknown[];
  /** Configuration for the component, in addition to the standard handshake keys. */
  readonly conf: Readonly<Record<string, unknown>>;
  /** The role that is tried first. */
  readonly role: ComponentRole;
  /** The timeout for each response. */
  readonly timeoutMs: number;
}

export type ComponentRole = "spout" | "bolt";

/** An interpreter first loads its libraries, so the first response takes longer. */
const startTimeoutFactor = 6;
/** Storm's Python adapter creates its pid file only after it has sent its pid. */
const pidFileTimeoutMs = 500;
const pollMs = 25;
const shownMax = 160;
const tupleId = "1";
/** The ids of the tasks that the component emits to. */
const taskIds = [1];

/** The outcome of waiting for a response. */
type WaitResult = "given" | "silence" | "ended" | "noise";

export class Examiner {
  readonly findings: Problem[] = [];
  readonly emitted: (readonly unknown[])[] = [];
  readonly #runtime: Runtime;
  readonly #component: ComponentToExamine;
  readonly #pidDir: string;
  readonly #command: string;
  /** The ids of tuples, or of a spout's messages, that were neither acked nor failed. */
  readonly #open = new Set<unknown>();
  /** The errors that the component reported through the multilang protocol. */
  readonly #errors: string[] = [];
  #lastSent = "";

  /** `pidDir` is an empty folder. */
  constructor(runtime: Runtime, component: ComponentToExamine, pidDir: string) {
    this.#runtime = runtime;
    this.#component = component;
    this.#pidDir = pidDir;
    this.#command = component.argv.join(" ");
  }

  /** Returns false if the component does not respond in this role, so that the other role should be tried. */
  async examine(role: ComponentRole): Promise<boolean> {
    await using child = await this.#start();
    if (child === null) return true;
    if (!(await this.#sendHandshake(child))) return true;
    const isRole = role === "bolt" ? await this.#testBolt(child) : await this.#testSpout(child);
    for (const text of this.#errors) {
      const { message, location } = findError(text) ?? { message: text, location: null };
      const values = { command: this.#command, error: truncateText(message, shownMax) };
      this.#find(warning("SL-DOCTOR-SHELL-ERROR", values, location ?? this.#component.folder));
    }
    return isRole;
  }

  async #start(): Promise<ComponentProcess | null> {
    const { argv, folder } = this.#component;
    try {
      return await ComponentProcess.start(this.#runtime, argv, folder, buildHandshake(this.#pidDir, this.#component));
    } catch (thrown) {
      const reason = isStormLabError(thrown) ? thrown.message : getErrorMessage(thrown);
      this.#find(error("SL-DOCTOR-SHELL-PROGRAM", { program: argv[0] ?? "", error: reason }, folder));
      return null;
    }
  }

  async #sendHandshake(child: ComponentProcess): Promise<boolean> {
    const timeoutMs = this.#component.timeoutMs * startTimeoutFactor;
    const received = await child.next(timeoutMs);
    const values = { command: this.#command };
    switch (received.kind) {
      case "ended":
        this.#find(error("SL-DOCTOR-SHELL-START", { ...values, status: received.status }, this.#describeError(child)));
        return false;
      case "noise":
        this.#reportNoise(child, received.text);
        return false;
      case "silence":
        if (received.rest !== "") this.#reportUnfinished(child, received.rest);
        else
          this.#find(
            error("SL-DOCTOR-SHELL-PID", { ...values, seconds: timeoutMs / 1000 }, this.#describeError(child)),
          );
        return false;
      case "message": {
        const { pid } = received.message as { readonly pid?: unknown };
        if (typeof pid === "number") await this.#waitForPidFile(pid);
        else
          this.#find(
            error(
              "SL-DOCTOR-SHELL-FIRST",
              { ...values, text: formatValue(received.message) },
              this.#describeError(child),
            ),
          );
        return typeof pid === "number";
      }
    }
  }

  async #testBolt(child: ComponentProcess): Promise<boolean> {
    const { tuple, timeoutMs } = this.#component;
    const alive = await this.#sendHeartbeat(child);
    if (alive !== "given") return alive === "noise";
    this.#open.add(tupleId);
    this.#send(child, { id: tupleId, comp: "source", stream: "default", task: 2, tuple } satisfies TupleMessage);
    const settled = await this.#waitForResponse(child, () => this.#open.size === 0);
    const values = { command: this.#command, tuple: formatValue(tuple), seconds: timeoutMs / 1000 };
    if (settled === "silence") this.#find(warning("SL-DOCTOR-SHELL-ACK", values, this.#describeError(child)));
    // The component may first send other messages about the tuple.
    if (settled === "given") await this.#sendHeartbeat(child);
    return true;
  }

  async #sendHeartbeat(child: ComponentProcess): Promise<WaitResult> {
    this.#send(child, { id: "0", comp: null, stream: heartbeatStream, task: -1, tuple: [] } satisfies TupleMessage);
    const alive = await this.#waitForResponse(child, ({ command }) => command === "sync");
    const values = { command: this.#command, seconds: this.#component.timeoutMs / 1000 };
    if (alive === "silence") this.#find(error("SL-DOCTOR-SHELL-HEARTBEAT", values, this.#describeError(child)));
    return alive;
  }

  async #testSpout(child: ComponentProcess): Promise<boolean> {
    const commands = ["activate", "next", "ack"] as const;
    const unanswered: string[] = [];
    for (const command of commands) {
      const [id] = this.#open;
      if (command === "ack" && id === undefined) continue;
      this.#send(child, { command, id: command === "ack" ? id : "" });
      const answer = await this.#waitForResponse(child, (message) => message.command === "sync");
      if (answer === "silence") unanswered.push(command);
      else if (answer !== "given") return answer === "noise" || command !== "activate";
    }
    const isSpout = unanswered.length < commands.length - 1 || this.emitted.length > 0;
    const values = { command: this.#command, commands: unanswered.join(", ") };
    const make = unanswered.includes("next") ? error : warning;
    if (unanswered.length > 0) this.#find(make("SL-DOCTOR-SHELL-SYNC", values, this.#describeError(child)));
    return isSpout;
  }

  #send(child: ComponentProcess, message: unknown): void {
    this.#lastSent = formatValue(message);
    child.send(message);
  }

  /** Handles messages until one satisfies `isGiven`. */
  async #waitForResponse(child: ComponentProcess, isGiven: (message: ChildMessage) => boolean): Promise<WaitResult> {
    const { clock } = this.#runtime;
    const endMs = clock.monotonicMs() + this.#component.timeoutMs;
    for (;;) {
      const received = await child.next(endMs - clock.monotonicMs());
      switch (received.kind) {
        case "message":
          this.#take(child, received.message);
          if (isGiven(received.message)) return "given";
          break;
        case "noise":
          this.#reportNoise(child, received.text);
          return "noise";
        case "silence":
          if (received.rest === "") return "silence";
          this.#reportUnfinished(child, received.rest);
          return "noise";
        case "ended": {
          const values = { command: this.#command, status: received.status, message: this.#lastSent };
          // The last reported error explains why the process exited.
          this.#find(error("SL-DOCTOR-SHELL-ENDED", values, this.#describeError(child, this.#errors.pop())));
          return "ended";
        }
      }
    }
  }

  #take(child: ComponentProcess, message: ChildMessage): void {
    const { command, id, tuple, anchors = [], task, need_task_ids, msg } = message;
    const unknown = [anchors].flat().some((anchor) => !this.#open.has(anchor));
    switch (command) {
      case "emit":
        if (!Array.isArray(tuple) || unknown) break;
        this.emitted.push(tuple);
        if (id !== undefined && id !== null) this.#open.add(id);
        if (need_task_ids !== false && (task ?? 0) === 0) child.send(taskIds);
        return;
      case "ack":
      case "fail":
        if (this.#open.delete(id)) return;
        break;
      case "error":
        this.#errors.push(String(msg));
        return;
      case "sync":
      case "log":
      case "metrics":
        return;
    }
    this.#find(
      error("SL-DOCTOR-SHELL-MESSAGE", { command: this.#command, text: formatValue(message) }, this.#lastSent),
    );
  }

  #reportNoise(child: ComponentProcess, text: string): void {
    const [line = ""] = text.trimStart().split("\n");
    this.#find(
      error(
        "SL-DOCTOR-SHELL-NOISE",
        { command: this.#command, text: truncateText(line, shownMax) },
        this.#describeError(child),
      ),
    );
  }

  #reportUnfinished(child: ComponentProcess, text: string): void {
    if (!/^[{[]/.test(text)) this.#reportNoise(child, text);
    else
      this.#find(
        error(
          "SL-DOCTOR-SHELL-END",
          { command: this.#command, text: truncateText(text, shownMax) },
          this.#describeError(child),
        ),
      );
  }

  async #waitForPidFile(pid: number): Promise<void> {
    const { fs } = this.#runtime;
    const path = `${this.#pidDir}/${pid}`;
    const wait = { what: "the pid file", intervalMs: pollMs, timeoutMs: pidFileTimeoutMs };
    if (await waitFor(this.#runtime, wait, () => fs.stat(path))) return;
    this.#find(warning("SL-DOCTOR-SHELL-PID-FILE", { command: this.#command, pid }, path));
  }

  #find(finding: Problem): void {
    this.findings.push(finding);
  }

  /** Returns the component's error message and source location. */
  #describeError(child: ComponentProcess, text = child.printed): string {
    const { message, location } = findError(text) ?? { message: this.#component.folder, location: null };
    return location === null ? message : `${message} (${location})`;
  }
}

function buildHandshake(pidDir: string, { tuple, conf }: ComponentToExamine): Handshake {
  const fields = Array.from({ length: tuple.length }, (_, index) => `field${index + 1}`);
  const shuffle = { default: { type: "SHUFFLE" } } as const;
  return {
    conf: { "topology.name": "doctor", "topology.debug": false, "topology.message.timeout.secs": 30, ...conf },
    pidDir,
    context: {
      taskid: 3,
      componentid: "component",
      "task->component": { 1: "reader", 2: "source", 3: "component" },
      streams: ["default"],
      "stream->outputfields": { default: [] },
      "stream->target->grouping": { default: { reader: { type: "SHUFFLE" } } },
      "source->stream->grouping": { source: shuffle },
      "source->stream->fields": { source: { default: fields } },
    },
  };
}

function formatValue(value: unknown): string {
  return truncateText(JSON.stringify(value) ?? "", shownMax);
}
