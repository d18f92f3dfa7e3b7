/** Compares a topology's output with a plain loop over its input. This code is pure. */
import type { Output, Program } from "./topology.ts";

export interface Line {
  readonly id: number;
  readonly key: string;
  readonly timeMs: number;
}

export interface Expected {
  readonly lines: readonly Line[];
  readonly program: Program;
  /** The lines up to this id were written before the last crash was over, so they may count more than once. */
  readonly repeatableId: number;
}

/** `missing` may still arrive, but `surplus` is a fault. `outputs` are those of one generation. */
export function compareOutput(
  expected: Expected,
  outputs: readonly Output[],
): { missing: string[]; surplus: string[] } {
  const { lines, program, repeatableId } = expected;
  const missing: string[] = [];
  const surplus: string[] = [];
  const compare = (place: string, own: readonly Line[], found: readonly number[]) => {
    for (const { id } of own) if (!found.includes(id)) missing.push(`${id} in ${place}`);
    for (const [index, id] of found.entries()) {
      const isRepeated = found.indexOf(id) < index && id > repeatableId;
      if (isRepeated || !own.some((line) => line.id === id)) surplus.push(`${id} in ${place}`);
    }
  };
  const written = outputs.flatMap((each) => (each.type === "line" ? [each.id] : []));
  compare("the sink", lines, written);
  for (const [key, own] of Map.groupBy(lines, (line) => line.key)) {
    const ids = outputs.flatMap((each) => (each.type === "total" && each.key === key ? [each.ids] : [])).at(-1) ?? [];
    compare(`total ${key}`, own, ids);
    if (program.kind === "trident" && new Set(ids).size < ids.length) surplus.push(`a repeat in total ${key}`);
  }
  if (program.kind === "trident") return { missing, surplus };
  const lengthMs = program.windowSecs * 1000;
  const windows = Map.groupBy(lines, ({ timeMs }) => Math.ceil(timeMs / lengthMs) * lengthMs);
  // Each of the two files has one of the last two lines.
  const closedMs = lines.at(-2)?.timeMs ?? 0;
  const results = outputs.filter((each) => each.type === "window");
  for (const [endMs, own] of windows) {
    const emitted = results.filter((each) => each.endMs === endMs);
    if (endMs < closedMs && emitted.length === 0) missing.push(`window ${endMs}`);
    if (emitted.length > 1 && (own[0]?.id ?? 0) > repeatableId) surplus.push(`window ${endMs}`);
  }
  for (const { endMs, ids } of results) {
    const own = windows.get(endMs) ?? [];
    const lacking = own.filter(({ id }) => !ids.includes(id));
    if (lacking.length > 0) surplus.push(`window ${endMs} without ${lacking.map(({ id }) => id)}`);
    else compare(`window ${endMs}`, own, ids);
  }
  return { missing, surplus };
}
