/**
 * Control runs withhold some input on purpose, to test that the result depends on it. A result that stays the same
 * could not reveal lost tuples either.
 */

import { isBatchCoordinatorId } from "../../../storm/topology/index.ts";
import type { RunSummary } from "../analysis/run-summary.ts";
import { getTrace } from "../analysis/trace.ts";
import { findUnseenResults } from "../analysis/unseen-results.ts";
import { type ComparedView, listResultViews, showsControl, type Variations } from "../analysis/view.ts";
import { chooseViews, listDifferences } from "../analysis/views.ts";
import { explainUnknownResult, reasons } from "../reasons.ts";
import type { MessageRef } from "../runner.ts";
import type { CheckSession } from "./session.ts";

const controlSeed = 8;

/**
 * Returns the result's views, and reports results that cannot be observed. Returns null if further runs are pointless.
 */
export async function runControl(
  session: CheckSession,
  reference: RunSummary,
  variations: Variations,
): Promise<ComparedView[] | null> {
  const { result, key } = session.options;
  const options = { isTransactional: session.topology.isTransactional, result, key };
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
  const [half] = controls;
  if (half !== undefined && !options.isTransactional) {
    const differences = listResultViews(views).flatMap((view) => listDifferences(view, half));
    const changedValues = differences.filter(({ actual }) => actual !== undefined).length;
    session.halfRun = half;
    session.control = { messages: await countUsedMessages(session, reference, views), changedValues };
  } else if (options.isTransactional) session.control = { messages: countBatchTuples(session, reference) };
  const unseen = findUnseenResults(reference, views, result !== undefined);
  for (const reason of unseen.values()) session.doubtResult(reason);
  if (views.length === 0)
    session.doubtResult(result === undefined ? reasons.noOutcome : explainUnknownResult(result, reference.toOutcome()));
  // Even with a random result, a fault can still reveal a tuple that is never replayed.
  const isUseful = views.some(({ component, instability }) => !unseen.has(component) || instability === "chance");
  return isUseful || session.engine === "simulator" ? views : null;
}

/** Counts the spouts' messages. If the result is named, it leaves out each spout without which that stays the same. */
async function countUsedMessages(
  session: CheckSession,
  reference: RunSummary,
  views: readonly ComparedView[],
): Promise<number> {
  const bySpout = groupMessages(reference);
  if (bySpout.length < 2 || session.options.result === undefined) return bySpout.flat().length;
  let count = 0;
  for (const omissions of bySpout) {
    const run = await session.run({ ...reference.scenario, seed: controlSeed, omissions });
    if (listResultViews(views).some((view) => listDifferences(view, run).length > 0)) count += omissions.length;
  }
  return count;
}

/** Counts the tuples of Trident's spouts. In Java, each spout has a bolt of its own, which follows its coordinator. */
function countBatchTuples({ topology }: CheckSession, reference: RunSummary): number {
  const spouts = topology.components
    .filter(({ inputs }) => inputs.some(({ componentId }) => componentId.startsWith("$spoutcoord")))
    .map(({ id }) => id);
  return reference.record.events.reduce((sum, event) => {
    if (event.kind === "batch-input") return sum + event.tuples;
    return event.kind === "emit" && spouts.includes(reference.getComponent(event.task)) ? sum + 1 : sum;
  }, 0);
}

/** Returns the messages of each spout. */
function groupMessages(reference: RunSummary): MessageRef[][] {
  const all = getTrace(reference).messages.map(({ component, taskIndex, index }) => ({ component, taskIndex, index }));
  return [...Map.groupBy(all, ({ component }) => component).values()];
}

/**
 * Plans the control runs. The first withholds the second half of the input. That may not change a maximum or a set, so
 * another run sends only the first message, and a third sends all but the first. Trident gets no input at all, because
 * a batch cannot be truncated.
 */
function planControls({ topology }: CheckSession, reference: RunSummary): MessageRef[][] {
  if (topology.isTransactional) {
    const coordinators = topology.components.filter(({ id }) => isBatchCoordinatorId(id));
    return [coordinators.map(({ id }) => ({ component: id, taskIndex: 0, index: 0 }))];
  }
  const bySpout = groupMessages(reference);
  const all = bySpout.flat();
  return [
    bySpout.flatMap((own) => own.slice(Math.floor(own.length / 2))),
    all.filter(({ index }) => index > 0),
    all.filter(({ index }) => index === 0),
  ].filter((omissions) => omissions.length > 0);
}
