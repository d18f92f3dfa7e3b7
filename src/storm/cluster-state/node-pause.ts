/** Stores in Storm's `scheduler_meta` the latest pause of a supervisor, such as a suspended virtual machine. */

import type { SupervisorInfo, SupervisorSummary } from "../../platform/wire/thrift/index.ts";
import type { Pause } from "../../runtime/index.ts";

const keys = { duration: "storm-lab.pause.secs", age: "storm-lab.pause.age.secs" } as const;

/** Returns the entries for `scheduler_meta`. Null means that the supervisor has never been paused. */
export function toPauseEntries(pause: Pause | null): (readonly [string, string])[] {
  if (pause === null) return [];
  return [
    [keys.duration, `${Math.round(pause.durationMs / 1000)}`],
    [keys.age, `${Math.round(pause.ageMs / 1000)}`],
  ];
}

/** Returns undefined if the supervisor reports no pause. */
export function readPause({ scheduler_meta: facts }: SupervisorInfo): SupervisorSummary["pause"] {
  const duration_secs = Number(facts?.get(keys.duration));
  const age_secs = Number(facts?.get(keys.age));
  return Number.isInteger(duration_secs) && Number.isInteger(age_secs) ? { duration_secs, age_secs } : undefined;
}
