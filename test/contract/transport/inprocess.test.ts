import { createInprocessHarness } from "./stage.ts";
import { defineTransportContract } from "./transport-suite.ts";

defineTransportContract("in one process", createInprocessHarness);
