/**
 * Sends bad requests to the client port. Each is answered or closed, other clients are served,
 * and the server's memory stays bounded.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { SeededRandom, type Socket } from "../../src/runtime/index.ts";
import { createTemporaryDirectory, eventually, type RunningProcess, timeouts, withDeadline } from "../kit/index.ts";
import { runtime, ZooKeeperProcess } from "./zookeeper-process.ts";

/** A connection that only sends bytes. */
class Raw {
  readonly socket: Socket;
  readonly closed: Promise<void>;
  receivedBytes = 0;
  #onData: () => void = () => undefined;

  private constructor(socket: Socket) {
    this.socket = socket;
    this.closed = new Promise((resolve) => {
      socket.handle({
        data: (bytes) => {
          this.receivedBytes += bytes.length;
          this.#onData();
        },
        close: () => resolve(),
      });
    });
  }

  static async open(port: number): Promise<Raw> {
    return new Raw(await runtime.net.connect({ host: "127.0.0.1", port, timeoutMs: timeouts.process }));
  }

  waitForBytes(bytes: number): Promise<void> {
    const enough = new Promise<void>((resolve) => {
      this.#onData = () => {
        if (this.receivedBytes >= bytes) resolve();
      };
      this.#onData();
    });
    return withDeadline(enough, timeouts.process, `${bytes} bytes`);
  }
}

function encodeInt(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function encodeFrame(...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([encodeInt(body.length), body]);
}

const connect = encodeFrame(
  encodeInt(0),
  Buffer.alloc(8),
  encodeInt(10_000),
  Buffer.alloc(8),
  encodeInt(16),
  Buffer.alloc(16),
  Buffer.alloc(1),
);
const connectReplyBytes = 41;
const ping = encodeFrame(encodeInt(-2), encodeInt(11));

function getData(path: string): Buffer {
  return encodeFrame(encodeInt(1), encodeInt(4), encodeInt(path.length), Buffer.from(path), Buffer.alloc(1));
}

function readResidentMiB(child: RunningProcess): number {
  return Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))?.[1]) / 1024;
}

/** Runs a server, and a client whose writes and reads must keep working. */
async function withServer(
  body: (zookeeper: ZooKeeperProcess, child: RunningProcess, stillServes: () => Promise<void>) => Promise<void>,
): Promise<void> {
  await using directory = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(directory, [
    "maxClientCnxns=0",
    "forceSync=no",
    "4lw.commands.whitelist=*",
  ]);
  await using child = await zookeeper.waitUntilServing();
  await using client = zookeeper.createClient();
  let written = 0;
  const assertStillServes = async (): Promise<void> => {
    const path = `/alive-${++written}`;
    await withDeadline(client.create(path, Buffer.from(path)), timeouts.process, "a write beside hostile bytes");
    assert.equal((await withDeadline(client.getData(path), timeouts.process, "a read"))?.data?.toString(), path);
  };
  await assertStillServes();
  await body(zookeeper, child, assertStillServes);
  await assertStillServes();
  await client.close();
}

describe("hostile bytes at the client port", () => {
  it("end in a closed connection while the server keeps serving, for every seed", async () => {
    await withServer(async ({ clientPort }, _child, stillServes) => {
      for (let seed = 1; seed <= 150; seed++) {
        const random = new SeededRandom(seed);
        const raw = await Raw.open(clientPort);
        const opens = seed % 3 !== 0;
        if (opens) {
          raw.socket.write(Buffer.from(connect));
          await raw.waitForBytes(connectReplyBytes);
        }
        for (let packet = 0; packet < 5; packet++) {
          const body = Buffer.from(random.bytes(random.below(200)));
          // A known operation followed by nonsense gets further into the server than random bytes.
          if (opens && body.length >= 8) body.writeInt32BE(random.below(120) - 15, 4);
          raw.socket.write(random.below(4) === 0 ? body : encodeFrame(body));
        }
        raw.socket.end();
        await withDeadline(raw.closed, timeouts.process, `the end of the connection with seed ${seed}`);
        if (seed % 50 === 0) await stillServes();
      }
    });
  });

  it("close the connection as soon as they announce an oversized or negative packet length", async () => {
    await withServer(async ({ clientPort }) => {
      for (const length of [0x7fff_ffff, -1, 0x10_0000]) {
        const raw = await Raw.open(clientPort);
        raw.socket.write(Buffer.from(connect));
        await raw.waitForBytes(connectReplyBytes);
        raw.socket.write(encodeInt(length));
        await withDeadline(raw.closed, timeouts.process, `the refusal of a packet of ${length} bytes`);
      }
    });
  });

  it("do not block other clients when they stop in the middle of a packet", async () => {
    await withServer(async ({ clientPort }, _child, stillServes) => {
      const halves = await Promise.all(Array.from({ length: 50 }, () => Raw.open(clientPort)));
      for (const [index, raw] of halves.entries()) raw.socket.write(Buffer.from(connect.subarray(0, 1 + (index % 40))));
      await stillServes();
      for (const raw of halves) raw.socket.destroy();
    });
  });

  it("get all responses when valid packets are split into 3-byte chunks", async () => {
    await withServer(async ({ clientPort }) => {
      const raw = await Raw.open(clientPort);
      const bytes = Buffer.concat([connect, ...Array.from({ length: 50 }, () => ping)]);
      for (let at = 0; at < bytes.length; at += 3) raw.socket.write(Buffer.from(bytes.subarray(at, at + 3)));
      await raw.waitForBytes(connectReplyBytes + 50 * 20);
      raw.socket.destroy();
    });
  });
});

describe("a client that does not read", () => {
  it("costs bounded memory, gets all responses once it reads, and blocks no other client", async () => {
    await withServer(async (zookeeper, child, stillServes) => {
      await using client = zookeeper.createClient();
      await client.create("/large", Buffer.alloc(500_000, "x"));
      const before = readResidentMiB(child);
      const raw = await Raw.open(zookeeper.clientPort);
      raw.socket.write(Buffer.from(connect));
      await raw.waitForBytes(connectReplyBytes);
      raw.socket.pause();
      const requests = 400;
      raw.socket.write(Buffer.concat(Array.from({ length: requests }, () => getData("/large"))));
      for (let round = 0; round < 20; round++) await stillServes();
      const grown = readResidentMiB(child) - before;
      assert.ok(grown < 120, `200 MB of replies are asked for and not read: ${grown.toFixed(0)} MiB more`);
      raw.socket.resume();
      await raw.waitForBytes(connectReplyBytes + requests * (4 + 16 + 4 + 500_000 + 68));
      raw.socket.destroy();
      await client.close();
    });
  });

  it("costs little memory and blocks no other client, even with 1,000 idle connections", async () => {
    await withServer(async ({ clientPort }, child, stillServes) => {
      const before = readResidentMiB(child);
      const idle: Raw[] = [];
      for (let count = 0; count < 1000; count++) {
        const raw = await Raw.open(clientPort);
        if (count % 2 === 0) {
          raw.socket.write(Buffer.from(connect));
          await raw.waitForBytes(connectReplyBytes);
        }
        idle.push(raw);
      }
      await stillServes();
      const grown = readResidentMiB(child) - before;
      assert.ok(grown < 60, `1,000 idle connections take ${grown.toFixed(0)} MiB`);
      for (const raw of idle) raw.socket.destroy();
    });
  });
});

describe("the ZooKeeper server's connection limits", () => {
  it("refuse and log connections beyond maxClientCnxns from one address", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory, ["maxClientCnxns=3"]);
    await using child = await zookeeper.waitUntilServing();
    const held = await Promise.all([1, 2, 3].map(() => Raw.open(zookeeper.clientPort)));
    for (const raw of held) {
      raw.socket.write(Buffer.from(connect));
      await raw.waitForBytes(connectReplyBytes);
    }
    const fourth = await Raw.open(zookeeper.clientPort);
    await withDeadline(fourth.closed, timeouts.process, "the refusal of the fourth connection");
    await child.waitForLine(/Too many connections from \/127\.0\.0\.1 - max is 3/, timeouts.process);
    for (const raw of held) raw.socket.destroy();
    await child.kill();
  });

  it("close a connection that opens no session within the timeout", async () => {
    await using directory = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(directory, ["nio.sessionlessCnxnTimeout=500"]);
    await using child = await zookeeper.waitUntilServing();
    const silent = await Raw.open(zookeeper.clientPort);
    await withDeadline(silent.closed, timeouts.process, "the end of a silent connection");
    await child.kill();
  });
});

describe("connections that have ended", () => {
  it("leak no file descriptors, however they ended", async () => {
    await withServer(async ({ clientPort }, child, stillServes) => {
      const open = (): number => readdirSync(`/proc/${child.pid}/fd`).length;
      const before = open();
      for (const word of ["srvr", "ruok", "stat", "mntr", "conf"]) {
        for (let count = 0; count < 20; count++) {
          const raw = await Raw.open(clientPort);
          raw.socket.write(Buffer.from(word));
          await withDeadline(raw.closed, timeouts.process, `the end after ${word}`);
        }
      }
      const wrongPassword = Buffer.from(connect);
      wrongPassword.writeInt32BE(7, 4 + 16);
      for (let count = 0; count < 20; count++) {
        const refused = await Raw.open(clientPort);
        refused.socket.write(Buffer.from(wrongPassword));
        await withDeadline(refused.closed, timeouts.process, "the end of a session that is not there");
        const leaving = await Raw.open(clientPort);
        leaving.socket.write(Buffer.from(connect));
        leaving.socket.write(encodeFrame(encodeInt(1), encodeInt(-11)));
        await withDeadline(leaving.closed, timeouts.process, "the end of a closed session");
      }
      await stillServes();
      await eventually(
        () => (open() <= before + 2 ? true : undefined),
        timeouts.process,
        "the descriptors of closed connections",
      );
    });
  });
});
