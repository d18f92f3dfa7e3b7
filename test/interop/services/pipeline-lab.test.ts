/** Verifies lab 24 with the real Kafka and Redis. The namespace has no network, so nothing is resolved there. */
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { getLibrarySet, librarySets } from "../../../src/software/index.ts";
import { assertEveryStageHolds } from "../../e2e/verified-lab.ts";
import { timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { shareStorm } from "../shared-storm.ts";
import { createServicesHome } from "./services-home.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });

describe("the pipeline lab", { skip: interopSkipped }, () => {
  for (const language of ["typescript", "java"])
    it(`passes lab verify in ${language}`, async () => {
      await using lab = await createServicesHome();
      await shareStorm(lab.home);
      await getLibrarySet(runtime, lab.home, librarySets.kafkaAndRedis, () => {});
      await lab.run(["up", "--zookeeper", "1", "--supervisors", "1"]);
      const proof = lab.start(["lab", "verify", "24", "--in", language, "--cluster", "classroom"]);
      assertEveryStageHolds(await waitForOutput(proof, timeouts.test));
    });
});
