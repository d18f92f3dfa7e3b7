/** Makes a container that is used as a host. */
import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { after, before, it } from "node:test";
import { openContainers } from "../../provision/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { provideMirror, sharedLabHome } from "../kit/conda.ts";
import { timeouts, waitForOutput, withDeadline } from "../kit/index.ts";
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

  const open = async () => {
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
  };
  describeHostContract(open);

  if (kind === "Docker")
    it("stops waiting for a server whose container is paused", async () => {
      const docker = (verb: string) => {
        const args = ["--host", engine.environment.DOCKER_HOST, verb, "storm-lab-contract-node1"];
        return waitForOutput(engine.startInside("docker", args), timeouts.command);
      };
      await using host = await open();
      const started = Promise.withResolvers<string>();
      const options = { input: new PassThrough(), onLine: started.resolve, failsOnPause: true };
      const failed = assert.rejects(host.run(["sh", "-c", "echo started; cat"], options), {
        code: "SL-HOST-LOST",
        hint: /storm-lab start/,
      });
      await withDeadline(started.promise, timeouts.command, "the first line");
      await docker("pause");
      await withDeadline(failed, timeouts.reaction, "the end of the run").finally(() => docker("unpause"));
    });
}
