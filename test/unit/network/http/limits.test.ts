/** Tests an HTTP server's limits on connections and unfinished requests. A stalled client must not lock others out. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { type HttpHandler, serveHttp } from "../../../../src/network/http/index.ts";
import type { HttpServerOptions } from "../../../../src/network/http/server.ts";
import type { Socket } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { assertEvery } from "../../../kit/index.ts";

interface Line {
  readonly socket: Socket;
  text: string;
  isClosed: boolean;
}

const startStream = (write: (text: string) => void) => {
  write("on\n");
  return () => {};
};

/** `/wait` is never answered, and `/stream` never ends. Every other path returns the length of the body. */
const handler: HttpHandler = ({ target, body }, answer) => {
  if (target === "/stream") answer({ status: 200, contentType: "text/event-stream", begin: startStream });
  else if (target !== "/wait") answer({ status: 200, contentType: "text/plain", body: `${body.length} bytes` });
  return () => {};
};

class Harness {
  readonly warnings: string[] = [];
  readonly world = new SimulatedWorld({
    seed: 5,
    logLevel: "warn",
    log: ({ message }) => this.warnings.push(message),
  });
  readonly #server = this.world.start({ host: "server" });
  readonly #clients = this.world.start({ host: "clients" });

  static async create(limits: Partial<HttpServerOptions>): Promise<Harness> {
    const harness = new Harness();
    const serverOptions = { name: "The page", portKey: "none", host: null, port: 80, names: [] };
    const options = { ...serverOptions, bodyBytesMax: 1_000_000, connectionsMax: 10, handler, ...limits };
    await harness.world.finish(serveHttp(harness.#server.runtime, options), { what: "a server" });
    return harness;
  }

  async connect(text = ""): Promise<Line> {
    const address = { host: "server", port: 80, timeoutMs: 5000 };
    const socket = await this.world.finish(this.#clients.runtime.net.connect(address), { what: "a connection" });
    const line: Line = { socket, text: "", isClosed: false };
    socket.handle({
      data: (bytes) => {
        line.text += Buffer.from(bytes).toString("latin1");
      },
      close: () => {
        line.isClosed = true;
      },
    });
    if (text !== "") socket.write(Buffer.from(text));
    return line;
  }

  async waitForResponse(line: Line, expected: RegExp): Promise<void> {
    await this.world.until(() => expected.test(line.text), { what: `${expected}, and not ${line.text}` });
  }
}

const get = (path: string) => `GET ${path} HTTP/1.1\r\nHost: server\r\n\r\n`;

it("at the connection limit, the most idle connection is closed for a new one, with a warning", async () => {
  const harness = await Harness.create({ connectionsMax: 3 });
  const stream = await harness.connect(get("/stream"));
  const idle = await harness.connect();
  await harness.world.run({ forMs: 30_000 });
  const recent = await harness.connect(get("/"));
  await harness.waitForResponse(recent, /0 bytes/);
  await harness.waitForResponse(await harness.connect(get("/")), /0 bytes/);
  assert.deepEqual([stream.isClosed, idle.isClosed, recent.isClosed], [false, true, false]);
  assert.equal(harness.warnings.length, 1);
  assert.match(harness.warnings[0] ?? "", /^The page: closing the connection of .*: it is the longest idle of 3/);
});

it("at the connection limit, a new connection gets 503 when all others have a response in progress", async () => {
  const harness = await Harness.create({ connectionsMax: 2 });
  const busy = [await harness.connect(get("/stream")), await harness.connect(get("/wait"))];
  await harness.world.run({ forMs: 100 });
  for (let count = 0; count < 5; count++)
    await harness.waitForResponse(await harness.connect(get("/")), /^HTTP\/1\.1 503 /);
  assertEvery(busy, ({ isClosed }) => !isClosed);
  assert.match(harness.warnings[0] ?? "", /all connections are waiting for responses/);
  busy[0]?.socket.destroy();
  await harness.world.run({ forMs: 100 });
  await harness.waitForResponse(await harness.connect(get("/")), /0 bytes/);
});

/** Larger than the socket buffers of both sides. */
const bodyBytes = 600_000;
const post = `POST / HTTP/1.1\r\nHost: server\r\nContent-Length: ${bodyBytes}\r\n\r\n`;

it("incomplete request bodies share one memory limit: above it they are read in turn, and none is lost", async () => {
  const harness = await Harness.create({ connectionsMax: 100, unfinishedBytesMax: 2_000_000 });
  const lines: Line[] = [];
  for (let count = 0; count < 20; count++) lines.push(await harness.connect(post + "a".repeat(bodyBytes - 1)));
  await harness.world.run({ forMs: 5000 });
  const unread = lines.filter(({ socket }) => socket.bufferedBytes > 0);
  assert.ok(unread.length > 10, `${unread.length} of ${lines.length} wait`);
  await harness.waitForResponse(await harness.connect(get("/")), /0 bytes/);
  for (const { socket } of lines) socket.write(Buffer.from("a"));
  for (const line of lines) await harness.waitForResponse(line, /600000 bytes/);
});

it("request bodies that never finish delay other requests only for a limited time", async () => {
  const harness = await Harness.create({ connectionsMax: 100, unfinishedBytesMax: 2_000_000 });
  for (let count = 0; count < 8; count++) await harness.connect(post + "a".repeat(bodyBytes - 1));
  await harness.world.run({ forMs: 1000 });
  const line = await harness.connect(post + "a".repeat(bodyBytes));
  await harness.world.until(() => line.text !== "", { what: "an answer", deadlineMs: 300_000 });
  assert.match(line.text, /600000 bytes/);
});
