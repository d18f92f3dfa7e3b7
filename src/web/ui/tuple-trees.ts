/** Builds the trees of traced tuples from the steps that the workers recorded. */
import type { UiTupleTree } from "../../storm/client/index.ts";
import { parseTupleStep, type TupleStep, tupleStepsFile } from "../../storm/cluster-state/index.ts";
import type { LogViewer } from "../logviewer/index.ts";

export interface WorkerSteps {
  /** The worker's `host:port`. */
  readonly worker: string;
  readonly steps: readonly TupleStep[];
}

/** The maximum number of trees that the web UI shows. */
const treesMax = 50;

/**
 * Builds the newest trees, newest first, and the one with `chosenRoot` however old it is. Omits a tree whose first
 * steps are no longer in the files.
 */
export function buildTrees(all: readonly WorkerSteps[], chosenRoot?: string): UiTupleTree[] {
  const found = new Map<string, { worker: string; step: TupleStep }[]>();
  for (const { worker, steps } of all) {
    for (const step of steps) {
      const known = found.get(step.root);
      if (known === undefined) found.set(step.root, [{ worker, step }]);
      else known.push({ worker, step });
    }
  }
  return [...found.values()]
    .flatMap((steps) => buildTree(steps) ?? [])
    .sort((a, b) => b.startMs - a.startMs)
    .filter(({ root }, index) => index < treesMax || root === chosenRoot);
}

function buildTree(all: readonly { readonly worker: string; readonly step: TupleStep }[]): UiTupleTree | null {
  const findStep = (...kinds: TupleStep["step"][]) => all.find(({ step }) => kinds.includes(step.step));
  const first = findStep("tree-started");
  if (first === undefined || first.step.step !== "tree-started") return null;
  const last = findStep("completed", "tree-failed")?.step;
  const end = last?.step === "completed" || last?.step === "tree-failed" ? last.step : null;
  const endsById = new Map<string, { worker: string; step: TupleStep }[]>();
  for (const each of all) {
    const { step } = each;
    if (step.step === "executed" || step.step === "acked" || step.step === "failed")
      endsById.set(step.id, [...(endsById.get(step.id) ?? []), each]);
  }
  const tuples = all.flatMap(({ step }) => {
    if (step.step !== "emitted") return [];
    const { step: _, root: __, timeMs: emittedMs, ...fields } = step;
    const ends = endsById.get(step.id) ?? [];
    const executed = ends.find((each) => each.step.step === "executed");
    const settled = ends.find((each) => each.step.step !== "executed");
    const outcome = settled?.step.step === "acked" ? ("acked" as const) : ("failed" as const);
    return {
      ...fields,
      worker: executed?.worker ?? settled?.worker ?? null,
      emittedMs,
      executedMs: executed?.step.timeMs ?? null,
      settled: settled === undefined ? null : outcome,
      settledMs: settled?.step.timeMs ?? null,
    };
  });
  const { root, component, task, messageId, timeMs: startMs } = first.step;
  const endMs = last?.timeMs ?? null;
  const inOrder = tuples.sort((a, b) => a.emittedMs - b.emittedMs);
  return { root, component, task, messageId, worker: first.worker, startMs, end, endMs, tuples: inOrder };
}

/** Reads the files of all workers of a topology. */
export async function readTrees(
  logs: Pick<LogViewer, "listWorkerLogs" | "readText">,
  topologyId: string,
  chosenRoot?: string,
): Promise<UiTupleTree[]> {
  const files = (await logs.listWorkerLogs(topologyId)).filter(({ name }) => name.includes(`/${tupleStepsFile}`));
  const read = files.map(async ({ host, name }): Promise<WorkerSteps> => {
    const text = await logs.readText(name, host);
    return {
      worker: `${host}:${name.split("/")[1] ?? ""}`,
      steps: text.split("\n").flatMap((line) => (line === "" ? [] : (parseTupleStep(line) ?? []))),
    };
  });
  return buildTrees(await Promise.all(read), chosenRoot);
}
