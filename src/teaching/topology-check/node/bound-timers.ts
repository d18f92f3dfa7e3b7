/** Lets simulated timers keep their asynchronous context, as Node's own do. */
import { AsyncResource } from "node:async_hooks";
import type { Timers } from "../../../runtime/index.ts";

/** Binds timer callbacks to their async context, so that their output is attributed to the task that set the timer. */
export function bindTimers(timers: Timers): Timers {
  return {
    after: (delayMs, callback) => timers.after(delayMs, bind(callback)),
    every: (periodMs, callback) => timers.every(periodMs, bind(callback)),
    soon: (callback) => timers.soon(bind(callback)),
  };
}

function bind(callback: () => void): () => void {
  const resource = new AsyncResource("storm-lab-timer");
  return () => resource.runInAsyncScope(callback);
}
