import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { EdgeIds } from "../../../../src/storm/executor/edge-ids.ts";
import { ExecutorQueue } from "../../../../src/storm/executor/executor-queue.ts";
import {
  AllRoute,
  CustomRoute,
  FieldsRoute,
  GlobalRoute,
  NoneRoute,
  PartialKeyRoute,
  type Route,
  ShuffleRoute,
  Target,
} from "../../../../src/storm/executor/groupings.ts";
import { pickJavaRandomPair } from "../../../../src/storm/executor/java-random.ts";
import { LoadAwareShuffleRoute } from "../../../../src/storm/executor/load-aware-shuffle.ts";
import { Loop } from "../../../../src/storm/executor/loop.ts";

const noTimer = { cancel: () => {} };
const loop = new Loop({ after: () => noTimer, every: () => noTimer, soon: () => {} }, () => false);
const queue = new ExecutorQueue(100, { onFull: () => {}, onDrained: () => {} }, loop);
const bounds = { higher: 0.8, lower: 0.2 };

/** Makes the tasks 11, 12, … . The first `local` ones are in this worker. */
function createTargets(count: number, local = 0): Target[] {
  return Array.from({ length: count }, (_, index) => new Target(11 + index, index < local ? queue : null));
}

function createEdgeIds(seed = 1): EdgeIds {
  return new EdgeIds(new SeededRandom(seed));
}

/** Returns how often each target is picked. */
function countPicks(route: Route, picks: number, values: (pick: number) => readonly unknown[] = () => []): number[] {
  const counts = route.targets.map(() => 0);
  for (let pick = 0; pick < picks; pick++) {
    const index = route.pick(values(pick));
    counts[index] = (counts[index] ?? 0) + 1;
  }
  return counts;
}

describe("fields grouping", () => {
  it("sends a key to floorMod of Java's list hash (Storm, FieldsGrouper)", () => {
    // Arrays.hashCode(["storm"]) = 31 + "storm".hashCode() = 31 + 109770985.
    const route = new FieldsRoute(createTargets(7), [0]);
    assert.equal(route.pick(["storm", 1]), (31 + 109770985) % 7);
    // "polygenelubricants".hashCode() is the lowest int, so the sum is negative.
    const hash = (31 + -2147483648) | 0;
    assert.equal(route.pick(["polygenelubricants"]), ((hash % 7) + 7) % 7);
  });

  it("sends equal keys to the same task, and hashes all fields of a compound key in order", async () => {
    await fc.assert(
      fc.property(fc.string(), fc.integer(), fc.integer({ min: 1, max: 20 }), (word, number, count) => {
        const route = new FieldsRoute(createTargets(count), [2, 0]);
        const index = route.pick([word, "ignored", number]);
        assert.ok(index >= 0 && index < count);
        assert.equal(route.pick([word, "other", number]), index);
      }),
    );
    const byOne = new FieldsRoute(createTargets(1000), [0, 1]);
    const byOther = new FieldsRoute(createTargets(1000), [1, 0]);
    assert.notEqual(byOne.pick(["a", "b"]), byOther.pick(["a", "b"]));
  });
});

describe("partial key grouping", () => {
  it("generates the same numbers as java.util.Random does", () => {
    // Java's `new Random(42).nextInt(10)` yields 0 and then 3. If the bound is a power of two, Java uses the high bits.
    assert.deepEqual(pickJavaRandomPair(42, 10), [0, 3]);
    assert.deepEqual(pickJavaRandomPair(42, 16), [11, 0]);
  });

  it("has two distinct, stable candidate tasks for each key", async () => {
    await fc.assert(
      fc.property(fc.integer(), fc.integer({ min: 2, max: 30 }), (seed, count) => {
        const [first, second] = pickJavaRandomPair(seed, count);
        assert.notEqual(first, second);
        assert.deepEqual(pickJavaRandomPair(seed, count), [first, second]);
      }),
    );
    const route = new PartialKeyRoute(createTargets(10), [0]);
    for (const word of ["storm", "the", "道可道", ""]) {
      const used = new Set(Array.from({ length: 200 }, () => route.pick([word])));
      assert.ok(used.size <= 2, `${word} went to ${used.size} tasks`);
    }
  });

  it("picks what Apache Storm 2.8.3 picked", () => {
    const route = new PartialKeyRoute(createTargets(5), [0]);
    const words = "apple apple apple pear pear pear apple pear fig fig fig apple".split(" ");
    assert.equal(words.map((word) => route.pick([word])).join(" "), "2 3 2 0 0 3 2 0 4 4 4 3");
  });

  it("takes the candidate that this source has used less", () => {
    const route = new PartialKeyRoute(createTargets(10), [0]);
    const counts = countPicks(route, 101, () => ["storm"]).filter((count) => count > 0);
    assert.deepEqual(counts.sort(), [50, 51]);
  });

  it("evens out a skewed key far better than fields grouping", () => {
    const pickWord = (pick: number) => [pick % 3 === 0 ? `rare${pick}` : "frequent"];
    const partial = Math.max(...countPicks(new PartialKeyRoute(createTargets(8), [0]), 9000, pickWord));
    const fields = Math.max(...countPicks(new FieldsRoute(createTargets(8), [0]), 9000, pickWord));
    assert.ok(partial < fields * 0.6, `${partial} against ${fields}`);
  });

  it("works with a single task", () => {
    assert.equal(new PartialKeyRoute(createTargets(1), [0]).pick(["storm"]), 0);
  });
});

describe("shuffle grouping", () => {
  it("cycles through a shuffled list if load awareness is off, so all tasks get equal shares", () => {
    const route = new ShuffleRoute(createTargets(7), createEdgeIds());
    const first = Array.from({ length: 7 }, () => route.pick());
    assert.deepEqual(first.toSorted(), [0, 1, 2, 3, 4, 5, 6]);
    for (let round = 0; round < 3; round++) {
      assert.deepEqual(
        Array.from({ length: 7 }, () => route.pick()),
        first,
      );
    }
  });

  it("distributes evenly when loads are equal", () => {
    const counts = countPicks(new LoadAwareShuffleRoute(createTargets(4), createEdgeIds(), bounds), 4000);
    assert.deepEqual(counts, [1000, 1000, 1000, 1000]);
  });

  it("shifts tuples from a loaded task to idle ones, and back when it has recovered", () => {
    const route = new LoadAwareShuffleRoute(createTargets(4), createEdgeIds(), bounds);
    for (let second = 0; second < 8; second++) route.refreshLoad((taskId) => (taskId === 11 ? 0.5 : 0), 0);
    const [loaded = 0, ...idle] = countPicks(route, 4000);
    assert.ok(loaded < 300, `the loaded task still gets ${loaded} of 4000`);
    for (const count of idle) assert.ok(count > 1100);
    for (let second = 0; second < 200; second++) route.refreshLoad(() => 0, 0);
    for (const count of countPicks(route, 4000)) assert.ok(Math.abs(count - 1000) < 30, `${count} of 4000`);
  });

  it("never starves a task: the weight stays at 1 or more", () => {
    const route = new LoadAwareShuffleRoute(createTargets(2), createEdgeIds(), bounds);
    for (let second = 0; second < 100; second++) route.refreshLoad((taskId) => (taskId === 11 ? 1 : 0), 0);
    assert.ok((countPicks(route, 2000)[0] ?? 0) > 0);
  });

  it("starts with the tasks of this worker (Storm, LoadAwareShuffleGrouping)", () => {
    assert.deepEqual(
      countPicks(new LoadAwareShuffleRoute(createTargets(4, 2), createEdgeIds(), bounds), 1000),
      [500, 500, 0, 0],
    );
  });

  it("includes remote tasks above the higher load bound, and drops them below the lower bound", () => {
    const route = new LoadAwareShuffleRoute(createTargets(4, 2), createEdgeIds(), bounds);
    const countUsed = () => countPicks(route, 2000).filter((count) => count > 0).length;
    route.refreshLoad((taskId) => (taskId <= 12 ? 0.8 : 0), 0);
    assert.equal(countUsed(), 2, "at the bound, not above");
    route.refreshLoad((taskId) => (taskId <= 12 ? 0.81 : 0), 0);
    assert.equal(countUsed(), 4);
    route.refreshLoad((taskId) => (taskId <= 12 ? 0.2 : 0), 0);
    assert.equal(countUsed(), 4, "at the lower bound, not below");
    route.refreshLoad((taskId) => (taskId <= 12 ? 0.19 : 0), 0);
    assert.equal(countUsed(), 2);
  });

  it("includes remote tasks when this worker is busy, even if its queues are short", () => {
    const route = new LoadAwareShuffleRoute(createTargets(4, 2), createEdgeIds(), bounds);
    const countUsed = () => countPicks(route, 2000).filter((count) => count > 0).length;
    route.refreshLoad(() => 0, 0.9);
    assert.equal(countUsed(), 4);
    route.refreshLoad(() => 0, 0.1);
    assert.equal(countUsed(), 2);
  });

  it("uses all tasks when none is local", () => {
    assert.equal(
      countPicks(new LoadAwareShuffleRoute(createTargets(3), createEdgeIds(), bounds), 999).filter((n) => n > 0).length,
      3,
    );
  });
});

describe("the other groupings", () => {
  it("all: picks every task", () => {
    const route = new AllRoute(createTargets(3));
    assert.equal(route.pick(), -1);
    assert.deepEqual(route.picked, [0, 1, 2]);
  });

  it("global: picks the lowest task id", () => {
    assert.equal(new GlobalRoute(createTargets(3)).pick(), 0);
  });

  it("none: picks tasks uniformly and independently at random", () => {
    const route = new NoneRoute(createTargets(4), createEdgeIds(5));
    for (const count of countPicks(route, 8000)) assert.ok(count > 1700 && count < 2300, `${count} of 8000`);
    const repeats = Array.from({ length: 1000 }, () => route.pick()).filter((pick, at, all) => pick === all[at - 1]);
    assert.ok(repeats.length > 150, "a draw does not avoid the one before");
  });

  it("custom: picks the tasks that chooseTasks returns, which may be none", () => {
    const seen: unknown[] = [];
    const grouping = {
      prepare: () => {},
      chooseTasks: (taskId: number, values: readonly unknown[]) => {
        seen.push([taskId, ...values]);
        return values[0] === "none" ? [] : [13, 11];
      },
    };
    const route = new CustomRoute(createTargets(3), grouping, 5);
    assert.equal(route.pick(["some"]), -1);
    assert.deepEqual(route.picked, [2, 0]);
    route.pick(["none"]);
    assert.deepEqual(route.picked, []);
    assert.deepEqual(seen, [
      [5, "some"],
      [5, "none"],
    ]);
  });

  it("custom: throws, naming the task, when chooseTasks returns one that is not a target", () => {
    const route = new CustomRoute(createTargets(2), { prepare: () => {}, chooseTasks: () => [99] }, 5);
    assert.throws(() => route.pick([]), /task 99/);
  });

  it("custom: passes the loads to refreshLoad, if the grouping has that method", () => {
    const loads: number[] = [];
    const refreshLoad = (mapping: { load(taskId: number): number }) => void loads.push(mapping.load(11));
    new CustomRoute(createTargets(2), { prepare: () => {}, chooseTasks: () => [], refreshLoad }, 5).refreshLoad(
      () => 0.25,
    );
    new CustomRoute(createTargets(2), { prepare: () => {}, chooseTasks: () => [] }, 5).refreshLoad(() => 1);
    assert.deepEqual(loads, [0.25]);
  });
});
