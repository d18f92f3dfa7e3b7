/**
 * Runs the custom scheduler file set in nimbus's `storm.scheduler`. Each call runs in a new thread, so that the code
 * cannot block or crash nimbus, and edits take effect in the next round.
 */

import { getErrorMessage } from "../../../platform/base/index.ts";
import { basename, dirname } from "../../../platform/base/paths.ts";
import { fillText } from "../../../platform/i18n/index.ts";
import { schedulerFailureText } from "../../../platform/i18n/storm-texts.ts";
import { type Runtime, readUserTextIfExists, Scope, startThread, withTimeout } from "../../../runtime/index.ts";
import {
  type ClusterSnapshot,
  type Schedule,
  type Scheduler,
  type SchedulerInput,
  scheduleByFunction,
} from "../../scheduler/index.ts";

export interface SchedulerRequest {
  readonly path: string;
  readonly input: SchedulerInput;
}

export interface SchedulerThread {
  schedule(request: SchedulerRequest): void;
}

export interface SchedulerListener {
  onPrint(line: string): void;
  /** The response is an event, because the thread must be able to send it even while stuck in an infinite loop. */
  onResponse(response: SchedulerResponse): void;
}

type SchedulerResponse = { readonly output: unknown } | { readonly fault: string };

const heapMbMax = 128;
/** The timeout for a scheduler that awaits forever. An infinite loop is reported sooner, by the thread itself. */
const responseTimeoutMs = 60_000;
/** A failure is cached only this long, because it may have been caused by a busy machine. */
const faultKeptMs = 60_000;
const faultLengthMax = 300;

export class SchedulerFile implements Scheduler<Promise<Schedule>> {
  readonly name: string;
  readonly #runtime: Runtime;
  readonly #minWorkerCpu: number;
  #last: { readonly requestKey: string; readonly response: SchedulerResponse; readonly untilMs: number } | null = null;
  #fault: string | null = null;

  constructor(runtime: Runtime, path: string, minWorkerCpu: number) {
    this.name = path;
    this.#runtime = runtime;
    this.#minWorkerCpu = minWorkerCpu;
  }

  /**
   * If the custom scheduler fails, falls back to the default scheduler and puts the reason in each topology's status.
   */
  async schedule(snapshot: ClusterSnapshot): Promise<Schedule> {
    const { assignments, status, fault } = await scheduleByFunction(snapshot, this.#minWorkerCpu, (input) =>
      this.#query(input),
    );
    const failed = fault === null ? null : fillText(schedulerFailureText, { reason: fault }).en;
    if (failed !== this.#fault) {
      if (failed === null) this.#runtime.log.info(`The scheduler ${this.name} works again`);
      else this.#runtime.log.error(failed);
    }
    this.#fault = failed;
    if (fault === null) return { assignments, status };
    const statuses = [...status].map(
      ([id, each]) => [id, { ...each, message: { ...each.message, failure: fault } }] as const,
    );
    return { assignments, status: new Map(statuses) };
  }

  /** Reuses the last response if neither the cluster nor the file has changed, which is true in most rounds. */
  async #query(input: SchedulerInput): Promise<SchedulerResponse> {
    const { fs, clock } = this.#runtime;
    // Best effort: an unreadable file is reported below, and must not stop nimbus.
    const code = await readUserTextIfExists(fs, this.name).catch(() => null);
    if (code === null) return { fault: `${this.name} cannot be read` };
    const requestKey = JSON.stringify([code, input]);
    if (this.#last?.requestKey === requestKey && clock.monotonicMs() < this.#last.untilMs) return this.#last.response;
    const received = await this.#call(input).catch(
      (error: unknown): SchedulerResponse => ({ fault: getErrorMessage(error) }),
    );
    // Omit the folder from the message, because the file may be a copy of the user's.
    const response =
      "fault" in received
        ? { fault: received.fault.replaceAll(`${dirname(this.name)}/`, "").slice(0, faultLengthMax) }
        : received;
    this.#last = {
      requestKey,
      response,
      untilMs: "fault" in response ? clock.monotonicMs() + faultKeptMs : Number.POSITIVE_INFINITY,
    };
    return response;
  }

  async #call(input: SchedulerInput): Promise<SchedulerResponse> {
    const { timers, log } = this.#runtime;
    const file = basename(this.name);
    await using scope = new Scope(this.#runtime);
    const response = Promise.withResolvers<SchedulerResponse>();
    const { thread, channel } = startThread<SchedulerThread, SchedulerListener>(this.#runtime, scope, {
      name: "scheduler",
      heapMbMax,
      handlers: { onPrint: (line) => log.info(`${file}: ${line}`), onResponse: response.resolve },
    });
    void thread.exited.then(({ isOutOfMemory }) =>
      response.resolve({
        fault: `${file} ${isOutOfMemory ? `needs more than ${heapMbMax} MB` : "ends without a result"}`,
      }),
    );
    channel.notify.schedule({ path: this.name, input });
    const onTimeout = (): SchedulerResponse => ({
      fault: `${file} did not return a result within ${responseTimeoutMs / 1000} s`,
    });
    return await withTimeout(timers, responseTimeoutMs, response.promise, onTimeout);
  }
}
