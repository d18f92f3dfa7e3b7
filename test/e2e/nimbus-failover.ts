/** Kills the leading nimbus, and checks that every client finds the next leader. */

import assert from "node:assert/strict";
import { eventually, timeouts } from "../kit/index.ts";
import type { ClusterHome } from "./cluster-processes.ts";
import { countUp, findPart, readStatus } from "./cluster-reports.ts";

export async function assertNimbusFailover(lab: ClusterHome): Promise<void> {
  const fetchLeader = async () => findPart(await readStatus(lab.command), "nimbus")?.leader?.toString();
  const first = await eventually(fetchLeader, timeouts.command, "a nimbus that leads");
  process.kill(await lab.getPid(first.startsWith("127.0.0.1:") ? "nimbus1" : "nimbus2"), "SIGKILL");
  await eventually(
    async () => ![undefined, first].includes(await fetchLeader()) || undefined,
    timeouts.reaction,
    "the other nimbus to lead, and status to tell it",
  );
  assert.equal(countUp(await readStatus(lab.command), "supervisor"), "1/1");
  assert.match(await lab.run(["list"]), /^word-count +INACTIVE/m);
}
