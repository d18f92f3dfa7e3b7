/**
 * Sends bad requests to the admin port. Each is answered or closed, and neither other callers nor clients have to wait.
 */
import assert from "node:assert/strict";
import { connect, type Socket } from "node:net";
import { describe, it } from "node:test";
import { SeededRandom } from "../../src/runtime/index.ts";
import { createTemporaryDirectory, findFreePort, timeouts, withDeadline } from "../kit/index.ts";
import { ZooKeeperProcess } from "./zookeeper-process.ts";

/** Sends the bytes and half-closes the socket. Resolves with the full response when the server closes. */
function exchange(port: number, bytes: Uint8Array): Promise<string> {
  const answer = new Promise<string>((resolve) => {
    const socket = connect({ host: "127.0.0.1", port });
    let text = "";
    socket.setEncoding("latin1");
    socket.on("data", (more: string) => {
      text += more;
    });
    socket.on("error", () => {});
    socket.on("close", () => resolve(text));
    socket.end(bytes);
  });
  return withDeadline(answer, timeouts.process, "an answer or the end");
}

function openSilentSocket(port: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host: "127.0.0.1", port }, () => resolve(socket));
    // The server may later close the connection to make room.
    socket.on("error", reject);
  });
}

async function withAdminPort(body: (port: number, stillServes: () => Promise<void>) => Promise<void>): Promise<void> {
  await using directory = await createTemporaryDirectory();
  const port = await findFreePort();
  const zookeeper = await ZooKeeperProcess.prepare(directory, [
    "admin.enableServer=true",
    `admin.serverPort=${port}`,
    "forceSync=no",
  ]);
  await using _child = await zookeeper.waitUntilServing();
  await using client = zookeeper.createClient();
  let written = 0;
  const assertStillServes = async (): Promise<void> => {
    assert.match(await exchange(port, Buffer.from("GET /commands/ruok HTTP/1.0\r\n\r\n")), /^HTTP\/1\.1 200 OK/);
    await withDeadline(client.create(`/alive-${++written}`), timeouts.process, "a write");
  };
  await assertStillServes();
  await body(port, assertStillServes);
  await assertStillServes();
  await client.close();
}

describe("hostile bytes at the admin port", () => {
  it("get a response or a closed connection, for every seed", async () => {
    await withAdminPort(async (port, stillServes) => {
      for (let seed = 1; seed <= 90; seed++) {
        const random = new SeededRandom(seed);
        const noise = Buffer.from(random.bytes(random.below(3000)));
        const end = seed % 2 === 0 ? "\r\n\r\n" : "";
        const start = ["GET /commands/", "POST /commands/ruok ", "GET ", ""][seed % 4] ?? "";
        const text = await exchange(port, Buffer.concat([Buffer.from(start), noise, Buffer.from(end)]));
        assert.match(text, /^$|^HTTP\/1\.1 (200|400|403|404|405|413|431|501|505) /, `seed ${seed}`);
        if (seed % 30 === 0) await stillServes();
      }
    });
  });

  it("are refused with 431 once an unterminated header is too large", async () => {
    await withAdminPort(async (port) => {
      assert.match(await exchange(port, Buffer.alloc(20_000, "a")), /^HTTP\/1\.1 431 /);
      assert.match(await exchange(port, Buffer.alloc(4_000_000, "a")), /^$|^HTTP\/1\.1 431 /);
    });
  });

  it("do not block other clients when 60 connections stay silent", async () => {
    await withAdminPort(async (port, stillServes) => {
      const idle: Socket[] = [];
      try {
        for (let count = 0; count < 60; count++) idle.push(await openSilentSocket(port));
        await stillServes();
      } finally {
        for (const socket of idle) socket.destroy();
      }
    });
  });
});
