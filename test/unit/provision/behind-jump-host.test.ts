import assert from "node:assert/strict";
import { appendFile, mkdir, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { type ClusterSpec, HostPool, openSshHost, parseClusterFile } from "../../../provision/index.ts";
import { isStormLabError, must } from "../../../src/platform/base/index.ts";
import { createRealRuntime, type Listener, type Socket } from "../../../src/runtime/index.ts";
import { Conversation, getErrorCode, toBytes } from "../../contract/runtime/conversation.ts";
import {
  createTemporaryDirectory,
  posixOnly,
  type TemporaryDirectory,
  timeouts,
  withDeadline,
} from "../../kit/index.ts";
import { type SshServer, startSshServer } from "../../kit/ssh-server.ts";

describe("a daemon behind a jump host", { skip: posixOnly("sh for the hosts that it plays") }, () => {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  let home: TemporaryDirectory;
  let jump: SshServer;
  let node: SshServer;
  let closed: SshServer;

  before(async () => {
    home = await createTemporaryDirectory();
    [jump, node, closed] = await Promise.all([
      startSshServer(),
      startSshServer(),
      startSshServer({ forwards: "nothing" }),
    ]);
    await mkdir(home.join(".ssh"));
    await writeFile(home.join(".ssh", "known_hosts"), jump.known + node.known + closed.known);
  });
  after(async () => {
    for (const each of [jump, node, closed, home]) await each[Symbol.asyncDispose]();
  });

  /** Opens the node that `hosts` of a cluster.yaml describes. */
  async function open(entry: string, offAfterMs = timeouts.reaction): Promise<{ pool: HostPool; spec: ClusterSpec }> {
    const file = `name: far\ntarget: ssh\nhome: ${home.join("there")}\nzookeeper: { servers: 1 }
supervisors: { count: 1 }\nhosts:\n  - { host: 127.0.0.1, ${entry} }\n  - { host: 127.0.0.2, ${entry} }\n`;
    const spec = await parseClusterFile(file, "cluster.yaml");
    const pool = new HostPool({
      ...{ runtime, environment: {}, localUser: { name: "me", home: home.path }, offAfterMs },
      askSecret: async () => null,
      acceptHostKey: async () => false,
    });
    assert.equal(await pool.resolveAddress(spec, 1), "127.0.0.1");
    return { pool, spec };
  }
  const formatJump = (one: SshServer, other: SshServer) => `port: ${other.port}, proxyJump: "127.0.0.1:${one.port}"`;

  it("is reported as blocking us if SSH closes each connection at once, as after failed logins", async () => {
    const banner = new TextEncoder().encode("Not allowed at this time\r\n");
    const listener = await runtime.net.listen({ host: "127.0.0.1", port: 0 }, (socket) => {
      socket.handle({ data: () => {}, close: () => {} });
      socket.write(banner);
      socket.end();
    });
    const me = { name: "me", home: home.path };
    const opened = openSshHost({ runtime, name: "node1", address: "127.0.0.1", port: listener.port, localUser: me });
    await assert.rejects(opened, (error: { code?: string; why?: string }) => {
      assert.equal(error.code, "SL-HOST-UNREACHABLE");
      assert.match(error.why ?? "", /blocked your address after failed logins/);
      return true;
    });
    await listener.close();
  });

  /** Opens a connection through both hosts, and calls `use` with its two ends. */
  async function withConnection(use: (client: Conversation, server: Conversation) => Promise<void>, answersEnd = true) {
    const arrived = Promise.withResolvers<Conversation>();
    const listener: Listener = await runtime.net.listen({ host: "127.0.0.1", port: 0 }, (socket) =>
      arrived.resolve(new Conversation(socket, { answersEnd })),
    );
    const { pool } = await open(formatJump(jump, node));
    try {
      const socket: Socket | null = await pool.connect({
        host: "127.0.0.1",
        port: listener.port,
        timeoutMs: timeouts.reaction,
      });
      const client = new Conversation(must(socket, "a way"), { answersEnd });
      assert.equal(node.forwarded.at(-1), `127.0.0.1:${listener.port}`);
      assert.equal(jump.forwarded.at(-1), `127.0.0.1:${node.port}`);
      await withDeadline(use(client, await arrived.promise), timeouts.reaction, "the end of the conversation");
    } finally {
      await pool[Symbol.asyncDispose]();
      await listener.close();
    }
  }

  it("exchanges data in both directions, and the connection closes cleanly", () =>
    withConnection(async (client, server) => {
      const block = new Uint8Array(5_000_000).fill(7);
      client.socket.write(block);
      server.socket.write(toBytes("welcome"));
      await server.waitUntil(() => server.receivedBytes === block.length);
      await client.waitUntil(() => client.text === "welcome");
      client.socket.end();
      assert.deepEqual(await Promise.all([client.closed, server.closed]), [undefined, undefined]);
      assert.equal(client.events.at(-1), "close");
    }));

  it("can respond after the client has half-closed the connection", () =>
    withConnection(async (client, server) => {
      client.socket.write(toBytes("question"));
      client.socket.end();
      await server.waitUntil(() => server.events.includes("end"));
      server.socket.write(toBytes("answer"));
      server.socket.end();
      await Promise.all([client.closed, server.closed]);
      assert.deepEqual(client.events, ["data", "end", "close"]);
      assert.equal(client.text, "answer");
    }, false));

  it("sees the connection close when the client destroys its socket with data unread", () =>
    withConnection(async (client, server) => {
      server.socket.write(toBytes("unread"));
      client.socket.pause();
      client.socket.destroy();
      client.socket.destroy();
      await Promise.all([client.closed, server.closed]);
      assert.deepEqual(client.events, ["close"]);
    }));

  it("is disconnected with ECONNRESET when the jump host drops the connection", () =>
    withConnection(async (client) => {
      jump.cut();
      assert.equal((await client.closed)?.code, "ECONNRESET");
    }));

  it("gets no tunnel when no jump host is configured", async () => {
    const { pool, spec } = await open(`port: ${closed.port}`);
    await pool.enter(spec);
    assert.equal(await pool.connect({ host: "127.0.0.1", port: 1, timeoutMs: timeouts.reaction }), null);
  });

  it("is reached through another host when the first has a new key", async () => {
    await using cloned = await startSshServer();
    await appendFile(home.join(".ssh", "known_hosts"), node.known.replace(`${node.port}`, `${cloned.port}`));
    const { pool, spec } = await open(`port: ${cloned.port}`);
    const hosts = [cloned, node].map(({ port }) => ({ host: "127.0.0.1", port }));
    await assert.rejects(pool.getHost(spec, 1), { code: "SL-HOST-KEY-CHANGED" });
    assert.equal(await pool.enter({ ...spec, hosts }), true);
    await pool[Symbol.asyncDispose]();
  });

  it("fails with SL-HOST-FORWARD, naming the jump host or host that refuses to forward", async () => {
    for (const [one, other, name] of [
      [closed, node, /^me@127\.0\.0\.1:\d+ does not forward connections/],
      [jump, closed, /^node1 does not forward connections/],
    ] as const) {
      const { pool } = await open(formatJump(one, other));
      const refused = pool.connect({ host: "127.0.0.1", port: 1, timeoutMs: timeouts.reaction });
      await assert.rejects(refused, (error) => isStormLabError(error, "SL-HOST-FORWARD") && name.test(error.message));
      await pool[Symbol.asyncDispose]();
    }
  });

  it("fails with SL-HOST-UNREACHABLE within the given timeout when its host is off", async () => {
    await using silent = await startSshServer({ forwards: "silently" });
    await appendFile(home.join(".ssh", "known_hosts"), silent.known);
    const { pool, spec } = await open(formatJump(silent, node), 100);
    const off = assert.rejects(pool.enter(spec), (error) => isStormLabError(error, "SL-HOST-UNREACHABLE"));
    // The default timeout is 10 s.
    await withDeadline(off, 9000, "the host to be given up");
  });

  it("fails with EHOSTUNREACH when it does not listen", async () => {
    const { pool } = await open(formatJump(jump, node));
    const nobody = await runtime.net.listen({ host: "127.0.0.1", port: 0 }, () => {});
    await nobody.close();
    const code = await getErrorCode(
      pool.connect({ host: "127.0.0.1", port: nobody.port, timeoutMs: timeouts.reaction }),
    );
    assert.equal(code, "EHOSTUNREACH");
    await pool[Symbol.asyncDispose]();
  });
});
