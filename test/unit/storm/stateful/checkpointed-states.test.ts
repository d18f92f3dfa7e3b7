/**
 * Compares both storage formats of a bolt's state (rows and changelog) with a Map, through rollbacks, restarts and
 * writes that fail.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import type { StateKey, StateStore } from "../../../../src/storm/stateful/index.ts";
import type { CheckpointedState } from "../../../../src/storm/stateful/key-value-state.ts";
import { openState } from "../../../../src/storm/stateful/open-state.ts";
import type { SystemContext } from "../../../../src/storm/topology/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { equalKeys } from "../topology/equal-keys.ts";
import { succeeds, UnreliableStore } from "./unreliable-store.ts";

type State = CheckpointedState<unknown>;

const context = {
  conf: {},
  runtime: { random: new SeededRandom(1) },
  topologyName: "topology",
  host: null,
  thisComponentId: "count",
  thisTaskIndex: 0,
  thisTaskId: 3,
} as unknown as SystemContext;

const open = (store: StateStore, isChangelog: boolean) =>
  openState(
    { kind: "database", store, name: "topology/count#0", generation: 0 },
    { "storm-lab.state.changelog": isChangelog },
    context,
  );

async function load(store: StateStore, isChangelog: boolean): Promise<State> {
  const state = await open(store, isChangelog);
  await state.load();
  return state;
}

async function checkpoint(state: State, txid: number): Promise<void> {
  await state.prepare(txid);
  await state.commit(txid);
}

/** A bolt, and a checkpoint spout that repeats each step until it succeeds. */
class Run {
  readonly #random: SeededRandom;
  readonly #store: UnreliableStore;
  readonly #isChangelog: boolean;
  #state!: State;
  #now = new Map<StateKey, unknown>();
  #committed = new Map<StateKey, unknown>();

  constructor(seed: number, isChangelog: boolean) {
    this.#random = new SeededRandom(seed);
    this.#store = new UnreliableStore(this.#random);
    this.#store.failureRate = 0.08;
    this.#isChangelog = isChangelog;
  }

  async run(): Promise<void> {
    await this.#restart();
    await this.#state.load();
    for (let txid = 0; txid < 120; txid++) {
      this.#change(txid);
      const prepared = structuredClone(this.#now);
      const isCommitted = (await succeeds(this.#state.prepare(txid))) && this.#random.chance(0.8);
      this.#change(txid);
      const isRestarted = this.#random.chance(0.1);
      if (isRestarted) await this.#restart();
      while (!(await succeeds(isCommitted ? this.#state.commit(txid) : this.#state.rollback())));
      if (isRestarted) await this.#state.load();
      if (isCommitted) this.#committed = prepared;
      if (isRestarted || !isCommitted) this.#now = structuredClone(this.#committed);
      assert.deepEqual([new Map(this.#state), this.#state.size], [this.#now, this.#now.size], `checkpoint ${txid}`);
      assert.deepEqual(
        new Map(await load(await this.#store.copy(), this.#isChangelog)),
        this.#committed,
        `saved ${txid}`,
      );
    }
  }

  /** The key range shifts over time, so that many keys are added and removed. */
  #change(txid: number): void {
    const random = this.#random;
    const state = this.#state;
    for (let left = random.below(80); left > 0; left--) {
      const key = random.chance(0.3) ? `word${random.below(60)}` : 30 * txid + random.below(60);
      const value = state.get(key);
      if (Array.isArray(value)) value.push(txid);
      const next = Array.isArray(value) ? value : [txid, `text ${left}`, [left], 10n ** 20n][random.below(4)];
      state.put(key, next);
      this.#now.set(key, structuredClone(next));
    }
    for (const key of this.#now.keys()) {
      if (typeof key !== "number" || key > 30 * txid - 60) continue;
      assert.deepEqual(state.delete(key), this.#now.get(key));
      this.#now.delete(key);
    }
  }

  async #restart(): Promise<void> {
    const reopen = async () => {
      this.#state = await open(this.#store, this.#isChangelog);
    };
    while (!(await succeeds(reopen())));
  }
}

for (const isChangelog of [false, true]) {
  describe(`a bolt's state in ${isChangelog ? "a changelog" : "rows"}`, () => {
    const createStore = () => new UnreliableStore(new SeededRandom(1));

    it("has what was committed, through rollbacks, restarts and failed writes", async () => {
      for (const seed of generateSeeds({ smoke: 4 })) await new Run(seed, isChangelog).run();
    });

    it("finds keys by value after a restart", async () => {
      const store = createStore();
      const state = await load(store, isChangelog);
      const rows = equalKeys as readonly (readonly StateKey[])[];
      for (const key of rows.flat()) state.put(key, Number(state.get(key, 0)) + 1);
      await checkpoint(state, 0);
      const again = await load(store, isChangelog);
      for (const row of rows) assert.equal(again.get(row[0] as StateKey), row.length);
    });

    it("rolls back an in-place change to a value, even if `put` was not called", async () => {
      const state = await load(createStore(), isChangelog);
      state.put("a", [1]);
      await checkpoint(state, 0);
      (state.get("a") as number[]).push(2);
      await state.rollback();
      assert.deepEqual(state.get("a"), [1]);
    });

    it("does not need more reads and writes for a checkpoint or a rollback when the state is large", async () => {
      const store = createStore();
      const state = await load(store, isChangelog);
      for (let key = 0; key < 20_000; key++) state.put(key, key);
      await checkpoint(state, 0);
      store.scan = () => assert.fail("the whole state was read");
      store.writtenCharacters = 0;
      store.readCharactersMax = 0;
      state.put(1, -1);
      await checkpoint(state, 1);
      state.put(2, -2);
      await state.prepare(2);
      await state.rollback();
      assert.deepEqual([state.get(1), state.get(2), state.size], [-1, 2, 20_000]);
      assert.ok(store.writtenCharacters + store.readCharactersMax < 2000);
    });

    it("rejects writes from a worker that was replaced", async () => {
      const store = createStore();
      const replaced = await load(store, isChangelog);
      const state = await load(store, isChangelog);
      state.put("a", "new");
      await state.prepare(0);
      replaced.put("a", "old");
      await assert.rejects(replaced.prepare(0), { code: "SL-STATEFUL-FENCED" });
      await assert.rejects(replaced.rollback(), { code: "SL-STATEFUL-FENCED" });
      await state.commit(0);
      assert.equal((await load(store, isChangelog)).get("a"), "new");
    });

    it("is rejected and left unchanged when it is opened in the other format", async () => {
      const store = createStore();
      const state = await load(store, isChangelog);
      state.put("a", 1);
      await checkpoint(state, 0);
      await assert.rejects(open(store, !isChangelog), { code: "SL-STATEFUL-FORMAT" });
      assert.equal((await load(store, isChangelog)).get("a"), 1);
    });

    it("refuses a value that cannot be saved", async () => {
      for (const value of [undefined, () => 1, new URL("http://localhost")]) {
        const state = await load(createStore(), isChangelog);
        const save = async () => {
          state.put("a", value);
          await state.prepare(0);
        };
        await assert.rejects(save, { code: "SL-STATEFUL-VALUE" });
      }
    });
  });
}
