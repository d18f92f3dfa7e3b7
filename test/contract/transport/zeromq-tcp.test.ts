import { defineTransportContract } from "./transport-suite.ts";
import { createTcpHarness } from "./zeromq-stage.ts";

defineTransportContract("frames over ZeroMQ, tcp", createTcpHarness);
