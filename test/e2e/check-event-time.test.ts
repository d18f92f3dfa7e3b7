/** Tries every fault of `storm-lab check --exhaustive` on a sliding window, a session and a join in event time. */
import { join } from "node:path";
import { it } from "node:test";
import { isSoak, repositoryRoot } from "../kit/index.ts";
import { createCheckFolder, findCause } from "./check-runs.ts";

const topology = join(repositoryRoot, "test", "kit", "checked-event-time", "topology.ts");

// The simulations of test/sim/trident/event-time.test.ts inject faults into all three.
for (const kind of isSoak ? ["windows", "sessions", "interval-join"] : ["windows"]) {
  it(`check --exhaustive confirms exactly-once for ${kind}`, async (context) => {
    await using folder = await createCheckFolder();
    const { stdout } = await folder.run(0, "--exhaustive", "--expect", "exactly-once", topology, kind);
    context.diagnostic(stdout);
  });
}

it("check finds that open windows in memory are lost with their worker", async () => {
  await using folder = await createCheckFolder();
  const { stdout } = await folder.run(8, "--expect", "exactly-once", "--output", "json", topology, "windows", "memory");
  findCause(stdout, "state-in-memory");
});
