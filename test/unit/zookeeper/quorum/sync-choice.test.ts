import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { encodeProposal, opCode, type Proposal } from "../../../../src/platform/wire/zookeeper/index.ts";
import type { CommittedWindow } from "../../../../src/zookeeper/server/disk/database.ts";
import { chooseSync, chooseSyncFromLog, type SyncChoice } from "../../../../src/zookeeper/server/quorum/sync-choice.ts";

const epoch = 0x1_0000_0000;
const toZxid = (e: number, counter: number): number => e * epoch + counter;

function proposal(zxid: number): Proposal {
  return encodeProposal(
    { clientId: 1n, cxid: 1, zxid, timeMs: 0, type: opCode.error },
    { kind: "error", type: opCode.error, error: -101 },
  );
}

function createWindow(zxids: readonly number[], lastProcessed: number): CommittedWindow {
  const proposals = zxids.map(proposal);
  return {
    minZxid: zxids[0] ?? lastProcessed,
    maxZxid: zxids.at(-1) ?? lastProcessed,
    length: zxids.length,
    at: (index) => proposals[index]!,
  };
}

/** Returns the kind, its zxid, and the zxids that follow. */
function summarize(choice: SyncChoice): unknown {
  if (choice.kind === "log" || choice.kind === "snap") return choice.kind;
  return [choice.kind, choice.zxid, ...choice.missing.map(({ header }) => header.zxid)];
}

describe("the sync mode for a learner", () => {
  const zxids = [toZxid(1, 3), toZxid(1, 4), toZxid(1, 5), toZxid(2, 1), toZxid(2, 2), toZxid(2, 4)];
  const last = toZxid(2, 4);
  const choose = (learner: number, processed = last) =>
    summarize(
      chooseSync(learner, {
        lastProcessedZxid: processed,
        committed: createWindow(zxids, processed),
        historyFromZxid: 0,
      }),
    );

  it("is an empty DIFF if it is up to date", () => {
    assert.deepEqual(choose(last), ["diff", last]);
    assert.deepEqual(choose(toZxid(3, 0), toZxid(3, 0)), ["diff", toZxid(3, 0)]);
  });

  it("is a DIFF if its last zxid is in the window of committed proposals", () => {
    assert.deepEqual(choose(toZxid(1, 5)), ["diff", last, toZxid(2, 1), toZxid(2, 2), toZxid(2, 4)]);
    assert.deepEqual(choose(toZxid(1, 3)), ["diff", last, ...zxids.slice(1)]);
  });

  it("is a DIFF if its last zxid is the start of an epoch", () => {
    assert.deepEqual(choose(toZxid(2, 0)), ["diff", last, toZxid(2, 1), toZxid(2, 2), toZxid(2, 4)]);
  });

  it("is a TRUNC if it is ahead, but a SNAP if its last zxid is only the start of a later epoch", () => {
    assert.deepEqual(choose(toZxid(2, 9)), ["trunc", last]);
    assert.equal(choose(toZxid(3, 0)), "snap");
  });

  it("is a TRUNC to the last common transaction if it diverged within the same epoch", () => {
    assert.deepEqual(choose(toZxid(2, 3)), ["trunc", toZxid(2, 2), toZxid(2, 4)]);
  });

  it("is a SNAP if it diverged in an earlier epoch", () => {
    assert.equal(choose(toZxid(1, 6)), "snap");
  });

  it("is decided from the transaction log if it is behind the committed window", () => {
    assert.equal(choose(toZxid(1, 2)), "log");
    const empty = { lastProcessedZxid: last, committed: createWindow([], last), historyFromZxid: last };
    assert.equal(summarize(chooseSync(toZxid(1, 2), empty)), "log");
  });

  const chooseFromLog = (learner: number, log: readonly number[], historyFromZxid: number) =>
    summarize(
      chooseSyncFromLog(learner, log.map(proposal), {
        lastProcessedZxid: last,
        committed: createWindow(zxids, last),
        historyFromZxid,
      }),
    );

  it("is a DIFF from the log if the log has its last zxid and reaches the committed window", () => {
    const log = [toZxid(1, 1), toZxid(1, 2), toZxid(1, 3), toZxid(1, 4)];
    assert.deepEqual(chooseFromLog(toZxid(1, 1), log, 0), ["diff", last, toZxid(1, 2), ...zxids]);
    assert.equal(chooseFromLog(toZxid(1, 1), log.slice(0, 2), 0), "snap");
    assert.equal(chooseFromLog(toZxid(1, 1), [], 0), "snap");
  });

  it("is a DIFF if its last zxid is that of the snapshot which the log continues", () => {
    assert.deepEqual(chooseFromLog(toZxid(1, 1), [toZxid(0, 7), toZxid(1, 2), toZxid(1, 3)], toZxid(1, 1)), [
      "diff",
      last,
      toZxid(1, 2),
      ...zxids,
    ]);
  });

  it("is a SNAP if the leader's log has a gap, filled by a snapshot, after its last zxid", () => {
    assert.equal(chooseFromLog(toZxid(1, 1), [toZxid(1, 1), toZxid(1, 3)], toZxid(1, 2)), "snap");
  });

  it("is a TRUNC if it diverged within the range of the log", () => {
    assert.deepEqual(chooseFromLog(toZxid(1, 2), [toZxid(1, 1), toZxid(1, 3), toZxid(1, 4)], 0), [
      "trunc",
      toZxid(1, 1),
      ...zxids,
    ]);
  });
});
