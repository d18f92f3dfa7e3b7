import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Blacklist, emptyBlacklist, nextBlacklist } from "../../../../src/storm/scheduler/blacklist.ts";
import {
  BlacklistScheduler,
  type ClusterSnapshot,
  createScheduler,
  readBlacklistRules,
} from "../../../../src/storm/scheduler/index.ts";
import { noAssignments, supervisor, topology } from "./clusters.ts";

const s1 = supervisor("s1", 2);
const s2 = supervisor("s2", 2);
const s3 = supervisor("s3", 2);
const storm = readBlacklistRules({});

/** Returns the blacklisted supervisors after each round. */
function runRounds(rules: typeof storm, snapshots: readonly ClusterSnapshot[]): { avoided: string[]; end: Blacklist } {
  let end = emptyBlacklist;
  const avoided = snapshots.map((snapshot) => {
    end = nextBlacklist(rules, end, snapshot);
    return [...end.hosts].join();
  });
  return { avoided, end };
}

function cluster(...supervisors: ClusterSnapshot["supervisors"]): ClusterSnapshot {
  return { supervisors, topologies: [], assignments: noAssignments };
}

describe("the rules of the blacklist", () => {
  it("are Storm's, in rounds of nimbus.monitor.freq.secs", () => {
    assert.deepEqual(storm, { windowRounds: 30, toleranceCount: 3, resumeRounds: 180, badSlots: true });
    assert.equal(readBlacklistRules({ "nimbus.monitor.freq.secs": 1 }).windowRounds, 300);
  });
});

describe("the blacklist", () => {
  it("releases the only host that a topology may use, although other hosts have free slots", () => {
    const gone = cluster(s1, s3);
    const all = cluster(s1, s2, s3);
    const withClosedNodes = (closedNodes: ReadonlySet<string>) => ({
      ...all,
      topologies: [topology("t", 1, [1], { closedNodes })],
    });
    const isAvoided = (last: ClusterSnapshot) => runRounds(storm, [all, gone, gone, gone, last]).end.avoided.has("s2");
    assert.deepEqual([withClosedNodes(new Set(["s1"])), withClosedNodes(new Set(["s1", "s3"]))].map(isAvoided), [
      true,
      false,
    ]);
  });

  it("avoids a supervisor that was missing in three recent rounds, until the resume time is over", () => {
    const gone = cluster(s1, s3);
    const all = cluster(s1, s2, s3);
    const rules = { ...storm, windowRounds: 5, resumeRounds: 4 };
    assert.deepEqual(runRounds(rules, [all, gone, all, gone, all, gone, all, all, all, all, all]).avoided, [
      "",
      "",
      "",
      "",
      "",
      "",
      "host-s2",
      "host-s2",
      "host-s2",
      "",
      "",
    ]);
  });

  it("counts the slot of a dead worker against its supervisor, unless bad slots are ignored", () => {
    const topologies = [topology("t", 1, [1])];
    const assignments = new Map([["t", [{ slot: { node: "s1", port: 6700 }, executors: [[1, 1] as const] }]]]);
    const deadExecutors = new Map([["t", [[1, 1] as const]]]);
    const bad = { supervisors: [s1, s2], topologies, assignments, deadExecutors };
    assert.deepEqual(runRounds(storm, [cluster(s1, s2), bad, bad, bad]).avoided, ["", "", "", "host-s1"]);
    const lenient = { ...storm, badSlots: false };
    assert.deepEqual(runRounds(lenient, [cluster(s1, s2), bad, bad, bad]).avoided, ["", "", "", ""]);
  });

  it("keeps workers off a listed host unless slots run out, and logs each listing and release", () => {
    const messages: string[] = [];
    const rules = { ...storm, toleranceCount: 1, resumeRounds: 3 };
    const scheduler = new BlacklistScheduler(createScheduler({}), rules, (message) => messages.push(message));
    const listNodes = (workers: number) => {
      const snapshot = { ...cluster(s1, s2), topologies: [topology("t", workers, [4])] };
      return scheduler
        .schedule(snapshot)
        .assignments.get("t")
        ?.map(({ slot }) => slot.node);
    };
    scheduler.schedule(cluster(s1, s2));
    scheduler.schedule(cluster(s1));
    assert.deepEqual([scheduler.isBlacklisted("s1"), scheduler.isBlacklisted("s2")], [false, true]);
    assert.deepEqual(listNodes(2), ["s1", "s1"]);
    assert.deepEqual(listNodes(3), ["s1", "s1", "s2"]);
    assert.equal(scheduler.isBlacklisted("s2"), false);
    assert.deepEqual(messages, [
      "Supervisor s2 was missing, or missed slots, in 1 of the last 30 rounds: its host is blacklisted for 3 rounds",
      "Supervisor s2 is no longer blacklisted",
    ]);
  });

  it("eventually forgets a supervisor that never returns", () => {
    const rules = { ...storm, windowRounds: 3, resumeRounds: 2 };
    const gone = cluster(s1);
    const { end } = runRounds(rules, [cluster(s1, s2), gone, gone, gone, gone, gone, gone, gone, gone]);
    assert.deepEqual([...end.known.keys()], ["s1"]);
    assert.deepEqual([...end.avoided.keys()], []);
  });
});
