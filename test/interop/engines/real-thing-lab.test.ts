/** Solves the lab in which a student's cluster becomes Apache Storm, as `storm-lab lab verify` does with every lab. */

import { describe, it } from "node:test";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { assertEveryStageHolds } from "../../e2e/verified-lab.ts";
import { timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

describe("lab 13", { skip: interopSkipped }, () => {
  it("passes lab verify: migrates a cluster to Apache Storm and back", async () => {
    await using home = await createClusterHome();
    await using child = home.start(["lab", "verify", "real-thing"]);
    await child.assertExit(0, timeouts.test);
    assertEveryStageHolds(child.stdout);
  });
});
