import { it } from "node:test";
import { createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { posixOnly } from "../../../kit/index.ts";
import { createRealHarness } from "../../runtime/harness.ts";
import { defineLinksSuite, type LinksSuiteOptions } from "../../runtime/links-suite.ts";

const all: readonly LinksSuiteOptions[] = [{ scheme: "tcp" }, { scheme: "ipc" }, { scheme: "tcp", host: "0.0.0.0" }];
for (const options of all) {
  const skip = options.scheme === "ipc" && posixOnly("socket files of ZeroMQ");
  if (skip) it("ZeroMQ over ipc", { skip });
  else defineLinksSuite(createRealHarness({ name: "ZeroMQ", links: createZeromqLinks() }), options);
}
