/** Creates the problems that only the doctor looks for. Each says where it was seen. */
import { getErrorMessage, isStormLabError } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import {
  advise,
  type Problem,
  type ProblemCode,
  type ProblemValues,
  type SafeFix,
} from "../../src/storm/health/index.ts";

/** `fix` is a command or advice. Default: the hint for the code. */
type ProblemArgs<Code extends ProblemCode> = readonly [
  code: Code,
  values: ProblemValues<Code>,
  where: string,
  fix?: string | Text | null | undefined,
  safe?: SafeFix | undefined,
];

export function error<Code extends ProblemCode>(...[code, values, where, fix, safe]: ProblemArgs<Code>): Problem {
  return {
    code,
    severity: "error",
    subject: { role: "host" },
    values,
    where,
    next: fix == null ? undefined : advise(fix),
    safe,
  };
}

export function warning<Code extends ProblemCode>(...parts: ProblemArgs<Code>): Problem {
  return { ...error(...parts), severity: "warning" };
}

/** Returns what went wrong, in both languages if the error is storm-lab's own. */
export function describeThrown(thrown: unknown): string | Text {
  return isStormLabError(thrown) ? thrown.messages.what : getErrorMessage(thrown);
}

/** Reports the error that reading `file` has thrown, with that error's hint. */
export function reportThrown(
  code: "SL-DOCTOR-YAML-BROKEN" | "SL-DOCTOR-ZOO-CFG-BROKEN" | "SL-DOCTOR-FILE-UNSUPPORTED",
  thrown: unknown,
  file: string,
): Problem {
  return error(code, { problem: describeThrown(thrown) }, file, isStormLabError(thrown) ? thrown.messages.hint : null);
}

/** Marks problems as those of a cluster. `status` shows those that name no other place. */
export function ofCluster(problems: readonly Problem[], cluster: string): Problem[] {
  const clusterOption = `--cluster ${cluster}`;
  return problems.map((each) => ({ ...each, clusterOption, where: each.where ?? `storm-lab status ${clusterOption}` }));
}

/** Merges identical problems of several machines into one that lists those machines. */
export function mergeHosts(problems: readonly Problem[]): Problem[] {
  const groups = Map.groupBy(problems, (problem) => JSON.stringify({ ...problem, on: undefined }));
  return [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map((first) => ({ ...first, on: same.map(({ on }) => on).join(", ") })),
  );
}
