import { defineRequestSuite } from "./question-suite.ts";
import { createSimulatedHarness, withFaultGates } from "./sides.ts";

for (const seed of [1, 2, 3]) defineRequestSuite(createSimulatedHarness(seed));
defineRequestSuite(withFaultGates(createSimulatedHarness(4)));
