import { createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { createRealHarness } from "../../runtime/harness.ts";
import { defineRequestSuite } from "../../runtime/request-suite.ts";

defineRequestSuite(createRealHarness({ name: "ZeroMQ", links: createZeromqLinks() }));
