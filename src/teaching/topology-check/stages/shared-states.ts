/**
 * Detects Trident state tasks that overwrite each other's file. Running tasks hide the damage by responding from
 * memory, so the test kills all of them.
 */
import type { Baseline } from "../analysis/diagnosis.ts";
import { listFileUses } from "../analysis/file-uses.ts";
import { describeDifference, describeSharedFile } from "../analysis/sentences.ts";
import { listDifferences } from "../analysis/views.ts";
import { placeTasks } from "../scenarios.ts";
import type { CheckSession } from "./session.ts";

/** Tests each file-backed Trident map state among the `parallel` components. Call after the single-task kills. */
export async function trySharedStates(
  session: CheckSession,
  baseline: Baseline,
  parallel: ReadonlySet<string>,
  seed: number,
): Promise<void> {
  const { reference, views } = baseline;
  for (const view of views.filter(({ kind, instability }) => kind === "stored" && instability === null)) {
    const { component } = view;
    const hasFiles = reference.get(component).fileEvents.some(({ event }) => event.isInMapState === true);
    if (!hasFiles || !parallel.has(component) || session.findings.hasFailed("nothing-lost")) continue;
    const run = await session.run({
      ...reference.scenario,
      seed,
      placement: placeTasks(
        session.topology,
        ({ id, tasks }) => (id === component ? tasks : 1),
        ({ id }) => Number(id === component),
      ),
      faults: [{ kind: "kill-at-rest", component, taskIndex: 0, pause: null }],
    });
    const [difference] = run.record.ending === "complete" ? listDifferences(view, run) : [];
    const uses = listFileUses(run, component);
    const file = (uses.find(({ isMoved }) => isMoved) ?? uses.find(({ emptiedBy }) => new Set(emptiedBy).size > 1))
      ?.name;
    if (difference === undefined || file === undefined) continue;
    await session.report(baseline, {
      property: "same-in-parallel",
      cause: "file-overwritten",
      component,
      file,
      site: listFileUses(reference, component).find(({ name }) => name === file)?.site,
      sentence: describeSharedFile(component, file, describeDifference(difference)),
      run,
      listWitnesses: () => [],
    });
  }
}
