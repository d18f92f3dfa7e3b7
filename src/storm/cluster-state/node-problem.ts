/** Stores in Storm's `scheduler_meta` the reason why a supervisor offers no slots. */

import type { Text } from "../../platform/i18n/index.ts";
import type { SupervisorInfo } from "../../platform/wire/thrift/index.ts";

const keys = { en: "storm-lab.problem", zh: "storm-lab.problem.zh" } as const;

/** Returns the entries for `scheduler_meta`. Null means that the supervisor can run workers. */
export function toProblemEntries(problem: Text | null): (readonly [string, string])[] {
  return problem === null
    ? []
    : [
        [keys.en, problem.en],
        [keys.zh, problem.zh],
      ];
}

/** Returns a clause such as `the disk is full: /storm-local`. Returns undefined if the supervisor can run workers. */
export function readProblem({ scheduler_meta: facts }: SupervisorInfo): Text | undefined {
  const en = facts?.get(keys.en);
  return en === undefined ? undefined : { en, zh: facts?.get(keys.zh) ?? en };
}
