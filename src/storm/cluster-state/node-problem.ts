/** A supervisor that offers no slots says why, among the facts about nodes that Storm has for schedulers. */
import type { SupervisorInfo } from "../../platform/wire/thrift/index.ts";

export const problemKey = "storm-lab.problem";

/** Returns a clause such as `the disk is full: /storm-local`. Returns undefined if the supervisor can run workers. */
export function readProblem({ scheduler_meta: facts }: SupervisorInfo): string | undefined {
  return facts?.get(problemKey);
}
