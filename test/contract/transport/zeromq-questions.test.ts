import { createZeromqLinks } from "../../../src/transport/index.ts";
import { defineRequestSuite } from "../runtime/question-suite.ts";
import { createRealHarness } from "../runtime/sides.ts";

defineRequestSuite(createRealHarness({ name: "ZeroMQ", links: createZeromqLinks() }));
