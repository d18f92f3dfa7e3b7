import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { listFolderIfExists } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { StandbyWorkers } from "../../../../src/storm/supervisor/standby-workers.ts";

const port = 6700;
const artifacts = "/logs/workers-artifacts/a-2/6700";

/** Sets up a slot whose worker has run for five seconds, and that has a standby worker. */
async function setUp() {
  const world = new SimulatedWorld({ seed: 1 });
  const started: number[] = [];
  world.registerProgram("storm-lab", ({ processes }) => {
    started.push(processes.pid);
    return new Promise(() => {});
  });
  const { runtime } = world.start({ host: "node1" });
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the supervisor" });
  const standbys = new StandbyWorkers(runtime, "/logs/standby", () => ({ program: "storm-lab", args: [] }));
  await finish(runtime.fs.makeDirectory(artifacts));
  const worker = await finish(runtime.processes.spawn({ program: "storm-lab", args: [] }));
  standbys.keepBeside(port, worker);
  await world.run({ forMs: 5000 });
  const [, pid = 0] = started;
  const isAlive = () => runtime.processes.isAlive(pid);
  assert.ok(isAlive());
  const list = (folder: string) => finish(listFolderIfExists(runtime.fs, folder));
  const take = () => finish(standbys.take(port, artifacts));
  return { world, runtime, finish, standbys, worker, pid, isAlive, list, take };
}

describe("a standby worker", () => {
  it("can be taken only once, brings its output files, and then survives the supervisor's stop", async () => {
    const { world, finish, standbys, pid, isAlive, list, take } = await setUp();
    assert.equal((await take())?.child.pid, pid);
    assert.deepEqual((await list(artifacts)).sort(), ["worker.log.err", "worker.log.out"]);
    assert.equal(await take(), null);
    await finish(standbys.close());
    await world.run({ forMs: 60_000 });
    assert.ok(isAlive());
  });

  it("exits ten seconds after its slot's worker, and leaves no file", async () => {
    const { world, worker, isAlive, list } = await setUp();
    await world.run({ forMs: 60_000 });
    worker.signal("SIGKILL");
    await world.run({ forMs: 9000 });
    assert.ok(isAlive());
    await world.run({ forMs: 2000 });
    assert.ok(!isAlive());
    assert.deepEqual(await list("/logs/standby"), []);
  });

  it("exits when the supervisor stops", async () => {
    const { world, finish, standbys, isAlive } = await setUp();
    await finish(standbys.close());
    await world.run({ forMs: 1 });
    assert.ok(!isAlive());
  });

  it("is not used after it has died", async () => {
    const { world, pid, list, take } = await setUp();
    world.kill(pid);
    await world.run({ forMs: 10 });
    assert.equal(await take(), null);
    assert.deepEqual(await list(artifacts), []);
  });

  it("does not replace the output of an earlier worker of the same topology", async () => {
    const { runtime, finish, take } = await setUp();
    await finish(runtime.fs.writeFile(`${artifacts}/worker.log.out`, Buffer.from("earlier")));
    assert.equal(await take(), null);
  });
});
