/** Kills the leading nimbus, and checks that every client finds the next leader. */
import assert from "node:assert/strict";
import { eventually, timeouts } from "../kit/index.ts";
import type { ClusterHome } from "./cluster-processes.ts";

export async function assertNimbusFailover(lab: ClusterHome): Promise<void> {
  const fetchLeader = async () => /nimbus: (\S+) is the leader/.exec(await lab.run(["status"]))?.[1];
  const first = await eventually(fetchLeader, timeouts.command, "a nimbus that leads");
  process.kill(await lab.getPid(first.startsWith("127.0.0.1:") ? "nimbus1" : "nimbus2"), "SIGKILL");
  await eventually(
    async () => ![undefined, first].includes(await fetchLeader()) || undefined,
    timeouts.reaction,
    "the other nimbus to lead, and status to tell it",
  );
  assert.match(await lab.run(["status"]), /supervisors: 1 of 1/);
  assert.match(await lab.run(["list"]), /^word-count +INACTIVE/m);
}
