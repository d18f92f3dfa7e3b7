import { defineTransportContract } from "./transport-suite.ts";
import { createIpcHarness } from "./zeromq-harness.ts";

defineTransportContract("frames over ZeroMQ, ipc", createIpcHarness);
