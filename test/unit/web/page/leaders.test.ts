/** The page names only a leader, and only a term, for which it has evidence. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { keepFirstEvents } from "../../../../src/storm/client/ui-snapshot.ts";
import { findZooKeeperLeader, listLeaderTerms } from "../../../../src/web/page/leader-terms.ts";

const elected = (host: string, atMs: number) =>
  ({ seq: atMs, atMs, event: "leader-elected", host, port: 6627 }) as const;

it("a term that began before a gap in the events is left out", () => {
  const events = [elected("node2", 9000), elected("node1", 1000)];
  const listHosts = (gapMs: number) => listLeaderTerms(events, gapMs).map(({ host }) => host);
  assert.deepEqual(listHosts(0), ["node2", "node1"]);
  assert.deepEqual(listHosts(1000), ["node2"]);
});

it("traced tuples do not push an election out of the history", () => {
  const traced = [5000, 4000, 3000].map((atMs) => ({ seq: atMs, atMs, event: "tuple-sampled" }) as const);
  const kept = keepFirstEvents([...traced, elected("node1", 1000)], 2);
  assert.deepEqual(
    kept.map(({ atMs }) => atMs),
    [5000, 4000, 1000],
  );
});

it("of two ZooKeeper servers that claim to lead, the one in the newer epoch does", () => {
  const older = { mode: "leader", zxid: "0x1000000ff" } as const;
  assert.equal(findZooKeeperLeader([older, { mode: "leader", zxid: "0x200000000" }]), 1);
  assert.equal(findZooKeeperLeader([{ ...older, mode: "follower" }]), -1);
});
