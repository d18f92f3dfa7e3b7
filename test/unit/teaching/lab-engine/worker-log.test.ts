/** Tests how a lab's check reads a worker's log when the ui daemon refuses. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ClusterLayout, ProvisionContext } from "../../../../provision/index.ts";
import { type HttpHandler, serveHttp } from "../../../../src/network/http/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { UiClient } from "../../../../src/storm/client/index.ts";
import { LabCluster } from "../../../../src/teaching/lab-engine/index.ts";

/** Reads the log of a worker from a ui daemon that answers with this status. */
async function readLog(status: number, topologyId: string): Promise<string> {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const handler: HttpHandler = (_request, answer) => {
    answer({ status, contentType: "text/plain", body: "a line" });
    return () => {};
  };
  const options = {
    name: "ui",
    portKey: "ui.port",
    host: null,
    port: 8080,
    bodyBytesMax: 1000,
    connectionsMax: 10,
    names: [],
  };
  const limit = { what: "the log", deadlineMs: 60_000 };
  await world.finish(serveHttp(world.start({ host: "ui" }).runtime, { ...options, handler }), limit);
  const { runtime } = world.start({ host: "desk" });
  class Cluster extends LabCluster {
    override get ui(): UiClient {
      return new UiClient({ runtime, url: "http://ui:8080" });
    }
  }
  const cluster = new Cluster({ runtime } as ProvisionContext, {} as ClusterLayout, new AbortController().signal);
  return world.finish(cluster.readWorkerLog(topologyId, "node2", 6700), limit);
}

describe("a worker's log in a check", () => {
  it("is empty while the ui daemon answers 404", async () => {
    assert.equal(await readLog(200, "wc-1-1"), "a line");
    assert.equal(await readLog(404, "wc-1-1"), "");
  });

  it("is an error with another status, even if the topology's id holds 404", async () => {
    await assert.rejects(readLog(500, "wc-404-1"), { code: "SL-UI-REFUSED" });
  });
});
