/** Checks that a scope disposes of all its resources, regardless of failures and of when it is closed. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Log, pause, Scope } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

function createScope(parent?: AbortSignal) {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "a" });
  const events: string[] = [];
  const record = (event: string) => events.push(event);
  return { world, timers: runtime.timers, scope: new Scope(runtime, parent), events, record };
}

describe("a scope", () => {
  it("closes each resource once, the last one first, even if some fail", async () => {
    const { scope, events, record } = createScope();
    scope.own("a", record);
    scope.defer(() => assert.fail("second"));
    scope.use({ close: () => record("b") });
    scope.use({ [Symbol.asyncDispose]: () => Promise.reject(new Error("first")) });
    for (const end of [scope.close(), scope.close(), scope.ended]) await assert.rejects(end, /first/);
    assert.deepEqual(events, ["b", "a"]);
  });

  it("logs a task's error only if no caller awaits the task", async () => {
    const { world, timers, events, record } = createScope();
    const log = { error: record } as unknown as Log;
    const watched = new Scope({ timers, log });
    const ended = assert.rejects(watched.ended, /seen/);
    watched.after(1, () => assert.fail("seen"));
    new Scope({ timers, log }).after(1, () => assert.fail("unseen"));
    await world.run({ forMs: 10 });
    await ended;
    assert.deepEqual(events, ["A background task failed: unseen"]);
  });

  it("cancels its timers, and starts nothing once it is closed", async () => {
    const { world, scope, events, record } = createScope();
    scope.every(10, () => record("every"));
    scope.after(15, () => record("after"));
    scope.after(16, () => record("cancelled")).cancel();
    scope.after(30, () => record("too late"));
    await world.run({ forMs: 25 });
    await scope.close();
    scope.every(1, () => record("closed"));
    scope.spawn(() => record("closed"));
    const before = world.trace.events;
    await world.run({ forMs: 100 });
    assert.deepEqual(events, ["every", "after", "every"]);
    assert.equal(world.trace.events, before);
  });

  it("closes when a task fails, awaits the others, and reports the first error", async () => {
    const { world, timers, scope, events, record } = createScope();
    scope.own("resource", record);
    scope.spawn(async () => {
      await pause(timers, 50);
      record("task");
      throw new Error("second");
    });
    scope.after(10, () => assert.fail("first"));
    await assert.rejects(world.finish(scope.ended, { what: "the end" }), /first/);
    assert.deepEqual(events, ["resource", "task"]);
    await scope.close();
  });

  it("closes a resource that is acquired after the stop, and aborts the startup", async () => {
    const parent = new AbortController();
    const { world, timers, scope, events, record } = createScope(parent.signal);
    const starting = scope.start(async () => {
      await pause(timers, 10);
      scope.own("late", (name) => pause(timers, 10).then(() => record(name)));
      record("went on");
    });
    parent.abort();
    await assert.rejects(world.finish(starting, { what: "the start" }), { name: "AbortError" });
    assert.deepEqual(events, ["late"]);
    await scope.ended;
  });

  it("closes what a failed start has opened", async () => {
    const { scope, events, record } = createScope();
    await assert.rejects(
      scope.start(() => assert.fail(scope.own("opened", record))),
      /opened/,
    );
    assert.deepEqual(events, ["opened"]);
  });

  it("does not start if its parent signal is already aborted", async () => {
    const { scope, events, record } = createScope(AbortSignal.abort());
    await assert.rejects(
      scope.start(() => record("started")),
      { name: "AbortError" },
    );
    assert.deepEqual(events, []);
  });
});
