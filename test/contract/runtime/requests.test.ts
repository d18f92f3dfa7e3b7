import { createSimulatedHarness, withFaultGates } from "./harness.ts";
import { defineRequestSuite } from "./request-suite.ts";

for (const seed of [1, 2, 3]) defineRequestSuite(createSimulatedHarness(seed));
defineRequestSuite(withFaultGates(createSimulatedHarness(4)));
