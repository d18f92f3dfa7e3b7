import { defineTransportContract } from "./transport-suite.ts";
import { createIpcHarness } from "./zeromq-stage.ts";

defineTransportContract("frames over ZeroMQ, ipc", createIpcHarness);
