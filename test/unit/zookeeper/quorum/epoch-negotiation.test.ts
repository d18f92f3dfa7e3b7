import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { EpochNegotiation } from "../../../../src/zookeeper/server/quorum/epoch-negotiation.ts";
import { createMajorityVerifier } from "../../../../src/zookeeper/server/quorum/quorum-verifier.ts";

const epoch = 0x1_0000_0000;

/** Creates the negotiation for server 3 of three, whose last transaction is number 7 of epoch 4. */
function createEstablishment(): EpochNegotiation {
  return new EpochNegotiation(3, createMajorityVerifier([1, 2, 3]), 4, 4 * epoch + 7);
}

describe("a leader that establishes its epoch", () => {
  it("picks an epoch one above the highest that a quorum, itself included, has accepted", () => {
    const leader = createEstablishment();
    leader.offer(1, 6);
    leader.offer(2, 4);
    assert.equal(leader.epoch, null);
    leader.offer(3, 5);
    assert.equal(leader.epoch, 7);
    leader.offer(1, 99);
    assert.equal(leader.epoch, 7);
  });

  it("does not count observers toward the quorum, but considers their accepted epochs", () => {
    const leader = createEstablishment();
    leader.offer(3, 4);
    leader.offer(8, 9);
    assert.equal(leader.epoch, null);
    leader.offer(1, 4);
    assert.equal(leader.epoch, 10);
  });

  it("detects a follower that is ahead of it, by epoch or by zxid", () => {
    assert.equal(createEstablishment().ackEpoch(1, 5, 0), "ahead");
    assert.equal(createEstablishment().ackEpoch(1, 4, 4 * epoch + 8), "ahead");
    assert.equal(createEstablishment().ackEpoch(1, 4, 4 * epoch + 7), "counted");
    assert.equal(createEstablishment().ackEpoch(1, 3, 9 * epoch), "counted");
  });

  it("uses the start of its current epoch as its last zxid if that epoch has no transactions yet", () => {
    const leader = new EpochNegotiation(3, createMajorityVerifier([1, 2, 3]), 4, 3 * epoch + 7);
    assert.equal(leader.ackEpoch(1, 4, 4 * epoch), "counted");
  });

  it("is elected by a quorum of epoch acks, not counting those that had accepted the epoch before", () => {
    const leader = createEstablishment();
    assert.equal(leader.ackEpoch(1, -1, 0), "not-counted");
    assert.equal(leader.ackEpoch(3, 4, 4 * epoch + 7), "counted");
    assert.equal(leader.elected, false);
    assert.equal(leader.ackEpoch(2, 4, 0), "counted");
    assert.equal(leader.elected, true);
  });

  it("admits a follower that arrives after the quorum, even if it is ahead", () => {
    const leader = createEstablishment();
    leader.ackEpoch(3, 4, 4 * epoch + 7);
    leader.ackEpoch(2, 4, 0);
    assert.equal(leader.ackEpoch(1, 4, 4 * epoch + 9), "not-counted");
  });

  it("is established when a quorum holds its history", () => {
    const leader = createEstablishment();
    leader.ackNewLeader(1);
    leader.ackNewLeader(2);
    assert.equal(leader.established, false);
    leader.ackNewLeader(3);
    assert.equal(leader.established, true);
    assert.deepEqual(leader.syncedSids, [1, 2, 3]);
  });
});
