/** Tests a state with replayed batches: unchanged, with other tuples, too late, or in other partitions. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Backing, type CommitRecord, KeyedMapState } from "../../../src/trident/state/map-state.ts";
import type { Guarantee } from "../../../src/trident/state/state.ts";
import { withCode } from "../../kit/virtual-cluster.ts";

/** A store that outlives the states that use it. */
class Shelf implements Backing<number> {
  readonly values = new Map<string, number>();
  readonly kept = new Map<number, CommitRecord<number>>();
  failsAfterWrite = false;

  get(keys: readonly string[]): Promise<readonly (number | undefined)[]> {
    return Promise.resolve(keys.map((key) => this.values.get(key)));
  }

  write(changes: ReadonlyMap<string, number | undefined>, note: CommitRecord<number> | null): Promise<void> {
    for (const [key, value] of changes) value === undefined ? this.values.delete(key) : this.values.set(key, value);
    if (note !== null) this.kept.set(note.partition, note);
    return this.failsAfterWrite ? Promise.reject(new Error("the answer was lost")) : Promise.resolve();
  }

  readCommits(): Promise<readonly CommitRecord<number>[]> {
    return Promise.resolve([...this.kept.values()]);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}

function createFixture(guarantee: Guarantee) {
  const shelf = new Shelf();
  const open = (partition = 0, partitions = 1) =>
    KeyedMapState.open({ name: "counts", guarantee, backing: shelf, partition, partitions });
  return { shelf, open };
}

async function add(
  state: KeyedMapState<number>,
  txid: number,
  counts: Readonly<Record<string, number>>,
): Promise<void> {
  await state.beginCommit(txid);
  const keys = Object.keys(counts).map((word) => [word]);
  await state.multiUpdate(keys, Object.values(counts), (stored, more) => (stored ?? 0) + more);
  await state.commit(txid);
}

const getValues = ({ values }: Shelf) =>
  Object.fromEntries([...values].map(([key, value]) => [JSON.parse(key)[0], value]));

describe("a transactional state", () => {
  it("applies a batch only once if it is replayed unchanged, also in another process", async () => {
    const { shelf, open } = createFixture("transactional");
    const state = await open();
    await add(state, 1, { a: 1, b: 2 });
    await add(state, 1, { b: 2, a: 1 });
    await add(await open(), 1, { a: 1, b: 2 });
    assert.deepEqual(getValues(shelf), { a: 1, b: 2 });
  });

  it("rejects a different batch that is replayed under the same transaction id", async () => {
    const { open } = createFixture("transactional");
    const state = await open();
    await add(state, 1, { a: 1 });
    await assert.rejects(add(state, 1, { a: 2 }), withCode("SL-TRIDENT-REPLAY"));
  });

  it("rejects a new number of partitions during a partial commit, and accepts it afterwards", async () => {
    const { open } = createFixture("transactional");
    await add(await open(0, 2), 1, { a: 1 });
    await assert.rejects(open(0, 3), withCode("SL-TRIDENT-PARTITIONS"));
    await add(await open(1, 2), 1, { b: 1 });
    await open(0, 3);
  });
});

describe("an opaque state", () => {
  it("undoes a batch that is replayed with different tuples", async () => {
    const { shelf, open } = createFixture("opaque");
    const state = await open();
    await add(state, 1, { a: 1, b: 1 });
    await add(state, 2, { a: 5, c: 5 });
    await add(await open(), 2, { a: 1 });
    await add(state, 2, { b: 1 });
    // Tuples missing from the second attempt arrive in a later batch, and count once.
    await add(await open(), 3, { c: 5 });
    assert.deepEqual(getValues(shelf), { a: 1, b: 2, c: 5 });
  });

  it("undoes a replayed batch even after the number of partitions has changed", async () => {
    const { shelf, open } = createFixture("opaque");
    await add(await open(0, 2), 1, { a: 1 });
    await add(await open(1, 2), 1, { b: 1 });
    const states = await Promise.all([0, 1, 2].map((partition) => open(partition, 3)));
    for (const state of states) await add(state, 1, {});
    assert.deepEqual(getValues(shelf), {});
  });

  it("removes a key whose update returns undefined, and restores it if the replay omits that key", async () => {
    const { shelf, open } = createFixture("opaque");
    const state = await open();
    await add(state, 1, { a: 1, b: 1 });
    await state.beginCommit(2);
    await state.multiUpdate([["a"], ["c"]], [0, 0], () => undefined as never);
    await state.multiUpdate([["b"], ["c"], ["d"], ["b"]], [1, 1, 1, 1], (stored, more) => (stored ?? 0) + more);
    await state.commit(2);
    assert.deepEqual(getValues(shelf), { b: 3, c: 1, d: 1 });
    await add(await open(), 2, {});
    assert.deepEqual(getValues(shelf), { a: 1, b: 1 });
  });

  it("does not apply a write twice when its response was lost", async () => {
    const { shelf, open } = createFixture("opaque");
    const state = await open();
    shelf.failsAfterWrite = true;
    await assert.rejects(add(state, 1, { a: 1 }), { name: "ReportedFailedException" });
    shelf.failsAfterWrite = false;
    await add(state, 1, { a: 1 });
    assert.deepEqual(getValues(shelf), { a: 1 });
  });
});

describe("a transactional or opaque state", () => {
  it("rejects a transaction older than its last one", async () => {
    for (const guarantee of ["transactional", "opaque"] as const) {
      const { shelf, open } = createFixture(guarantee);
      const state = await open();
      await add(state, 7, { a: 1 });
      await assert.rejects(add(state, 6, { a: 1 }), { name: "ReportedFailedException" });
      await assert.rejects(add(await open(), 6, { a: 1 }), { name: "ReportedFailedException" });
      assert.deepEqual(getValues(shelf), { a: 1 });
    }
  });
});

describe("an opaque total", () => {
  it("undoes a replayed batch in the first task, after the number of tasks has changed", async () => {
    const { open } = createFixture("opaque");
    const addOne = async (state: KeyedMapState<number>) => {
      await state.beginCommit(1);
      const totals = await state.multiUpdate([[]], [1], (stored, more) => (stored ?? 0) + more);
      await state.commit(1);
      return totals;
    };
    await addOne(await open());
    assert.deepEqual(await addOne(await open(0, 2)), [1]);
  });
});
