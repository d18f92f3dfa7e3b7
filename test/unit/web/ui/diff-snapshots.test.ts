import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  type ClusterSnapshot,
  emptySnapshot,
  type TopologySnapshot,
} from "../../../../src/web/ui/events/cluster-snapshot.ts";
import { diffSnapshots } from "../../../../src/web/ui/events/diff-snapshots.ts";
import { EventLog } from "../../../../src/web/ui/events/event-log.ts";

const one = { host: "node1", port: 6700 };
const two = { host: "node2", port: 6701 };

function topology(overrides: Partial<TopologySnapshot> = {}): TopologySnapshot {
  return {
    name: "wc",
    status: "ACTIVE",
    workers: 2,
    isDebugged: false,
    slots: new Map([["node1:6700", one]]),
    liveWorkers: new Map(),
    errors: new Map(),
    ...overrides,
  };
}

function createSnapshot(overrides: Partial<ClusterSnapshot> = {}): ClusterSnapshot {
  return { ...emptySnapshot, ...overrides };
}

const withTopology = (overrides?: Partial<TopologySnapshot>) =>
  createSnapshot({ topologies: new Map([["wc-1-1", topology(overrides)]]) });
const createBeats = (startedSecs: number, uptimeSecs = 9) =>
  new Map([["node1:6700", { ...one, executors: 3, startedSecs, uptimeSecs }]]);

describe("the events between two cluster snapshots", () => {
  it("are none if the snapshots are equal", () => {
    assert.deepEqual(diffSnapshots(withTopology(), withTopology()), []);
  });

  it("mark the error of a worker that has crashed before it was seen", () => {
    const errors = new Map([["split", { error: "no", timeSecs: 5, slot: one }]]);
    const isAtStart = (before: ClusterSnapshot) => diffSnapshots(before, withTopology({ errors })).at(-1)?.isAtStart;
    assert.equal(isAtStart(withTopology()), true);
    assert.equal(isAtStart(withTopology({ liveWorkers: createBeats(1) })), undefined);
  });

  it("report joined and lost nimbuses and supervisors, and leader changes", () => {
    const nimbus = (name: string) => ({ host: name, port: 6627 });
    const before = createSnapshot({
      nimbuses: new Map([["n1:6627", nimbus("n1")]]),
      leader: "n1:6627",
      supervisors: new Map([["s1", { host: "node1", slots: 4 }]]),
    });
    const after = createSnapshot({
      nimbuses: new Map([["n2:6627", nimbus("n2")]]),
      leader: "n2:6627",
      supervisors: new Map([["s2", { host: "node2", slots: 2 }]]),
    });
    assert.deepEqual(diffSnapshots(before, after), [
      { event: "nimbus-joined", ...nimbus("n2") },
      { event: "nimbus-lost", ...nimbus("n1") },
      { event: "leader-lost", ...nimbus("n1") },
      { event: "leader-elected", ...nimbus("n2") },
      { event: "supervisor-joined", id: "s2", host: "node2", slots: 2 },
      { event: "supervisor-lost", id: "s1", host: "node1" },
    ]);
  });

  it("report a topology being submitted, scheduled, moved, killed and removed", () => {
    const id = "wc-1-1";
    assert.deepEqual(diffSnapshots(createSnapshot(), withTopology({ liveWorkers: createBeats(100) })), [
      { event: "topology-submitted", id, name: "wc", status: "ACTIVE", workers: 2 },
      { event: "topology-scheduled", id, addedSlots: [one], removedSlots: [] },
      { event: "worker-started", id, slot: one, executors: 3 },
    ]);
    const moved = withTopology({ status: "KILLED", slots: new Map([["node2:6701", two]]) });
    assert.deepEqual(diffSnapshots(withTopology({ liveWorkers: createBeats(100) }), moved), [
      { event: "topology-status", id, name: "wc", from: "ACTIVE", status: "KILLED" },
      { event: "topology-scheduled", id, addedSlots: [two], removedSlots: [one] },
      { event: "worker-ended", id, slot: one },
    ]);
    const again = diffSnapshots(
      withTopology({ liveWorkers: createBeats(100, 3) }),
      withTopology({ liveWorkers: createBeats(101, 0) }),
    );
    assert.deepEqual(
      again.map(({ event }) => event),
      ["worker-ended", "worker-started"],
      "a younger one in the same slot",
    );
    assert.deepEqual(
      diffSnapshots(
        withTopology({ liveWorkers: createBeats(100, 3) }),
        withTopology({ liveWorkers: createBeats(101, 4) }),
      ),
      [],
    );
    assert.deepEqual(diffSnapshots(withTopology({ liveWorkers: createBeats(100) }), createSnapshot()), [
      { event: "worker-ended", id, slot: one },
      { event: "topology-removed", id, name: "wc" },
    ]);
  });

  it("distinguish a replaced worker from one that keeps running", () => {
    const [before, same, another] = [100, 101, 103].map((secs) => withTopology({ liveWorkers: createBeats(secs) }));
    assert.ok(before !== undefined && same !== undefined && another !== undefined);
    assert.deepEqual(diffSnapshots(before, same), []);
    assert.deepEqual(diffSnapshots(before, another), [
      { event: "worker-ended", id: "wc-1-1", slot: one },
      { event: "worker-started", id: "wc-1-1", slot: one, executors: 3 },
    ]);
  });

  it("report each error of a component once", () => {
    const withError = (timeSecs: number) =>
      withTopology({ errors: new Map([["split", { error: "no", timeSecs, slot: one }]]) });
    const error = { event: "error", id: "wc-1-1", component: "split", error: "no", slot: one, isAtStart: true };
    assert.deepEqual(diffSnapshots(withTopology(), withError(5)), [error]);
    assert.deepEqual(diffSnapshots(withError(5), withError(5)), []);
    assert.deepEqual(diffSnapshots(withError(5), withError(6)), [error]);
  });
});

describe("an event log", () => {
  it("numbers its events, notifies listeners, and returns the retained events after a number", () => {
    const log = new EventLog({ nowMs: () => 7, monotonicMs: () => 0 }, 3);
    const received: number[] = [];
    const stop = log.listen(({ seq }) => received.push(seq));
    const lost = { event: "nimbus-lost", host: "n", port: 1 } as const;
    log.add([lost, lost]);
    stop();
    log.add([lost]);
    assert.deepEqual(received, [1, 2]);
    assert.deepEqual(log.listAfter(2), [{ seq: 3, atMs: 7, ...lost }]);
    assert.deepEqual([log.listAfter(3), log.listAfter(4)], [[], null]);
    for (let each = 0; each < 10; each++) log.add([lost]);
    assert.equal(log.listAfter(1), null, "forgotten");
    const kept = log.listAfter(log.lastSeq - 3) ?? [];
    assert.deepEqual(
      kept.map(({ seq }) => seq),
      [11, 12, 13],
    );
  });
});
