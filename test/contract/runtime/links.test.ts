import { createSimulatedHarness } from "./harness.ts";
import { defineLinksSuite } from "./links-suite.ts";

for (const seed of [1, 2, 3]) {
  defineLinksSuite(createSimulatedHarness(seed), { scheme: "tcp" });
  defineLinksSuite(createSimulatedHarness(seed), { scheme: "ipc" });
}
