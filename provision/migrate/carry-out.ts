/** Carries out the steps of a migration. Each step may run again: it notices what an earlier attempt has already done. */

import { pause } from "../../src/base/index.ts";
import type { Text } from "../../src/language/index.ts";
import type { ClusterState } from "../../src/state/index.ts";
import { getSoftware, getText, isThere } from "../index.ts";
import { interrupted, notGone, stillThere } from "./migrate-errors.ts";
import type { Migration } from "./migration.ts";
import { softwareFor } from "./plan.ts";
import { isPeoplesBlob, keepBlobs, keepTopology, type RunningTopology } from "./running.ts";
import { storeAgain, submitAgain } from "./submit-again.ts";
import { migrateText } from "./texts.ts";

type Step = (text: Text, work: () => Promise<unknown>) => Promise<void>;

/** `running` is null if nimbus does not run. */
export async function carryOut(migration: Migration, running: readonly RunningTopology[] | null): Promise<void> {
  const { operations, place, layout, from, to, formerFile, clusterFile } = migration;
  // The hosts may have an older version of the program, which does not know all requests.
  if (operations.site.installsProgram && from !== to && from === layout.spec.engine)
    await operations.converge(formerFile, { yes: true, skipIfUnchanged: true });
  await withSteps(migration, async (step) => {
    // Missing programs are downloaded first, while nothing is lost yet.
    for (const software of softwareFor(migration, running ?? []))
      if (!(await isThere(place.runtime, software)))
        await step(getText(software), () => getSoftware(place.runtime, software));
    if (from === to) return;
    if (running !== null) await leave(migration, running, step);
    await step(migrateText("daemons"), () => changeHands(migration));
  });
  await operations.converge(clusterFile, { yes: true });
  await withSteps(migration, (step) => comeBack(migration, step));
}

async function withSteps({ progress: { up } }: Migration, work: (step: Step) => Promise<void>): Promise<void> {
  let count = 0;
  const step: Step = async (text, doIt) => {
    if (up.signal.aborted) throw interrupted();
    const one = { step: ++count, total: count, text, files: false };
    up.onStep({ ...one, state: "begin" });
    await doIt();
    up.onStep({ ...one, state: "done" });
  };
  await work(step).finally(() => up.onStepsEnd());
}

async function leave(migration: Migration, running: readonly RunningTopology[], step: Step): Promise<void> {
  const { kept, waitSecs } = migration;
  const names = running.map(({ base }) => base.name).join(", ");
  await using cluster = await migration.operations.connect();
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
async function untilGone({ progress: { up }, place: { runtime } }: Migration, state: ClusterState): Promise<void> {
  const sinceMs = runtime.clock.monotonicMs();
  for (;;) {
    const ids = await state.topologies();
    if (ids.length === 0) return;
    if (up.signal.aborted) throw interrupted();
    const bases = await Promise.all(ids.map((id) => state.storm(id)));
    const waits = bases.map((base) => base?.topology_action_options?.kill_options?.wait_secs ?? 0);
    if (runtime.clock.monotonicMs() - sinceMs > Math.max(...waits) * 1000 + goneMs) throw notGone(ids);
    await pause(runtime.timers, pollMs);
  }
}

/** Runs between the two engines. Only ZooKeeper runs then, and Storm's data in it is deleted. */
async function changeHands(migration: Migration): Promise<void> {
  const { kept, to } = migration;
  const { site } = migration.operations;
  const rows = await site.list();
  const ofStorm = rows.filter(({ role }) => !["zookeeper", "drpc", "prometheus"].includes(role));
  await site.stop(ofStorm);
  await site.start(rows.filter(({ role }) => role === "zookeeper"));
  await using cluster = await migration.operations.connect();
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
  await using cluster = await migration.operations.connect();
  const { client } = cluster;
  if ((await kept.blobs()).length > 0) await step(migrateText("submitBlobs"), () => storeAgain(migration, client));
  for (const topology of await kept.topologies())
    await step(migrateText("submit", { names: topology }), () => submitAgain(migration, client, topology));
  await kept.close();
}
