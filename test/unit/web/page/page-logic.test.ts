/** Tests without a browser how the page processes numbers, events and addresses. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { UiGraph, UiTopology } from "../../../../src/storm/client/index.ts";
import { formatShortNumber, Rates } from "../../../../src/storm/client/index.ts";
import { applyClusterEvent, emptyUiSnapshot, findLatencyMs } from "../../../../src/storm/client/ui-snapshot.ts";
import { layOutTimeAxis } from "../../../../src/web/page/board/time-axis.ts";
import { fitGraph } from "../../../../src/web/page/graph-layout.ts";
import { createPageTranslator } from "../../../../src/web/page/messages.ts";
import { OverdueWorkers } from "../../../../src/web/page/overdue-workers.ts";
import { formatRoute, parseRoute } from "../../../../src/web/page/route.ts";
import { assertEvery } from "../../../kit/index.ts";

const createEvent = (event: string, more: object = {}) => ({ seq: 1, atMs: 0, event, ...more });
const slot = (port: number) => ({ host: "n1", port });

it("a latency of zero is no measurement", () => {
  const bolt = { executeLatency: "0.250", processLatency: "0.000" };
  assert.deepEqual([findLatencyMs(bolt), findLatencyMs(bolt, "processLatency")], [0.25, null]);
  assert.deepEqual([findLatencyMs({ completeLatency: "0" }), findLatencyMs({ completeLatency: 1.5 })], [null, 1.5]);
});

describe("the page's cluster snapshot", () => {
  it("applies topology, worker and error events, from submission to removal", () => {
    const id = "wc-1-1";
    let snapshot = applyClusterEvent(
      emptyUiSnapshot,
      createEvent("topology-submitted", { id, name: "wc", status: "ACTIVE" }),
    );
    snapshot = applyClusterEvent(
      snapshot,
      createEvent("topology-scheduled", { id, addedSlots: [slot(1), slot(2)], removedSlots: [] }),
    );
    snapshot = applyClusterEvent(snapshot, createEvent("worker-started", { id, slot: slot(1) }));
    const alive = snapshot.topologies[0];
    assert.deepEqual([alive?.slots, alive?.liveWorkers], [[slot(1), slot(2)], [slot(1)]]);
    snapshot = applyClusterEvent(snapshot, createEvent("worker-ended", { id, slot: slot(1) }));
    assert.deepEqual(snapshot.topologies[0]?.liveWorkers, []);
    snapshot = applyClusterEvent(
      snapshot,
      createEvent("topology-scheduled", { id, addedSlots: [slot(3)], removedSlots: [slot(1)] }),
    );
    assert.deepEqual(snapshot.topologies[0]?.slots, [slot(3), slot(2)]);
    snapshot = applyClusterEvent(snapshot, createEvent("topology-status", { id, status: "KILLED" }));
    assert.equal(snapshot.topologies[0]?.status, "KILLED");
    assert.deepEqual(applyClusterEvent(snapshot, createEvent("topology-removed", { id })).topologies, []);
  });

  it("tracks the leader, nimbuses and supervisors, and ignores unknown events", () => {
    const n1 = { host: "n1", port: 6627 };
    let snapshot = applyClusterEvent(emptyUiSnapshot, createEvent("nimbus-joined", n1));
    snapshot = applyClusterEvent(snapshot, createEvent("leader-elected", n1));
    assert.deepEqual([snapshot.leader, snapshot.nimbuses], [n1, [n1]]);
    assert.equal(
      applyClusterEvent(snapshot, createEvent("leader-lost", { host: "n2", port: 6627 })).leader,
      snapshot.leader,
    );
    assert.equal(applyClusterEvent(snapshot, createEvent("leader-lost", n1)).leader, null);
    snapshot = applyClusterEvent(snapshot, createEvent("supervisor-joined", { id: "s", host: "n2", slots: 4 }));
    assert.deepEqual(snapshot.supervisors, [{ id: "s", host: "n2", slots: 4 }]);
    assert.deepEqual(applyClusterEvent(snapshot, createEvent("supervisor-lost", { id: "s" })).supervisors, []);
    assert.deepEqual(applyClusterEvent(snapshot, createEvent("something-new", { id: "s" })), snapshot);
  });
});

describe("a rate", () => {
  it("is the increase per second between two heartbeats, kept until the next, and 0 if they stop", () => {
    const rates = new Rates();
    assert.deepEqual(
      [
        [0, 1000],
        [0, 2000],
        [500, 3000],
        [700, 4000],
        [800, 6000],
        [800, 11_900],
        [800, 12_100],
        [10, 18_000],
      ].map(([value = 0, nowMs = 0]) => rates.add("k", value, nowMs)),
      [null, null, null, null, 100, 100, 0, null],
      "a count that falls is another worker's",
    );
  });

  it("lasts between the updates of Storm 1's nimbus, which are ten seconds apart", () => {
    const rates = new Rates();
    for (const update of [0, 1, 2]) rates.add("k", update * 1000, update * 10_000);
    assert.deepEqual([rates.add("k", 2000, 31_900), rates.add("k", 2000, 32_100)], [100, 0]);
  });

  it("is not changed by late reports, and is unknown once they have stopped", () => {
    const rates = new Rates();
    const add = (nowSecs: number, reportSecs: number) =>
      rates.add("k", reportSecs * 20, nowSecs * 1000, [reportSecs * 1000]);
    for (const secs of [0, 2, 4, 6]) add(secs, secs);
    assert.deepEqual([add(14, 6), add(15, 8), add(16, 16), add(26, 16), add(30, 16)], [20, 20, 20, 20, null]);
  });

  it("is unknown once one executor has missed a report of the other, but not while they take turns", () => {
    const measure = (frozenSecs: number) => {
      const rates = new Rates();
      const found = Array.from({ length: 15 }, (_, secs) => {
        const reportsSecs = [secs - (secs % 2), Math.min(frozenSecs, secs - ((secs + 1) % 2))];
        const count = reportsSecs.reduce((sum, each) => sum + 5 * each, 0);
        return rates.add(
          "k",
          count,
          secs * 1000,
          reportsSecs.map((each) => each * 1000),
        );
      });
      return found.at(-1);
    };
    assert.deepEqual([measure(Infinity), measure(11)], [10, null]);
  });

  it("is unknown after an outage, instead of an average over it", () => {
    const rates = new Rates();
    const found = [0, 3, 6, 30].map((secs) => rates.add("k", Math.min(secs, 9) * 20, secs * 1000));
    assert.deepEqual(found, [null, null, 20, null]);
  });

  it("does not depend on when polling began, since the first count may be of any age", () => {
    for (const firstMs of [9400, 5000]) {
      const rates = new Rates();
      const found = [firstMs, 10_000, 13_000].map((nowMs, heartbeat) => rates.add("k", heartbeat * 60, nowMs));
      assert.deepEqual(found, [null, null, 20]);
    }
  });

  it("stays near a steady rate if heartbeats are seen a second early or late", () => {
    const rates = new Rates();
    const seenMs = [0, 2000, 4000, 6000, 9000, 10_000, 13_000, 14_000];
    const found = seenMs.map((nowMs, heartbeat) => rates.add("k", heartbeat * 200, nowMs));
    assert.deepEqual(
      found.slice(4).map((rate) => Math.round(rate ?? 0)),
      [86, 100, 86, 120],
    );
  });

  it("is formatted briefly, with k, M or G for large values", () => {
    const texts = [0, 0.25, 7, 12.34, 999, 1234, 12_345, 123_456, 1_234_567, 12e9].map(formatShortNumber);
    assert.deepEqual(texts, ["0", "0.3", "7", "12.3", "999", "1234", "12.3k", "123k", "1.2M", "12.0G"]);
  });
});

it("a worker's figures are overdue once it has missed two reports, unless it has none", () => {
  const overdue = new OverdueWorkers();
  const findAt = (nowMs: number, ...uptimes: number[]) => {
    const workers = uptimes.map((uptimeSeconds, port) => ({ host: "node2", port, uptimeSeconds }));
    const page = { workers, configuration: { "executor.metrics.frequency.secs": 2 } } as unknown as UiTopology;
    return overdue.find(page, nowMs).map(({ port, sinceMs }) => [port, sinceMs]);
  };
  assert.deepEqual(
    [findAt(1000, 5, 5, 0), findAt(9000, 13, 5, 0), findAt(11_000, 15, 5, 0), findAt(12_000, 15, 16, 0)],
    [[], [], [[1, 1000]], []],
  );
});

describe("a URL of the page", () => {
  it("round-trips its view, also with special characters, and falls back to the cluster view", () => {
    const route = { view: "component", id: "a/b-1", component: "c%d #é" } as const;
    assert.deepEqual(parseRoute(formatRoute(route)), route);
    assert.deepEqual(parseRoute("#/topology/x"), { view: "topology", id: "x" });
    assert.equal(formatRoute(parseRoute("#/topology/x/workers")), "#/topology/x/workers");
    assert.deepEqual(parseRoute("#/topology/x/no-such-tab"), { view: "topology", id: "x" });
    for (const hash of ["", "#", "#/", "#/nothing", "#/topology", "#/%ff"])
      assert.deepEqual(parseRoute(hash), { view: "cluster" });
  });
});

describe("the graph of the page", () => {
  const input = (component: string, stream = "default") => ({
    ":component": component,
    ":stream": stream,
    ":grouping": "shuffle",
  });
  const shape = {
    spout: { ":type": "spout" as const, ":inputs": [] },
    split: { ":type": "bolt" as const, ":inputs": [input("spout"), input("count", "again")] },
    count: { ":type": "bolt" as const, ":inputs": [input("split"), input("split", "odd")] },
    __acker: { ":type": "bolt" as const, ":inputs": [input("spout", "__ack_init")] },
  } as unknown as UiGraph;

  it("is laid out downwards, with an edge for every stream, also with a cycle", () => {
    const { nodes, edges } = fitGraph(shape, false);
    const y = Object.fromEntries(nodes.map((node) => [node.id, node.y]));
    assert.deepEqual(Object.keys(y), ["spout", "split", "count"]);
    assert.ok((y.spout ?? 0) < (y.split ?? 0) && (y.split ?? 0) < (y.count ?? 0));
    assert.deepEqual(
      edges.map(({ from, stream, to }) => `${from} ${stream} ${to}`),
      ["spout default split", "count again split", "split default count", "split odd count"],
    );
    assertEvery(edges, ({ points }) => points.length >= 2);
    assert.equal(fitGraph(shape, true).nodes.length, 4);
  });

  it("has room for the texts of an edge that passes other components", () => {
    const passing = {
      ...shape,
      split: { ":type": "bolt", ":inputs": [input("spout")] },
      count: { ":type": "bolt", ":inputs": [input("spout", "a"), input("spout", "b"), input("split")] },
    } as unknown as UiGraph;
    const { edges, width } = fitGraph(passing, false);
    const points = edges.flatMap((edge) => edge.points);
    assertEvery(points, ({ x }) => x >= 24 && x <= width - 24);
  });

  it("is laid out from left to right if many bolts read one spout", () => {
    const bolts = [..."abcdef"].map((id) => [id, { ":type": "bolt", ":inputs": [input("spout")] }]);
    const {
      nodes: [spout, ...others],
    } = fitGraph({ spout: shape.spout, ...Object.fromEntries(bolts) }, false);
    assertEvery(others, ({ x }) => x > (spout?.x ?? x));
  });
});

describe("the page's messages", () => {
  it("interpolate values in both languages", () => {
    const values = { name: "wc", address: "n1:6700" };
    assert.equal(createPageTranslator("en")("worker-ended", values), "wc: worker on n1:6700 went offline");
    assert.equal(createPageTranslator("zh")("worker-ended", values), "wc：n1:6700 上的 worker 离线");
  });
});

it("the time axis of the board has round ticks, with dates only if it spans days", () => {
  const listLabels = (from: string, to: string) => {
    const { ticks, format } = layOutTimeAxis(Date.parse(from), Date.parse(to), true, 4);
    return ticks.map(format);
  };
  assert.deepEqual(listLabels("2026-11-11T10:01:10Z", "2026-11-11T10:16Z"), ["10:05", "10:10", "10:15"]);
  assert.deepEqual(listLabels("2026-11-11T01:00Z", "2026-11-13T10:00Z"), ["2026-11-12", "2026-11-13"]);
});
