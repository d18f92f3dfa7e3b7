/** Tests the typed channel to a simulated process and to a simulated thread. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import {
  Channel,
  type Runtime,
  requireDataFormat,
  Scope,
  spawnChild,
  startThread,
} from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

interface Remote {
  scale(value: number): Promise<number>;
  echo(text: string): string;
  refuse(): void;
  getFunction(): () => void;
  wait(): Promise<void>;
}

interface Local {
  getFactor(): number;
  onLine(line: string): void;
}

function runChild(runtime: Runtime): Promise<number> {
  const port = must(runtime.processes.parentChannel(), "a parent");
  const parent = new Channel<Local, Remote>(port);
  const never = new Promise<never>(() => {});
  for (const foreign of [null, "ready", { id: 1 }]) port.send(foreign);
  parent.listen({
    scale: async (value) => value * (await parent.call.getFactor()),
    echo: (text) => {
      parent.notify.onLine(text);
      return text;
    },
    refuse: () => requireDataFormat("savepoint", 99, "a file"),
    getFunction: () => () => {},
    wait: () => never,
  });
  return never;
}

for (const kind of ["process", "thread"]) {
  async function start(runtime: Runtime) {
    const scope = new Scope(runtime);
    const lines: string[] = [];
    const handlers: Local = { getFactor: () => 3, onLine: (line) => lines.push(line) };
    const options = { handlers, toExitError: () => new Error("it has died") };
    if (kind === "thread") {
      const { thread, channel } = startThread<Remote, Local>(runtime, scope, {
        ...options,
        name: "child",
        heapMbMax: 64,
      });
      return { scope, lines, call: channel.call, exited: thread.exited, kill: () => thread.kill() };
    }
    const { child, channel } = await spawnChild<Remote, Local>(runtime, scope, { ...options, args: ["child"] });
    return { scope, lines, call: channel.call, exited: child.exited, kill: () => child.signal("SIGKILL") };
  }

  function simulate(run: (started: Awaited<ReturnType<typeof start>>) => Promise<void>): Promise<void> {
    const world = new SimulatedWorld({ seed: 1 });
    for (const program of ["storm-lab", "thread"]) world.registerProgram(program, runChild);
    return world.finish(start(world.start({ host: "a" }).runtime).then(run), { what: "the test" });
  }

  describe(`the channel to a ${kind}`, () => {
    it("gives each call its own result, in both directions, and ignores foreign messages", () =>
      simulate(async ({ call, lines }) => {
        assert.deepEqual(await Promise.all([call.scale(2), call.echo("a"), call.scale(5)]), [6, "a", 15]);
        assert.deepEqual(lines, ["a"]);
      }));

    it("rejects with the method's error, or if the result cannot be copied, and keeps working", () =>
      simulate(async ({ call }) => {
        await assert.rejects(call.refuse(), { code: "SL-DATA-FORMAT" });
        await assert.rejects(call.getFunction(), /could not be cloned/);
        assert.equal(await call.echo("a"), "a");
      }));

    it("rejects waiting and later calls when the child dies", () =>
      simulate(async ({ call, kill }) => {
        const waiting = call.wait();
        await call.echo("a");
        kill();
        await assert.rejects(waiting, /it has died/);
        await assert.rejects(call.echo("b"), /it has died/);
      }));

    it("stops the child when its scope closes", () =>
      simulate(async ({ call, scope, exited }) => {
        await Promise.all([assert.rejects(call.wait()), scope.close(), exited]);
      }));
  });
}
