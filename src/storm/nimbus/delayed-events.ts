/**
 * Schedules delayed topology events. A new delay replaces an earlier one for the same event and topology. All are
 * cancelled when this nimbus loses leadership.
 */
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { TopologyEvent } from "./topology-states.ts";

/** Timers cannot wait longer than this. */
const delaySecsMax = 2_000_000;

export type Delay = (id: string, event: TopologyEvent, delaySecs: number, happen: () => void) => void;

export function createEventDelay({ log, timers }: Runtime, over: AbortSignal): Delay {
  const waiting = new Map<string, Timer>();
  const clear = (): void => {
    for (const timer of waiting.values()) timer.cancel();
    waiting.clear();
  };
  over.addEventListener("abort", clear, { once: true });
  return (id, event, delaySecs, happen) => {
    const key = `${event} ${id}`;
    waiting.get(key)?.cancel();
    log.info(`Delaying event ${event} for ${delaySecs} secs for ${id}`);
    const timer = timers.after(Math.min(Math.max(0, delaySecs), delaySecsMax) * 1000, () => {
      if (waiting.get(key) === timer) waiting.delete(key);
      happen();
    });
    waiting.set(key, timer);
  };
}
