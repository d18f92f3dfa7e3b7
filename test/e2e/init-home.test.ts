/** Checks that non-interactive `init` chooses the installation folder according to the hosts' login users. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createClusterHome } from "./cluster-processes.ts";

const user = "lab";

test("init chooses a home folder that the SSH users of the hosts can create", async () => {
  await using lab = await createClusterHome();
  for (const [hosts, home] of [
    [`${user}@node1,${user}@node2`, `/home/${user}/storm-lab-node`],
    [`root@node1,${user}@node2`, `/home/${user}/storm-lab-node`],
    ["root@node1,root@node2", "/export/server/storm-lab"],
  ] as const)
    assert.match(await lab.run(["init", "--print", "--hosts", hosts]), new RegExp(`^home: ${home}$`, "m"), hosts);
});
