/** The control withholds input on purpose. A result in which that does not show would hide a loss, too. */

import { isBatchCoordinatorId } from "../../../storm/topology/index.ts";
import type { RunSummary } from "../analysis/run-summary.ts";
import { getTrace } from "../analysis/trace.ts";
import { findUnseenResults } from "../analysis/unseen-results.ts";
import { type ComparedView, listResultViews, showsControl, type Variations } from "../analysis/view.ts";
import { chooseViews } from "../analysis/views.ts";
import { explainUnknownResult, reasons } from "../reasons.ts";
import type { MessageRef } from "../runner.ts";
import type { CheckSession } from "./session.ts";

const controlSeed = 8;

/**
 * Returns the views of the result, and reports what the check cannot see.
 * Null means that it sees nothing, and that further runs would only cost minutes.
 */
export async function runControl(
  session: CheckSession,
  reference: RunSummary,
  variations: Variations,
): Promise<ComparedView[] | null> {
  const { result } = session.options;
  const options = { isTransactional: session.topology.isTransactional, result };
  const first = chooseViews(reference, variations, options);
  const hasInput = ({ component }: ComparedView) => reference.get(component).steps > 0;
  let open = listResultViews(first).filter((view) => view.instability !== "chance" && hasInput(view));
  const controls: RunSummary[] = [];
  for (const omissions of planControls(session, reference)) {
    if (open.length === 0) break;
    controls.push(await session.run({ ...reference.scenario, seed: controlSeed, omissions }));
    open = open.filter((view) => !showsControl(view, controls));
  }
  const views =
    open.length === 0
      ? first.map((view) => ({ ...view, showsControl: showsControl(view, controls) }))
      : chooseViews(reference, variations, { ...options, controls });
  const unseen = findUnseenResults(reference, views, result !== undefined);
  for (const reason of unseen.values()) session.doubtResult(reason);
  if (views.length === 0)
    session.doubtResult(result === undefined ? reasons.noOutcome : explainUnknownResult(result, reference.toOutcome()));
  // Where chance decides, a fault can still show a tuple that nobody replays.
  const isUseful = views.some(({ component, instability }) => !unseen.has(component) || instability === "chance");
  return isUseful || session.engine === "simulator" ? views : null;
}

/**
 * A maximum or a set may do without the second half of its input. So the next control withholds all but the first
 * message, and the last one only that. A batch cannot be cut short, so Trident gets none at all.
 */
function planControls({ topology }: CheckSession, reference: RunSummary): MessageRef[][] {
  if (topology.isTransactional) {
    const coordinators = topology.components.filter(({ id }) => isBatchCoordinatorId(id));
    return [coordinators.map(({ id }) => ({ component: id, taskIndex: 0, index: 0 }))];
  }
  const all = getTrace(reference).messages.map(({ component, taskIndex, index }) => ({ component, taskIndex, index }));
  const bySpout = [...Map.groupBy(all, ({ component }) => component).values()];
  return [
    bySpout.flatMap((own) => own.slice(Math.floor(own.length / 2))),
    all.filter(({ index }) => index > 0),
    all.filter(({ index }) => index === 0),
  ].filter((omissions) => omissions.length > 0);
}
