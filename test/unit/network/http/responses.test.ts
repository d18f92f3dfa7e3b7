/** Tests streamed responses: a slow reader gets all bytes, a disconnect ends the stream, and truncation is detected. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type HttpBytes, serveHttp } from "../../../../src/network/http/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";

const length = 3_000_000;

async function createFixture(buildResponse: (close: () => void) => HttpBytes) {
  const world = new SimulatedWorld({ seed: 3, logLevel: "error" });
  const server = world.start({ host: "server" });
  const client = world.start({ host: "client" });
  let closed = 0;
  let held = 0;
  const options = {
    name: "test",
    portKey: "none",
    host: null,
    port: 80,
    bodyBytesMax: 100,
    connectionsMax: 10,
    names: [],
  };
  const handler = (_: unknown, answer: (answer: HttpBytes) => void) => {
    answer(buildResponse(() => void closed++));
    return null;
  };
  await world.finish(serveHttp(server.runtime, { ...options, headers: { "X-Of": "all" }, handler }), {
    what: "a server",
  });
  const socket = await world.finish(client.runtime.net.connect({ host: "server", port: 80, timeoutMs: 5000 }), {
    what: "a socket",
  });
  const seen = { text: "", isClosed: false };
  socket.handle({
    data: (bytes) => {
      seen.text += Buffer.from(bytes).toString("latin1");
      held = Math.max(held, seen.text.length);
    },
    close: () => {
      seen.isClosed = true;
    },
  });
  return { world, socket, seen, closed: () => closed };
}

function createBytesResponse(close: () => void, read: HttpBytes["read"]): HttpBytes {
  return { status: 200, contentType: "text/plain", length, read, close };
}

const readLetters = async (position: number, max: number) => Buffer.alloc(max, position % 2 === 0 ? "a" : "b");

describe("a streamed HTTP response", () => {
  it("is sent completely to a client that has half-closed its connection", async () => {
    const { world, socket, seen } = await createFixture((close) => createBytesResponse(close, readLetters));
    socket.write(Buffer.from("GET /a HTTP/1.1\r\nHost: x\r\n\r\n"));
    socket.end();
    await world.until(() => seen.isClosed, { what: "the end" });
    assert.ok(seen.text.length > length, `${seen.text.length} bytes`);
  });

  it("is sent completely, and the connection stays open for the next request", async () => {
    const { world, socket, seen, closed } = await createFixture((close) => createBytesResponse(close, readLetters));
    socket.write(Buffer.from("GET /a HTTP/1.1\r\nHost: x\r\n\r\n"));
    await world.until(() => seen.text.length > length, { what: "the first" });
    assert.match(
      seen.text,
      /^HTTP\/1\.1 200 OK\r\nContent-Type: text\/plain\r\nX-Of: all\r\nContent-Length: 3000000\r\n\r\na/,
    );
    socket.write(Buffer.from("GET /b HTTP/1.1\r\nHost: x\r\n\r\n"));
    await world.until(() => seen.text.split("HTTP/1.1 200").length === 3, { what: "the second" });
    await world.until(() => closed() === 2, { what: "both to be closed" });
    assert.equal(seen.isClosed, false);
  });

  it("is read no faster than the client reads, and is closed when the client disconnects", async () => {
    let furthest = 0;
    const { world, socket, closed } = await createFixture((close) =>
      createBytesResponse(close, (position, max) => {
        furthest = Math.max(furthest, position);
        return readLetters(position, max);
      }),
    );
    socket.write(Buffer.from("GET / HTTP/1.1\r\nHost: x\r\n\r\n"));
    socket.pause();
    await world.finish(
      new Promise<void>((resolve) => world.start({ host: "clock" }).runtime.timers.after(5000, resolve)),
      { what: "time" },
    );
    assert.ok(furthest < length / 2, `${furthest} bytes were read for nobody`);
    socket.destroy();
    await world.until(() => closed() === 1, { what: "it to be closed" });
  });

  it("closes the connection when its file has shrunk or cannot be read", async () => {
    for (const read of [
      async (position: number, max: number) => (position > 100_000 ? Buffer.alloc(0) : readLetters(position, max)),
      async () => Promise.reject(new Error("gone")),
    ]) {
      const { world, socket, seen, closed } = await createFixture((close) => createBytesResponse(close, read));
      socket.write(Buffer.from("GET / HTTP/1.1\r\nHost: x\r\n\r\n"));
      await world.until(() => seen.isClosed, { what: "the end" });
      assert.ok(seen.text.length < length);
      assert.equal(closed(), 1);
    }
  });
});
