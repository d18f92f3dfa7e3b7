import { createSimulatedHarness } from "./harness.ts";
import { defineTransportContract } from "./transport-suite.ts";

defineTransportContract("frames over simulated links", createSimulatedHarness);
