/** Tests how `up` chooses ports on a machine that several students share. Each student has a separate home. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { loadCluster, reserveOffset, type UpCallbacks, up } from "../../../provision/index.ts";
// Preload this lazily imported module, because virtual time does not wait for imports.
import "../../../provision/cluster/cluster-schema.ts";
import "../../../src/storm/cluster-state/index.ts";
import { SimulatedMachine } from "./simulated-machine.ts";

const file = "/course/cluster.yaml";
const text = "name: c\nzookeeper: {servers: 1}\nsupervisors: {count: 1}\ndrpc: {count: 0}\nui: {count: 0}\n";

async function setUp(ports = "") {
  const machine = new SimulatedMachine();
  await machine.write(file, `${text}${ports}`);
  const start = async (home = "/labs", callbacks: Partial<UpCallbacks> = {}) => {
    const result = await up(
      { ...machine.context, home },
      { name: null, file },
      {},
      { ...machine.callbacks, ...callbacks },
    );
    return result.layout.spec.ports;
  };
  const occupy = (port: number) => machine.context.runtime.net.listen({ port }, (socket) => socket.destroy());
  const stopAll = async () => {
    for (const pid of Object.values(await machine.readPids())) machine.world.kill(pid);
  };
  return { machine, start, occupy, stopAll };
}

describe("up without a choice of ports", () => {
  it("gives one student the classic ports and each other student a block, although all start at once", async () => {
    const { machine, start } = await setUp();
    const chosen = await machine.finish(Promise.all(Array.from({ length: 16 }, (_, index) => start(`/home${index}`))));
    assert.equal(new Set(chosen).size, 16);
    assert.ok(chosen.includes("classic"));
    assert.equal(machine.events.filter((event) => /ports \d+-\d+ instead$/.test(event)).length, 15);
    assert.equal(await machine.read(file), text);
  });

  it("keeps the block of a running or stopped cluster, until another program takes one of its ports", async () => {
    const { machine, start, occupy, stopAll } = await setUp();
    const blocker = await machine.finish(occupy(7710));
    const block = Number(await machine.finish(start()));
    assert.match(machine.events[0] ?? "", /^port 7710 is already in use, so /);
    await machine.finish(blocker.close());
    assert.equal(await machine.finish(start()), block);
    await stopAll();
    assert.equal(await machine.finish(start()), block);
    await stopAll();
    await machine.finish(occupy(block + 31));
    const moved = await machine.finish(start());
    assert.notEqual(moved, block);
    assert.equal((await machine.finish(loadCluster(machine.context, "c"))).spec.ports, moved);
  });

  it("leaves the classic ports to another student who has reserved them for a lab", async () => {
    const { machine, start } = await setUp();
    const { runtime } = machine.context;
    for (const folder of ["/var/tmp", runtime.fs.temporaryDirectory])
      await machine.finish(runtime.fs.makeDirectory(folder));
    await machine.finish(reserveOffset({ runtime, home: "/ann" }, 0));
    assert.notEqual(await machine.finish(start("/bob")), "classic");
    assert.equal(await machine.finish(start("/ann")), "classic");
  });

  it("tries a block if a port is taken after the choice", async () => {
    const { machine, start, occupy } = await setUp();
    let blocker: Promise<unknown> | undefined;
    const check = async () => {
      blocker ??= occupy(6627);
      await blocker;
    };
    const ports = await machine.finish(start("/labs", { preflight: { ...machine.callbacks.preflight, check } }));
    assert.equal(typeof ports, "number");
    assert.deepEqual(Object.keys(await machine.readPids()), ["zookeeper1", "nimbus1", "supervisor1"]);
  });
});

it("ports: classic succeeds for exactly one of the students who start at once", async () => {
  const { machine, start } = await setUp("ports: classic\n");
  const starts = ["/ann", "/bob", "/cat"].map((home) => start(home).catch((error: { code: string }) => error.code));
  assert.deepEqual((await machine.finish(Promise.all(starts))).sort(), ["SL-PORT-BUSY", "SL-PORT-BUSY", "classic"]);
});
