/** Saves a run's command and timeline in a file, so that the run can be replayed and compared. */

import { type Language, languages } from "../../platform/i18n/language.ts";
import { formatActions, parseActions } from "./actions.ts";
import { type FaultKind, faultKinds, type SimulationEvent } from "./events.ts";
import { type SimulateOptions, simulate } from "./simulate.ts";
import { formatEventLine } from "./timeline-messages.ts";

export type Run = Pick<SimulateOptions, "nodes" | "seed" | "topologies" | "faults" | "durationMs" | "actions">;

export interface ReplayResult {
  readonly run: Run;
  readonly events: readonly SimulationEvent[];
  /** True if the replay reproduced the file byte for byte, in either language. */
  readonly isSame: boolean;
}

export function formatSavedRun(run: Run, events: readonly SimulationEvent[], language: Language): string {
  return `${[formatCommand(run), ...events.map((event) => formatEventLine(event, language))].join("\n")}\n`;
}

/** Replays a saved run. Returns null if the text does not begin with a `simulate` command. */
export async function replay(text: string, signal?: AbortSignal): Promise<ReplayResult | null> {
  const run = parseCommand(text.split("\n", 1)[0] ?? "");
  if (run === null) return null;
  const events: SimulationEvent[] = [];
  const onEvent = (event: SimulationEvent) => events.push(event);
  await simulate({ ...run, onEvent, ...(signal === undefined ? {} : { signal }) });
  return {
    run,
    events,
    isSame: languages.some((language) => formatSavedRun(run, events, language) === text),
  };
}

export function formatCommand({ nodes, seed, topologies, faults, durationMs, actions = [] }: Run): string {
  const kinds = faults.length === 0 ? "--no-faults" : `--faults ${faults.join(",")}`;
  const byHand = actions.length === 0 ? "" : ` --do "${formatActions(actions)}"`;
  const size = `--nodes ${nodes} --topologies ${topologies}`;
  return `storm-lab simulate --seed ${seed} --duration ${durationMs / 1000} ${size}${byHand} ${kinds}`;
}

function parseCommand(command: string): Run | null {
  const parseOption = (option: string) => Number(new RegExp(`${option} (\\d+)`).exec(command)?.[1]);
  const kinds = / --faults (\S+)$/.exec(command)?.[1]?.split(",") ?? [];
  const actions = parseActions(/ --do "([^"]*)"/.exec(command)?.[1] ?? "", parseOption("--nodes"));
  if (typeof actions === "string") return null;
  const run: Run = {
    actions,
    seed: parseOption("--seed"),
    durationMs: parseOption("--duration") * 1000,
    nodes: parseOption("--nodes"),
    topologies: parseOption("--topologies"),
    faults: kinds.filter((kind): kind is FaultKind => faultKinds.some((each) => each === kind)),
  };
  // Only the exact form that `formatCommand` writes is accepted.
  return formatCommand(run) === command ? run : null;
}
