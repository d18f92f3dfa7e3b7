/**
 * Tests the state that bolts carry between processing-time windows. A short input fits in one window, so this stage
 * lets a window close before the kill.
 */
import type { Baseline } from "../analysis/diagnosis.ts";
import { formatValue } from "../analysis/entries.ts";
import { listReplays } from "../analysis/replays.ts";
import type { RunSummary } from "../analysis/run-summary.ts";
import { describeDifference, explainLostTuple } from "../analysis/sentences.ts";
import { getTrace } from "../analysis/trace.ts";
import { listDifferences } from "../analysis/views.ts";
import { followsWindow, listUpstream } from "../graph.ts";
import { explainUnknownDifference } from "../reasons.ts";
import { toScenario } from "../scenarios.ts";
import type { CheckSession } from "./session.ts";

/** Kills each windowed bolt, and each bolt downstream of one, during a pause after its windows have closed. */
export async function tryWindowMemory(session: CheckSession, baseline: Baseline, seed: number): Promise<void> {
  const { nodes, topology, findings, engine } = session;
  const { reference, views, isTransactional } = baseline;
  const pause = Math.floor(getTrace(reference).messages.length / 2);
  // For Java windows, time advances only with a slow input.
  const input = engine === "java" ? "slow" : "unchanged";
  for (const { id: component } of nodes.filter(({ id }) => followsWindow(nodes, id))) {
    if (isTransactional || pause === 0 || findings.hasFailed("nothing-lost")) return;
    const faults = [{ kind: "kill-at-rest", component, taskIndex: 0, pause }] as const;
    const scenario = { ...toScenario(topology, reference, { faults, pauses: [pause] }, seed), input } as const;
    const run = await session.run(scenario);
    if (run.record.ending !== "complete" || listReplays(reference, run).length > 0) continue;
    const second = await session.run({ ...scenario, faults: [] });
    const difference = views
      .filter((view) => view.instability !== "chance" && listUpstream(nodes, view.component).includes(component))
      .flatMap((view) => listDifferences(view, run, view.read(second)))
      .find((each) => each.item === undefined || each.actual === undefined);
    if (difference === undefined) continue;
    const effect = describeDifference(difference);
    const evidence = { cause: "state-in-memory", component, listWitnesses: () => [] } as const;
    if (formatFields(run, component) !== formatFields(second, component))
      findings.add(
        { ...evidence, property: "nothing-lost", sentence: explainLostTuple(evidence, effect), run },
        seed,
        reference,
      );
    // Ignore views with times in their keys: a restart resets the window clock, so new keys may collide with old.
    else if ((difference.view.ignored ?? []).length === 0)
      findings.doubt(explainUnknownDifference(effect), "nothing-lost");
  }
}

function formatFields(run: RunSummary, component: string): string {
  return formatValue([...run.get(component).finals.values()].map(({ fields }) => fields));
}
