/** Tests the dashboard's model after the chosen topology has ended, and after the ui daemon was unreachable. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { UiClient } from "../../../src/storm/client/index.ts";
import { ClusterFeed } from "../../../src/tui/dashboard/cluster-feed.ts";
import { type ClusterModel, createEmptyModel } from "../../../src/tui/dashboard/model.ts";
import { createInitialState } from "../../../src/tui/dashboard/state.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });

for (const view of ["graph", "component", "results"] as const) {
  it(`shows nothing of a topology that has ended in the view ${view}`, async () => {
    const refuse = () => Promise.reject(new Error("it is not alive"));
    const ofTopology = [
      "getTopology",
      "getGraph",
      "getTopologyMetrics",
      "getCurves",
      "getComponent",
      "getResults",
      "getPipeline",
    ];
    const client = {
      ...Object.fromEntries(ofTopology.map((name) => [name, refuse])),
      get: async () => ({ topologies: [], problems: [] }),
      subscribe: () => ({ stop: async () => {} }),
    } as unknown as UiClient;
    const shown = { topology: { id: "gone" }, component: {}, results: {} } as unknown as Partial<ClusterModel>;
    const ended = new AbortController();
    const feed: ClusterFeed = new ClusterFeed({
      runtime,
      client,
      diagnose: () => Promise.reject(new Error("there is no cluster")),
      model: { ...createEmptyModel({ cluster: "c", url: "", nodes: [] }), ...shown },
      focus: () => ({ ...createInitialState({ theme: "dark", isReadOnly: false }), view, topology: "gone" }),
      changed: () => {
        if (feed.model.topologies !== null || feed.model.failure !== null) ended.abort();
      },
    });
    await feed.run(ended.signal);
    assert.equal(feed.model.failure, null);
    assert.equal(feed.model[view === "graph" ? "topology" : view], null);
  });
}

/** Returns the states of the connection. The requests that `fails` selects fail until the model has noticed it. */
async function listConnections(fails: (path: string) => boolean): Promise<string[]> {
  const closed = new UiClient({ runtime, url: "http://127.0.0.1:1" });
  const states: string[] = [];
  const client = {
    get: async (path: string) =>
      feed.model.failure === null && fails(path) ? closed.get("topology/summary") : { topologies: [], problems: [] },
    subscribe: (_name: string, { onConnected }: { onConnected: () => void }) => {
      onConnected();
      return { stop: async () => {} };
    },
  } as unknown as UiClient;
  const ended = new AbortController();
  const feed: ClusterFeed = new ClusterFeed({
    runtime,
    client,
    diagnose: () => Promise.reject(new Error("there is no cluster")),
    model: createEmptyModel({ cluster: "c", url: "", nodes: [] }),
    focus: () => ({ ...createInitialState({ theme: "dark", isReadOnly: false }), view: "events" }),
    changed: () => {
      if (states.at(-1) !== feed.model.connection) states.push(feed.model.connection);
      if (feed.model.topologies !== null) ended.abort();
    },
  });
  await feed.run(ended.signal);
  return states;
}

it("is live again when requests succeed, if the event stream has stayed open", async () => {
  assert.deepEqual(await listConnections(() => true), ["live", "disconnected", "live"]);
});

it("stays connected while only the requests that need nimbus time out", async () => {
  assert.deepEqual(await listConnections((path) => path === "topology/summary"), ["live"]);
});
