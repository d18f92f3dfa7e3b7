/** Tests the channel to a JVM with a simulated `java`. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { spawnJava } from "../../../src/java/java-channel.ts";
import { Scope } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

const event = '{"stormLab":"event","method":"onCount","args":[7]}\n';
const result = '{"stormLab":"result","id":1}\n';

/** Makes one call to a simulated JVM that responds with `output`, and then closes the scope. */
function call(output: string) {
  const world = new SimulatedWorld({ seed: 1 });
  world.registerProgram("java", ({ processes }) => {
    const stdio = processes.openStdio();
    stdio.handle({ data: () => void stdio.write(Buffer.from(output)), close: () => {} });
    return new Promise(() => {});
  });
  const { runtime } = world.start({ host: "a" });
  const run = async () => {
    const counts: number[] = [];
    const lines: string[] = [];
    const handlers = { onCount: (count: number) => counts.push(count) };
    await using scope = new Scope(runtime);
    const { channel } = await spawnJava<{ count(): void }, typeof handlers>(runtime, scope, {
      program: "java",
      args: [],
      output: "talk",
      handlers,
      onOutput: (_stream, line) => lines.push(line),
    });
    const [{ status }] = await Promise.allSettled([channel.call.count()]);
    return { status, counts, lines };
  };
  return world.finish(run(), { what: "the call" });
}

describe("the channel to a JVM", () => {
  it("keeps the program's lines whole, also an empty one and an unfinished last one", async () => {
    assert.deepEqual(await call(`one ${event}line\n\n${event}last${result}`), {
      status: "fulfilled",
      counts: [7, 7],
      lines: ["one line", "", "last"],
    });
  });

  it("stops the JVM on an unreadable message, and ignores later messages", async () => {
    const { status, counts, lines } = await call(`{"stormLab":"eve\n${event}${result}`);
    assert.deepEqual([status, counts], ["rejected", []]);
    assert.match(lines.join(), /cannot read a message of 16 characters/);
  });
});
