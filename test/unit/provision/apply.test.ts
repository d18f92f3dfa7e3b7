import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Daemon } from "../../../provision/cluster/layout.ts";
import { endProcess } from "../../../provision/machine/end-process.ts";
import { readPidFile, writePidFile } from "../../../provision/machine/managed-process.ts";
import type { Action, PlanStep } from "../../../provision/plan/actions.ts";
import { applyPlan } from "../../../provision/processes/apply.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

/** Makes a machine with a program `storm-lab` that writes its pid file and runs until it is ended. */
function createMachine() {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  world.registerProgram("storm-lab", async (runtime, [pidFile = ""]) => {
    await writePidFile(runtime, pidFile);
    runtime.timers.every(1000, () => {});
    return new Promise<number>(() => {});
  });
  const { runtime } = world.start({ host: "a", name: "up" });
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the test ends" });
  return { world, runtime, finish };
}

const daemon: Daemon = {
  id: "nimbus1",
  role: "nimbus",
  node: "node1",
  args: [],
  folder: "/c/node1",
  outputFile: "/c/node1/logs/nimbus.log",
  pidFile: "/c/run/nimbus1.pid",
  configFiles: [],
  ports: [],
  env: {},
};

async function startOn(runtime: Runtime) {
  const child = await runtime.processes.spawn({ program: "storm-lab", args: [daemon.pidFile], detached: true });
  const identity = runtime.processes.getIdentity(child.pid) ?? "";
  return { id: daemon.id, pid: child.pid, identity, pidFile: daemon.pidFile };
}

const nothing = { en: "", zh: "" };

const creation: readonly Action[] = [
  { kind: "folder", path: "/c/run" },
  { kind: "file", path: "/c/cluster.yaml", text: "name: c\n", before: null },
  { kind: "start", daemons: [daemon] },
  { kind: "verify", what: { en: "wait for nimbus", zh: "等 nimbus" } },
];

async function apply(runtime: Runtime, actions: readonly Action[], fail: { verify?: boolean; at?: number } = {}) {
  const steps: PlanStep[] = [];
  let looked = 0;
  const options = {
    onStep: (step: PlanStep) => steps.push(step),
    start: () => startOn(runtime),
    verify: () => (fail.verify === true ? Promise.reject(new Error("no leader")) : Promise.resolve()),
    checkpoint: () => {
      if (looked++ === fail.at) throw new Error("interrupted");
    },
  };
  const error = await applyPlan(runtime, { summary: nothing, actions }, options).then(
    () => null,
    (thrown: Error) => thrown.message,
  );
  return { steps, error };
}

describe("applying a plan", () => {
  it("ends a worker that its supervisor has launched since the plan was made", async () => {
    const { runtime, finish } = createMachine();
    const pids = "/c/node2/storm-local/workers/late/pids";
    await finish(Promise.all(["/c/run", pids].map((path) => runtime.fs.makeDirectory(path))));
    const supervisor = { ...(await finish(startOn(runtime))), id: "supervisor1" };
    const worker = await finish(runtime.processes.spawn({ program: "storm-lab", args: ["/c/late"], detached: true }));
    const identity = runtime.processes.getIdentity(worker.pid) ?? assert.fail("the worker has not started");
    await finish(runtime.fs.writeFile(`${pids}/${worker.pid}`, Buffer.from(identity)));
    const { error } = await finish(apply(runtime, [{ kind: "stop", process: supervisor, endsWorkers: true }]));
    assert.deepEqual([error, runtime.processes.getIdentity(worker.pid)], [null, null]);
  });

  it("runs every action in order and reports its start and end", async () => {
    const { runtime, finish } = createMachine();
    const { steps, error } = await finish(apply(runtime, creation));
    assert.equal(error, null);
    assert.deepEqual(
      steps.map(({ step, state }) => `${step} ${state}`),
      ["1 begin", "1 done", "2 begin", "2 done", "3 begin", "3 done", "4 begin", "4 done"],
    );
    assert.equal(Buffer.from(await finish(runtime.fs.readFile("/c/cluster.yaml"))).toString(), "name: c\n");
  });

  for (const [what, fail] of [
    ["the cluster does not come up", { verify: true }],
    ["the user interrupts it", { at: 3 }],
  ] as const) {
    it(`leaves nothing behind when ${what}`, async () => {
      const { runtime, finish } = createMachine();
      const { steps, error } = await finish(apply(runtime, creation, fail));
      assert.notEqual(error, null);
      assert.deepEqual(
        steps.flatMap(({ state, text }) => (state === "undone" ? [text.en] : [])),
        ["stopped nimbus1", "removed /c/cluster.yaml", "removed /c/"],
      );
      assert.equal(await finish(runtime.fs.stat("/c")), null);
    });
  }

  it("leaves nothing behind on a disk that is full", async () => {
    const { world, runtime, finish } = createMachine();
    await finish(runtime.fs.makeDirectory("/c"));
    world.setDisk("a", { full: true });
    const { error } = await finish(apply(runtime, creation.slice(1)));
    assert.match(error ?? "", /ENOSPC/);
    world.setDisk("a", { full: false });
    assert.deepEqual(await finish(runtime.fs.list("/c")), []);
  });

  it("restores an overwritten file when the plan fails", async () => {
    const { runtime, finish } = createMachine();
    await finish(apply(runtime, creation.slice(0, 2)));
    const rewrite: Action = {
      kind: "file",
      path: "/c/cluster.yaml",
      text: "name: d\n",
      before: "name: c\n",
    };
    await finish(apply(runtime, [rewrite, { kind: "verify", what: nothing }], { verify: true }));
    assert.equal(Buffer.from(await finish(runtime.fs.readFile("/c/cluster.yaml"))).toString(), "name: c\n");
  });
});

describe("the process of a pid file", () => {
  it("is found while it runs, and its pid file is gone after it is terminated", async () => {
    const { runtime, finish } = createMachine();
    const started = await finish(
      (async () => {
        await runtime.fs.makeDirectory("/c/run");
        return startOn(runtime);
      })(),
    );
    const read = async () => {
      for (;;) {
        const found = await readPidFile(runtime, "nimbus1", daemon.pidFile);
        if (found !== null) return found;
        await new Promise<void>((resolve) => runtime.timers.after(5, resolve));
      }
    };
    assert.deepEqual(await finish(read()), started);
    await finish(endProcess(runtime, started));
    assert.equal(await finish(readPidFile(runtime, "nimbus1", daemon.pidFile)), null);
    assert.equal(await finish(runtime.fs.stat(daemon.pidFile)), null);
  });

  it("is not confused with another process that has the same pid", async () => {
    const { runtime, finish } = createMachine();
    const other = runtime.processes.pid;
    await finish(
      (async () => {
        await runtime.fs.makeDirectory("/c/run");
        await runtime.fs.writeFile("/c/run/x.pid", Buffer.from(`${other}\n`));
        await runtime.fs.writeFile("/c/run/x.pid.identity", Buffer.from(`${other} of-another-life\n`));
      })(),
    );
    assert.equal(await finish(readPidFile(runtime, "x", "/c/run/x.pid")), null);
  });
});
