import assert from "node:assert/strict";
import { it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { createClassHandler } from "../../../../src/teaching/classroom/class-handler.ts";
import { ClassStore } from "../../../../src/teaching/classroom/index.ts";

it("the class server marks a student as silent until a request with that student's key arrives", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "teacher" });
  const runLesson = async (): Promise<void> => {
    const store = await ClassStore.create(runtime, "/class", 7800);
    const answer = createClassHandler(runtime, store, { whileServed: new AbortController().signal });
    const anna = "00112233445566aa";
    const bob = "00112233445566bb";
    const send = (id: string, question: object) =>
      answer(new TextEncoder().encode(JSON.stringify({ v: 1, id, key: "secret", ...question })), "10.0.0.2");
    const sync = { ask: "events", nowMs: runtime.clock.nowMs(), log: "a", from: 0, events: [], note: 0 };
    // The board is another process, and knows only what the files say.
    const listSilent = async () =>
      (await ClassStore.open(runtime, "/class"))?.students
        .filter((each) => each.silentSinceMs !== null)
        .map(({ name }) => name);
    await send(anna, { ask: "join", name: "Anna" });
    await send(bob, { ask: "join", name: "Bob" });
    for (let second = 0; second < 200; second++) {
      if (second === 50) assert.deepEqual(await listSilent(), []);
      await send(anna, sync);
      await pause(runtime.timers, 1000);
    }
    assert.deepEqual(await listSilent(), ["Bob"]);
    assert.equal((await store.readLines(bob)).length, 2);
    await send(bob, { ...sync, key: "guess" });
    assert.deepEqual(await listSilent(), ["Bob"]);
    await send(bob, sync);
    assert.deepEqual(await listSilent(), []);
    await runtime.fs.remove("/class");
    await store.refresh();
    assert.deepEqual(store.students, [], "a board outlives its class");
  };
  await world.finish(runLesson(), { what: "the end of the lesson", deadlineMs: 300_000 });
});
