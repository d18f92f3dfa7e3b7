import { createInprocessHarness } from "./harness.ts";
import { defineTransportContract } from "./transport-suite.ts";

defineTransportContract("in one process", createInprocessHarness);
