/** Tests a partition and a slow network between nodes of one machine, as the processes of a cluster see them. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createFaultyLinks, createFaultyNet } from "../../../src/runtime/faults/faulty-network.ts";
import { Gates } from "../../../src/runtime/faults/gates.ts";
import type { FaultPlan, Runtime } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { Conversation, getErrorCode, toBytes } from "../../contract/runtime/conversation.ts";

const planFile = "/cluster/faults.json";
const lookMs = 200;

/** Three nodes on the host `a`. They are distinguished by their ports 1001, 1002 and 1003. */
class Machine {
  readonly world = new SimulatedWorld({ seed: 7, logLevel: "error" });
  readonly #plain = this.world.start({ host: "a", name: "plain" }).runtime;

  run<T>(body: () => Promise<T>): Promise<T> {
    return this.world.finish(body(), { what: "the test's body", deadlineMs: 600_000 });
  }

  /** Starts a process of this node. */
  process(node: string): Runtime {
    const { name, clock, timers, random, net, links, fs, databases, processes, threads, log } = this.world.start({
      host: "a",
      name: node,
    }).runtime;
    const gates = new Gates(node, planFile, fs, timers);
    const nowMs = () => clock.monotonicMs();
    return {
      ...{ name, clock, timers, random, fs, databases, processes, threads, log },
      net: createFaultyNet(net, gates, timers, nowMs),
      links: createFaultyLinks(links, gates, timers, nowMs),
    };
  }

  /** Sets the faults, and waits until every process has seen them. */
  async setFaults(faults: FaultPlan["faults"]): Promise<void> {
    const nodes = [1, 2, 3].map((id) => ({ name: `node${id}`, hosts: [], places: [`a:100${id}`] }));
    await this.#plain.fs.makeDirectory("/cluster");
    await this.#plain.fs.writeFile(planFile, toBytes(JSON.stringify({ v: 1, nodes, faults } satisfies FaultPlan)));
    await this.pause(2 * lookMs);
  }

  pause(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.#plain.timers.after(delayMs, resolve));
  }
}

const partition = { id: 1, kind: "partition", a: ["node2"], b: ["node1", "node3"], delayMs: 0 } as const;

async function openConversation(client: Runtime, server: Runtime, port: number) {
  const { promise, resolve } = Promise.withResolvers<Conversation>();
  const listener = await server.net.listen({ port }, (socket) => resolve(new Conversation(socket)));
  const clientSide = new Conversation(await client.net.connect({ host: "a", port, timeoutMs: 1000 }));
  return { listener, client: clientSide, server: await promise };
}

describe("a partition", () => {
  it("holds data in both directions, and delivers it in order after healing", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const { client, server } = await openConversation(machine.process("node2"), machine.process("node1"), 1001);
      client.socket.write(toBytes("a"));
      await server.waitUntil(() => server.text === "a");
      await machine.setFaults([partition]);
      for (const letter of ["b", "c", "d"]) client.socket.write(toBytes(letter));
      server.socket.write(toBytes("x"));
      await machine.pause(5000);
      assert.equal(server.text, "a");
      assert.equal(client.text, "");
      await machine.setFaults([]);
      await server.waitUntil(() => server.text === "abcd");
      await client.waitUntil(() => client.text === "x");
    });
  });

  it("makes a connect fail with ETIMEDOUT at its timeout", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const { net, clock } = machine.process("node2");
      await machine.process("node1").net.listen({ port: 1001 }, (socket) => new Conversation(socket));
      await machine.setFaults([partition]);
      const startMs = clock.monotonicMs();
      assert.equal(await getErrorCode(net.connect({ host: "a", port: 1001, timeoutMs: 3000 })), "ETIMEDOUT");
      assert.ok(Math.abs(clock.monotonicMs() - startMs - 3000) < 50);
    });
  });

  it("hides the peer's close until it heals", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const { client, server } = await openConversation(machine.process("node2"), machine.process("node1"), 1001);
      await machine.setFaults([partition]);
      server.socket.destroy();
      await machine.pause(5000);
      assert.deepEqual(client.events, []);
      await machine.setFaults([]);
      await client.waitUntil(() => client.events.some((event) => event.startsWith("close")));
    });
  });

  it("still lets the local side destroy its socket", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const { client } = await openConversation(machine.process("node2"), machine.process("node1"), 1001);
      await machine.setFaults([partition]);
      client.socket.destroy();
      await client.closed;
      assert.deepEqual(client.events, ["close"]);
    });
  });

  it("causes backpressure for a writer that keeps writing", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const { client, server } = await openConversation(machine.process("node2"), machine.process("node1"), 1001);
      await machine.setFaults([partition]);
      let written = 0;
      while (client.socket.write(new Uint8Array(16_384))) written += 16_384;
      written += 16_384;
      assert.ok(written < 1_000_000);
      await machine.setFaults([]);
      await server.waitUntil(() => server.receivedBytes === written);
      await client.waitUntil(() => client.events.includes("drain"));
    });
  });

  it("affects only the nodes that it names", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      await machine.setFaults([partition]);
      const { client, server } = await openConversation(machine.process("node3"), machine.process("node1"), 1001);
      client.socket.write(toBytes("a"));
      await server.waitUntil(() => server.text === "a");
      const same = await openConversation(machine.process("node2"), machine.process("node2"), 1002);
      same.client.socket.write(toBytes("b"));
      await same.server.waitUntil(() => same.server.text === "b");
    });
  });

  it("holds the frames of a link, and delivers each once after healing", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const frames: string[] = [];
      await machine
        .process("node1")
        .links.pull("tcp://a:1001", (frame) => frames.push(new TextDecoder().decode(frame)));
      const push = machine.process("node2").links.push("tcp://a:1001");
      await push.send(toBytes("0"));
      await machine.pause(500);
      await machine.setFaults([partition]);
      let sent = 1;
      const sending = (async () => {
        for (; sent < 40; sent++) await push.send(toBytes(String(sent)));
      })();
      await machine.pause(5000);
      assert.deepEqual(frames, ["0"]);
      assert.ok(sent < 40, "a cut link may not take everything");
      await machine.setFaults([]);
      await sending;
      await machine.pause(1000);
      assert.deepEqual(
        frames,
        Array.from({ length: 40 }, (_, index) => String(index)),
      );
    });
  });
});

describe("a delay", () => {
  it("adds its latency in each direction, and keeps the order", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const node2 = machine.process("node2");
      const { client, server } = await openConversation(node2, machine.process("node1"), 1001);
      await machine.setFaults([{ ...partition, kind: "delay", delayMs: 300 }]);
      const startMs = node2.clock.monotonicMs();
      client.socket.write(toBytes("a"));
      client.socket.write(toBytes("b"));
      await server.waitUntil(() => server.text === "ab");
      assert.ok(Math.abs(node2.clock.monotonicMs() - startMs - 300) < 20);
      server.socket.write(toBytes("c"));
      await client.waitUntil(() => client.text === "c");
      assert.ok(Math.abs(node2.clock.monotonicMs() - startMs - 600) < 40);
      client.socket.end();
      await Promise.all([client.closed, server.closed]);
    });
  });

  it("is the same for each of many responses", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const { client, server } = await openConversation(machine.process("node2"), machine.process("node1"), 1001);
      await machine.setFaults([{ ...partition, kind: "delay", delayMs: 300 }]);
      for (let i = 0; i < 40; i++) {
        server.socket.write(toBytes("x"));
        await machine.pause(50);
      }
      await machine.pause(300);
      assert.equal(client.text.length, 40);
    });
  });

  it("does not limit a link's throughput", async () => {
    const machine = new Machine();
    await machine.run(async () => {
      const node2 = machine.process("node2");
      let received = 0;
      await machine.process("node1").links.pull("tcp://a:1001", () => received++);
      await machine.setFaults([{ ...partition, kind: "delay", delayMs: 100 }]);
      const push = node2.links.push("tcp://a:1001");
      const startMs = node2.clock.monotonicMs();
      for (let i = 0; i < 160; i++) await push.send(toBytes(String(i)));
      await machine.pause(500);
      assert.equal(received, 160);
      assert.ok(node2.clock.monotonicMs() - startMs < 160 * 100);
    });
  });
});
