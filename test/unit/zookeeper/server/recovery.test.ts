/** Tests recovery at startup. An incomplete log tail is truncated. Corruption aborts startup and overwrites nothing. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isStormLabError } from "../../../../src/platform/base/index.ts";
import { opCode, type Proposal } from "../../../../src/platform/wire/zookeeper/index.ts";
import { purge } from "../../../../src/zookeeper/server/disk/purge.ts";
import { SnapshotDecoder } from "../../../../src/zookeeper/server/disk/snapshot-codec.ts";
import { Disk } from "./database-disk.ts";
import { createProposal, createTxn } from "./proposals.ts";

const snapshots = "/data/version-2";
const logs = "/log/version-2";

async function catchError(promise: Promise<unknown>): Promise<string> {
  try {
    await promise;
  } catch (error) {
    assert.ok(isStormLabError(error), String(error));
    return error.code;
  }
  throw new Error("it started");
}

/** Writes ten transactions, and closes the database in an orderly way. */
async function writeTenTransactions(): Promise<Disk> {
  const disk = new Disk();
  const database = await disk.open();
  await disk.write(database, 1, 10);
  await disk.run(database.close());
  return disk;
}

describe("an empty data folder", () => {
  it("gets snapshot.0 when it is first opened", async () => {
    const disk = new Disk();
    await disk.open();
    assert.deepEqual(await disk.list(snapshots), ["snapshot.0"]);
    assert.equal((await disk.open()).lastProcessedZxid, 0);
  });
});

describe("a restart", () => {
  it("restores every transaction, sessions included", async () => {
    const disk = new Disk();
    const database = await disk.open();
    const session = createProposal(1, { kind: "createSession", type: opCode.createSession, timeoutMs: 9000 }, 5n);
    database.append(session);
    await disk.run(database.sync());
    database.apply(session);
    await disk.write(database, 2, 10);
    const again = await disk.open();
    assert.equal(again.lastProcessedZxid, 10);
    assert.ok(again.tree.get("/n10") !== undefined);
    assert.deepEqual([...again.sessions], [[5n, 9000]]);
    assert.equal(again.committed.length, 10);
    assert.deepEqual([again.committed.minZxid, again.committed.maxZxid], [1, 10]);
  });

  it("loads the newest intact snapshot, and replays the logs after it", async () => {
    const disk = new Disk();
    const database = await disk.open();
    await disk.write(database, 1, 4);
    await disk.run(database.takeSnapshot());
    await disk.write(database, 5, 8);
    await disk.run(database.takeSnapshot());
    await disk.write(database, 9, 10);
    await disk.run(database.close());
    assert.deepEqual(await disk.list(snapshots), ["snapshot.0", "snapshot.4", "snapshot.8"]);
    assert.deepEqual(
      (await disk.list(logs)).filter((name) => name.startsWith("log.")),
      ["log.1", "log.5", "log.9"],
    );
    const newest = await disk.readBytes(`${snapshots}/snapshot.8`);
    newest[100] = newest[100]! ^ 0x40;
    await disk.replace(`${snapshots}/snapshot.8`, newest);
    const again = await disk.open();
    assert.equal(again.lastProcessedZxid, 10);
    assert.equal([...again.tree.nodes.keys()].filter((path) => /^\/n\d/.test(path)).length, 10);
  });

  it("restores everything after automatic snapshots, taken every half to full snapCount", async () => {
    const disk = new Disk();
    const database = await disk.open({ snapCount: 20 });
    await disk.write(database, 1, 60);
    await disk.run(database.close());
    const zxids = (await disk.list(snapshots))
      .map((name) => Number.parseInt(name.split(".")[1] ?? "", 16))
      .sort((a, b) => a - b);
    assert.ok(zxids.length >= 3, String(zxids));
    for (let index = 1; index < zxids.length; index++) {
      const apart = zxids[index]! - zxids[index - 1]!;
      assert.ok(apart >= 10 && apart <= 24, String(zxids));
    }
    assert.equal((await disk.open()).lastProcessedZxid, 60);
  });
});

describe("a torn last write", () => {
  it("is truncated wherever it was torn, and the log continues after it", async () => {
    const original = await (await writeTenTransactions()).readBytes(`${logs}/log.1`);
    const lastLength = original.length / 10;
    for (let cut = 1; cut < lastLength; cut += 7) {
      const disk = await writeTenTransactions();
      await disk.replace(`${logs}/log.1`, original.subarray(0, original.length - cut));
      const database = await disk.open();
      assert.equal(database.lastProcessedZxid, 9, `cut by ${cut}`);
      await disk.write(database, 10, 12);
      await disk.run(database.close());
      assert.equal((await disk.open()).lastProcessedZxid, 12);
    }
  });

  it("loses no synced transaction, whichever unsynced sectors reached the disk", async () => {
    for (let seed = 1; seed <= 60; seed++) {
      const disk = new Disk(seed);
      const database = await disk.open();
      await disk.write(database, 1, 5);
      const late: Proposal[] = [];
      for (let zxid = 6; zxid <= 40; zxid++)
        late.push(createProposal(zxid, createTxn(`/n${zxid}`, { data: "x".repeat(100) })));
      for (const proposal of late) database.append(proposal);
      // The power fails during this write, so it is never acknowledged.
      void database.sync().catch(() => undefined);
      await disk.world.run({ forMs: (seed % 7) * 0.15 });
      disk.crash();
      const again = await disk.open();
      assert.ok(
        again.lastProcessedZxid >= 5 && again.lastProcessedZxid <= 40,
        `seed ${seed}: ${again.lastProcessedZxid}`,
      );
      for (let zxid = 1; zxid <= 5; zxid++)
        assert.ok(again.tree.get(`/n${zxid}`) !== undefined, `seed ${seed} lost /n${zxid}`);
      await disk.write(again, again.lastProcessedZxid + 1, again.lastProcessedZxid + 3);
      const last = again.lastProcessedZxid;
      disk.crash();
      assert.equal((await disk.open()).lastProcessedZxid, last);
    }
  });

  it("is not confused with the zero padding that Apache writes", async () => {
    const disk = await writeTenTransactions();
    const path = `${logs}/log.1`;
    await disk.replace(path, Buffer.concat([await disk.readBytes(path), Buffer.alloc(2_000_000)]));
    assert.equal((await disk.open()).lastProcessedZxid, 10);
    assert.equal((await disk.readBytes(path)).length > 2_000_000, true, "padding is left alone");
  });
});

describe("a server with damaged files", () => {
  it("does not start if any byte of an acknowledged transaction is corrupt, and leaves the log unchanged", async () => {
    const disk = await writeTenTransactions();
    const path = `${logs}/log.1`;
    const original = await disk.readBytes(path);
    const entryBytes = (original.length - 16) / 10;
    assert.ok(Number.isInteger(entryBytes) === false || entryBytes > 0);
    for (let at = 0; at < original.length * 0.7; at += 13) {
      const damaged = Buffer.from(original);
      damaged[at] = damaged[at]! ^ 0xff;
      await disk.replace(path, damaged);
      assert.equal(await catchError(disk.open()), "SL-ZK-LOG-DAMAGED", `byte ${at}`);
      assert.ok((await disk.readBytes(path)).equals(damaged), "the file is as it was");
    }
    await disk.replace(path, original);
    assert.equal((await disk.open()).lastProcessedZxid, 10);
  });

  it("does not start if a log file between two others is missing", async () => {
    const disk = new Disk();
    const database = await disk.open();
    for (const first of [1, 4, 7]) {
      await disk.write(database, first, first + 2);
      await disk.run(database.takeSnapshot());
    }
    await disk.run(database.close());
    for (const name of ["snapshot.3", "snapshot.6", "snapshot.9"])
      await disk.run(disk.runtime.fs.remove(`${snapshots}/${name}`));
    await disk.run(disk.runtime.fs.remove(`${logs}/log.4`));
    assert.equal(await catchError(disk.open()), "SL-ZK-LOG-DAMAGED");
  });

  it("does not start if every snapshot is corrupt; trustEmptySnapshot helps only if there is no snapshot", async () => {
    const disk = await writeTenTransactions();
    await disk.replace(`${snapshots}/snapshot.0`, Buffer.from("nonsense"));
    assert.equal(await catchError(disk.open()), "SL-ZK-NO-SNAPSHOT");
    assert.equal(await catchError(disk.open({ trustEmptySnapshot: true })), "SL-ZK-NO-SNAPSHOT");
    await disk.run(disk.runtime.fs.remove(`${snapshots}/snapshot.0`));
    // ZooKeeper 3.4.14 can leave logs without any snapshot, so the hint must offer the option to start without one.
    await assert.rejects(disk.open(), {
      code: "SL-ZK-NO-SNAPSHOT",
      why: /ZooKeeper 3\.4/,
      hint: /^start once .*trust\.empty=true/,
    });
    assert.equal((await disk.open({ trustEmptySnapshot: true })).lastProcessedZxid, 10);
  });
});

describe("a data or log folder that was changed in zoo.cfg", () => {
  it("prevents the start with SL-ZK-FOLDERS instead of losing transactions", async () => {
    const disk = new Disk();
    const database = await disk.open({ dataLogDir: "/data" });
    await disk.write(database, 1, 5);
    await disk.run(database.close());
    assert.equal(await catchError(disk.open()), "SL-ZK-FOLDERS");
    assert.equal((await disk.open({ dataLogDir: "/data" })).lastProcessedZxid, 5);
    await disk.run(disk.runtime.fs.makeDirectory("/log/version-2"));
    for (const name of ["log.1", "synced"]) {
      await disk.run(disk.runtime.fs.rename(`/data/version-2/${name}`, `/log/version-2/${name}`));
    }
    assert.equal((await disk.open()).lastProcessedZxid, 5);
    await disk.run(disk.runtime.fs.rename("/data/version-2/snapshot.0", "/log/version-2/snapshot.0"));
    assert.equal(await catchError(disk.open()), "SL-ZK-FOLDERS");
  });
});

describe("the epochs", () => {
  it("survive a crash once set, and an accepted epoch below the current one prevents the start", async () => {
    const disk = new Disk(3);
    const database = await disk.open();
    await disk.run(database.epochs.setAccepted(7));
    await disk.run(database.epochs.setCurrent(6));
    disk.crash();
    const { epochs } = await disk.open();
    assert.deepEqual([epochs.accepted, epochs.current], [7, 6]);
    await disk.replace(`${snapshots}/acceptedEpoch`, Buffer.from("5"));
    assert.equal(await catchError(disk.open()), "SL-ZK-EPOCH");
  });
});

describe("TRUNC", () => {
  it("removes later transactions, in memory and on disk", async () => {
    const disk = new Disk();
    const database = await disk.open();
    await disk.write(database, 1, 4);
    await disk.run(database.takeSnapshot());
    await disk.write(database, 5, 9);
    await disk.run(database.truncate(6));
    assert.equal(database.lastProcessedZxid, 6);
    assert.deepEqual([database.tree.get("/n6") !== undefined, database.tree.get("/n7")], [true, undefined]);
    await disk.write(database, 2 ** 32 + 1, 2 ** 32 + 2);
    disk.crash();
    const again = await disk.open();
    assert.equal(again.lastProcessedZxid, 2 ** 32 + 2);
    assert.equal(again.tree.get("/n7"), undefined);
  });

  it("removes a snapshot that contains truncated transactions", async () => {
    const disk = new Disk();
    const database = await disk.open();
    await disk.write(database, 1, 4);
    await disk.run(database.takeSnapshot());
    await disk.run(database.truncate(2));
    assert.deepEqual(await disk.list(snapshots), ["snapshot.0"]);
    assert.equal((await disk.open()).lastProcessedZxid, 2);
  });
});

describe("SNAP", () => {
  it("replaces the whole state, and the old one does not return after a restart", async () => {
    const source = new Disk(1);
    const from = await source.open();
    await source.write(from, 1, 20);
    const disk = new Disk(2);
    const database = await disk.open();
    await disk.write(database, 30, 40);
    const decoder = new SnapshotDecoder();
    let rest: Buffer | null = null;
    for (const piece of from.serialize()) rest = decoder.push(piece);
    assert.equal(rest?.length, 0);
    await disk.run(database.restore(decoder.image, 20));
    await disk.run(database.takeSnapshot());
    await disk.write(database, 21, 22);
    disk.crash();
    const again = await disk.open();
    assert.equal(again.lastProcessedZxid, 22);
    assert.deepEqual([again.tree.get("/n20") !== undefined, again.tree.get("/n31")], [true, undefined]);
  });
});

describe("reading committed proposals from the log", () => {
  async function listZxids(proposals: AsyncIterable<Proposal> | null): Promise<number[] | null> {
    if (proposals === null) return null;
    const found: number[] = [];
    for await (const proposal of proposals) found.push(proposal.header.zxid);
    return found;
  }

  it("yields those from a zxid to the last commit, or null if they are too old or too large", async () => {
    const disk = new Disk();
    const database = await disk.open();
    await disk.write(database, 1, 3);
    await disk.run(database.takeSnapshot());
    await disk.write(database, 4, 6);
    database.append(createProposal(7, createTxn("/n7")));
    await disk.run(database.sync());
    const read = (zxid: number, bytes: number) => disk.run(database.readCommittedFromLog(zxid, bytes).then(listZxids));
    assert.deepEqual(await read(2, 1e9), [2, 3, 4, 5, 6]);
    assert.deepEqual(await read(3, 1e9), [3, 4, 5, 6]);
    assert.deepEqual(await read(6, 0), [6]);
    assert.equal(await read(2, 10), null, "the later files are larger than that");
    assert.equal(await read(0, 1e9), null, "the log does not reach back so far");
  });
});

describe("purge", () => {
  it("keeps the newest snapshots and every log that they need", async () => {
    const disk = new Disk();
    const database = await disk.open();
    for (let round = 0; round < 6; round++) {
      await disk.write(database, round * 3 + 1, round * 3 + 3);
      await disk.run(database.takeSnapshot());
    }
    await disk.write(database, 19, 20);
    await disk.run(database.close());
    await disk.run(purge(disk.runtime.fs, snapshots, logs, 3));
    assert.deepEqual(await disk.list(snapshots), ["snapshot.12", "snapshot.c", "snapshot.f"]);
    assert.deepEqual(
      (await disk.list(logs)).filter((name) => name.startsWith("log.")),
      ["log.10", "log.13", "log.a", "log.d"],
    );
    await disk.run(disk.runtime.fs.remove(`${snapshots}/snapshot.12`));
    await disk.run(disk.runtime.fs.remove(`${snapshots}/snapshot.f`));
    assert.equal((await disk.open()).lastProcessedZxid, 20, "the oldest snapshot that was kept is enough");
  });

  it("removes nothing while there are too few snapshots", async () => {
    const disk = await writeTenTransactions();
    assert.deepEqual(await disk.run(purge(disk.runtime.fs, snapshots, logs, 3)), []);
  });
});

describe("a full disk", () => {
  it("throws SL-ZK-DISK-FULL, and synced transactions are restored once space is freed", async () => {
    const disk = new Disk(1, 120 * 4096);
    const database = await disk.open();
    await disk.run(disk.runtime.fs.writeFile("/data/other-files", Buffer.alloc(60 * 4096)));
    let written = 0;
    const fill = async (): Promise<void> => {
      for (let zxid = 1; zxid < 1000; zxid++) {
        const proposal = createProposal(zxid, createTxn(`/n${zxid}`, { data: "x".repeat(2000) }));
        database.append(proposal);
        await disk.run(database.sync());
        database.apply(proposal);
        written = zxid;
      }
    };
    assert.equal(await catchError(fill()), "SL-ZK-DISK-FULL");
    assert.ok(written > 10);
    await assert.rejects(disk.run(database.sync()), "no later sync may claim success");
    assert.equal(await catchError(disk.open()), "SL-ZK-DISK-FULL", "no start without room for its snapshot");
    await disk.run(disk.runtime.fs.remove("/data/other-files"));
    const again = await disk.open();
    assert.equal(again.lastProcessedZxid >= written, true);
    assert.ok(again.tree.get(`/n${written}`) !== undefined);
  });
});
