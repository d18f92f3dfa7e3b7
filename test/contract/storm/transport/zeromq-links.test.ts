import { createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { createRealHarness } from "../../runtime/harness.ts";
import { defineLinksSuite, type LinksSuiteOptions } from "../../runtime/links-suite.ts";

const all: readonly LinksSuiteOptions[] = [{ scheme: "tcp" }, { scheme: "ipc" }, { scheme: "tcp", host: "0.0.0.0" }];
for (const options of all) defineLinksSuite(createRealHarness({ name: "ZeroMQ", links: createZeromqLinks() }), options);
