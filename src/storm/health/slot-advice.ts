/** Finds the commands that give a topology the slots that it lacks. This code is pure. */
import { quoteTypedArg } from "../../platform/base/index.ts";
import type { HealthFacts } from "./facts.ts";
import type { NextStep } from "./problem.ts";

/** The limit of `supervisors.slots` in cluster.yaml. */
export const slotsPerSupervisorMax = 50;

/** Returns undefined if no single command provides the `missing` slots. */
export function adviseOnSlots(topology: string, missing: number, facts: HealthFacts): NextStep | undefined {
  const kill = findKillCommand(topology, Math.max(1, missing), facts);
  const scale = findScaleCommand(Math.max(1, missing), facts);
  if (kill === null)
    return scale === null
      ? undefined
      : { text: { en: "run `{0}` to add slots", zh: "运行 `{0}` 增加 slot" }, commands: [scale] };
  if (scale === null) return { text: { en: "run `{0}` to free slots", zh: "运行 `{0}` 释放 slot" }, commands: [kill] };
  const text = {
    en: "run `{0}` to free slots, or `{1}` to add more",
    zh: "运行 `{0}` 释放 slot，或运行 `{1}` 增加 slot",
  };
  return { text, commands: [kill, scale] };
}

/** Chooses as few topologies as possible: first those that are already being killed, then the largest. */
function findKillCommand(topology: string, missing: number, { summary }: HealthFacts): string | null {
  const holders = (summary?.topologies ?? [])
    .filter(({ name, num_workers }) => name !== topology && num_workers > 0)
    .toSorted((a, b) => Number(b.status === "KILLED") - Number(a.status === "KILLED") || b.num_workers - a.num_workers);
  const names: string[] = [];
  let freed = 0;
  for (const { name, num_workers } of holders) {
    if (freed < missing) names.push(quoteTypedArg(name));
    freed += num_workers;
  }
  return names.length === 0 ? null : `kill ${names.join(" ")} -w 0`;
}

/** Adds slots rather than a supervisor, because a cluster on hosts has no machine for another supervisor. */
function findScaleCommand(missing: number, { daemons, summary }: HealthFacts): string | null {
  const expected = daemons.filter(({ role, isManaged }) => role === "supervisor" && isManaged).length;
  const offered = (summary?.supervisors ?? []).map(({ num_workers }) => num_workers).filter((slots) => slots > 0);
  // A supervisor that is down or offers no slots is reported separately, and must be repaired first.
  if (expected === 0 || offered.length < expected) return null;
  const slots = (offered[0] ?? 0) + Math.ceil(missing / expected);
  return slots > slotsPerSupervisorMax ? null : `scale slots=${slots}`;
}
