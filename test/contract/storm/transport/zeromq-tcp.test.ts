import { defineTransportContract } from "./transport-suite.ts";
import { createTcpHarness } from "./zeromq-harness.ts";

defineTransportContract("frames over ZeroMQ, tcp", createTcpHarness);
