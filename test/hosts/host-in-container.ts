/** Makes a container that is used as a host. */
import { after, before } from "node:test";
import { openContainers } from "../../provision/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { provideMirror, sharedLabHome } from "../kit/conda.ts";
import { type ContainerEngine, type EngineKind, startContainerEngine } from "./container-engine.ts";
import { describeHostContract } from "./host-contract.ts";

/** Runs the host contract against a container. */
export function describeHostInContainer(kind: EngineKind): void {
  let engine: ContainerEngine;
  before(async () => {
    await provideMirror(["image"]);
    engine = await startContainerEngine(kind);
  });
  after(() => engine?.[Symbol.asyncDispose]());

  describeHostContract(async () => {
    const [node1] = await openContainers({
      runtime: createRealRuntime({ name: "test", self: { command: [] }, level: "error" }),
      environment: engine.environment,
      localUser: { name: "me", home: "/nonexistent" },
      acceptHostKey: async () => false,
      labHome: sharedLabHome,
      cluster: "contract",
      home: "/export/server/storm-lab",
      nodes: [{ name: "node1", address: "127.0.0.1", ports: [] }],
    });
    return must(node1, "node1");
  });
}
