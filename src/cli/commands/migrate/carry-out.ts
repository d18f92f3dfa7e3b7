/** Carries out the steps of a migration. Each step may run again: it notices what an earlier attempt has already done. */

import { converge, getSoftware, getText, isThere, siteOf } from "../../../../provision/index.ts";
import { pause } from "../../../base/index.ts";
import type { Text } from "../../../language/index.ts";
import type { ClusterState } from "../../../state/index.ts";
import { StepLines } from "../cluster/steps.ts";
import { createUpCallbacks, printUpResult } from "../cluster/up-output.ts";
import { interrupted, notGone, stillThere } from "./migrate-errors.ts";
import { type Migration, openCluster } from "./migration.ts";
import { softwareFor } from "./plan.ts";
import { isPeoplesBlob, keepBlobs, keepTopology, type RunningTopology } from "./running.ts";
import { storeAgain, submitAgain } from "./submit-again.ts";
import { migrateText } from "./texts.ts";

type Step = (text: Text, work: () => Promise<unknown>) => Promise<void>;

/** `running` is null if nimbus does not run. */
export async function carryOut(migration: Migration, running: readonly RunningTopology[] | null): Promise<void> {
  const { context, place, name, layout, from, to, formerFile, clusterFile } = migration;
  const callbacks = createUpCallbacks(context);
  // The hosts may have an older version of the program, which does not know all requests.
  if (siteOf(place, layout).installsProgram && from !== to && from === layout.spec.engine)
    printUpResult(context, await converge(place, name, formerFile, { yes: true, skipIfUnchanged: true }, callbacks));
  await withSteps(migration, async (step) => {
    // Missing programs are downloaded first, while nothing is lost yet.
    for (const software of softwareFor(migration, running ?? []))
      if (!(await isThere(place.runtime, software)))
        await step(getText(software), () => getSoftware(place.runtime, software));
    if (from === to) return;
    if (running !== null) await leave(migration, running, step);
    await step(migrateText("daemons"), () => changeHands(migration));
  });
  printUpResult(context, await converge(place, name, clusterFile, { yes: true }, callbacks));
  await withSteps(migration, (step) => comeBack(migration, step));
}

async function withSteps({ context }: Migration, work: (step: Step) => Promise<void>): Promise<void> {
  const lines = new StepLines(context);
  let count = 0;
  const step: Step = async (text, doIt) => {
    if (context.interrupted.aborted) throw interrupted();
    const one = { step: ++count, total: count, text, files: false };
    lines.step({ ...one, state: "begin" });
    await doIt();
    lines.step({ ...one, state: "done" });
  };
  await work(step).finally(() => lines.flush());
}

async function leave(migration: Migration, running: readonly RunningTopology[], step: Step): Promise<void> {
  const { kept, waitSecs } = migration;
  const names = running.map(({ base }) => base.name).join(", ");
  await using cluster = await openCluster(migration);
  const { client, state } = cluster;
  await keepBlobs(kept, client);
  if (running.length === 0) return untilGone(migration, state);
  await step(migrateText("keep", { names }), async () => {
    for (const topology of running) await keepTopology(kept, client, topology);
  });
  await step(migrateText("stop", { names }), async () => {
    for (const { base } of running)
      await client.calls.killTopologyWithOpts({ name: base.name, options: { wait_secs: waitSecs } });
    await untilGone(migration, state);
  });
}

const goneMs = 60_000;
const pollMs = 200;

/** Waits until nimbus has removed the topologies, which it does after their wait time. */
async function untilGone({ context, place: { runtime } }: Migration, state: ClusterState): Promise<void> {
  const sinceMs = runtime.clock.monotonicMs();
  for (;;) {
    const ids = await state.topologies();
    if (ids.length === 0) return;
    if (context.interrupted.aborted) throw interrupted();
    const bases = await Promise.all(ids.map((id) => state.storm(id)));
    const waits = bases.map((base) => base?.topology_action_options?.kill_options?.wait_secs ?? 0);
    if (runtime.clock.monotonicMs() - sinceMs > Math.max(...waits) * 1000 + goneMs) throw notGone(ids);
    await pause(runtime.timers, pollMs);
  }
}

/** Runs between the two engines. Only ZooKeeper runs then, and Storm's data in it is deleted. */
async function changeHands(migration: Migration): Promise<void> {
  const { place, layout, kept, to } = migration;
  const site = siteOf(place, layout);
  const rows = await site.list();
  const ofStorm = rows.filter(({ role }) => !["zookeeper", "drpc", "prometheus"].includes(role));
  await site.stop(ofStorm);
  await site.start(rows.filter(({ role }) => role === "zookeeper"));
  await using cluster = await openCluster(migration);
  const ids = await cluster.state.topologies();
  const keptBlobs = new Set(await kept.blobs());
  const blobs = (await cluster.state.blobKeys()).filter((key) => isPeoplesBlob(key) && !keptBlobs.has(key));
  // Either nimbus did not run before, or somebody has just submitted something.
  if (ids.length + blobs.length > 0) throw stillThere([...ids, ...blobs]);
  await cluster.state.forget();
  await site.changeEngine(to);
}

async function comeBack(migration: Migration, step: Step): Promise<void> {
  const { kept } = migration;
  await using cluster = await openCluster(migration);
  const { client } = cluster;
  if ((await kept.blobs()).length > 0) await step(migrateText("submitBlobs"), () => storeAgain(migration, client));
  for (const topology of await kept.topologies())
    await step(migrateText("submit", { names: topology }), () => submitAgain(migration, client, topology));
  await kept.close();
}
