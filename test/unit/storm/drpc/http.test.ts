/** Tests HTTP calls at the byte level: the requests, and the response for each outcome. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Harness } from "./harness.ts";

interface Line {
  readonly received: () => string;
  readonly isClosed: () => boolean;
  send(text: string): void;
  end(): void;
  destroy(): void;
}

async function connect(harness: Harness): Promise<Line> {
  const socket = await harness.finish(
    harness.clientRuntime.net.connect({ host: "server", port: 3774, timeoutMs: 5000 }).then((connected) => {
      connected.handle({
        data: (bytes) => {
          received += Buffer.from(bytes).toString("utf8");
        },
        close: () => {
          isClosed = true;
        },
      });
      return connected;
    }),
    "a connection",
  );
  let received = "";
  let isClosed = false;
  return {
    received: () => received,
    isClosed: () => isClosed,
    send: (text) => void socket.write(Buffer.from(text)),
    end: () => socket.end(),
    destroy: () => socket.destroy(),
  };
}

/** Serves the function `f`, which returns its argument with "!" appended. It fails arguments that begin with "fail". */
async function serveCalls(harness: Harness): Promise<void> {
  const { calls } = await harness.connectTopology();
  const loop = async (): Promise<void> => {
    for (;;) {
      const requests = await calls.fetchRequests({ functionName: "f", max: 9, waitMs: 60_000 });
      for (const { request_id: id, func_args: args } of requests) {
        if (args.startsWith("fail")) await calls.failRequestV2({ id, e: { msg: args, type: "FAILED_REQUEST" } });
        else await calls.result({ id, result: `${args}!` });
      }
    }
  };
  loop().catch(() => {});
}

function getLastBody(text: string): string {
  return text.slice(text.lastIndexOf("\r\n\r\n") + 4);
}

describe("a DRPC call over HTTP", () => {
  it("has its arguments in the path or in the body, and gets the result as plain text", async () => {
    const harness = new Harness();
    await harness.serve();
    await serveCalls(harness);
    const line = await connect(harness);
    const requests: [string, string][] = [
      ["GET /drpc/f/hello HTTP/1.1\r\n\r\n", "hello!"],
      ["GET /drpc/f/gr%C3%BC%C3%9F%20dich%2F+1?x=y HTTP/1.1\r\n\r\n", "grüß dich/+1!"],
      ["GET /drpc/f HTTP/1.1\r\n\r\n", "!"],
      ["GET /drpc/f/ HTTP/1.1\r\n\r\n", "!"],
      ["POST /drpc/f HTTP/1.1\r\nContent-Length: 6\r\n\r\nгде", "где!"],
      ["POST /drpc/f HTTP/1.1\r\nContent-Length: 0\r\n\r\n", "!"],
    ];
    for (const [index, [request, result]] of requests.entries()) {
      line.send(request);
      const count = index + 1;
      await harness.world.until(() => line.received().split("HTTP/1.1 200 OK").length > count, {
        what: request,
        deadlineMs: 10_000,
      });
      await harness.settle();
      assert.equal(getLastBody(line.received()), result);
    }
    assert.match(line.received(), /Content-Type: text\/plain;charset=utf-8\r\nContent-Length: 6\r\n\r\nhello!/);
  });

  it("is answered in order when several are pipelined", async () => {
    const harness = new Harness();
    await harness.serve();
    await serveCalls(harness);
    const line = await connect(harness);
    line.send("GET /drpc/f/1 HTTP/1.1\r\n\r\nGET /drpc/f/2 HTTP/1.1\r\n\r\nGET /drpc/f/3 HTTP/1.0\r\n\r\n");
    await harness.world.until(line.isClosed, { what: "the end", deadlineMs: 10_000 });
    assert.deepEqual(line.received().match(/\d!/g), ["1!", "2!", "3!"]);
  });

  for (const [what, request, status, body] of [
    ["a failure", "GET /drpc/f/fail%20x HTTP/1.1\r\n\r\n", 400, { error: "FAILED_REQUEST", errorMessage: "fail x" }],
    ["its time", "GET /drpc/none HTTP/1.1\r\n\r\n", 504, { error: "SERVER_TIMEOUT", errorMessage: "Timed Out" }],
    ["another path", "GET /drpc/f/a/b HTTP/1.1\r\n\r\n", 404, { error: "Not found" }],
    ["no path", "GET / HTTP/1.1\r\n\r\n", 404, { error: "Not found" }],
    ["a path that is not UTF-8", "GET /drpc/f/%ff HTTP/1.1\r\n\r\n", 400, { error: "Bad request" }],
    ["another method", "DELETE /drpc/f HTTP/1.1\r\n\r\n", 405, { error: "Method not allowed" }],
    ["a long body", "POST /drpc/f HTTP/1.1\r\nContent-Length: 2000000\r\n\r\n", 413, { error: "Bad request" }],
  ] as const) {
    it(`responds to ${what} with status ${status} and a JSON error`, async () => {
      const harness = new Harness({ "drpc.request.timeout.secs": 5 });
      await harness.serve();
      await serveCalls(harness);
      const line = await connect(harness);
      line.send(request);
      const hasResponse = () => /\r\n\r\n\{.*\}/.test(line.received());
      await harness.world.until(hasResponse, { what: "the answer", deadlineMs: 10_000 });
      assert.match(line.received(), new RegExp(`^HTTP/1\\.1 ${status} `));
      assert.deepEqual(
        { ...JSON.parse(getLastBody(line.received())), ...body },
        JSON.parse(getLastBody(line.received())),
      );
    });
  }

  it("gets 503 when the server stops, and is not fetched after its client has disconnected", async () => {
    const harness = new Harness();
    const server = await harness.serve();
    const goes = await connect(harness);
    const stays = await connect(harness);
    const talks = await connect(harness);
    goes.send("GET /drpc/f/goes HTTP/1.1\r\n\r\n");
    // Pipeline more requests than the server will buffer while the first call is pending.
    talks.send("GET /drpc/f/talks HTTP/1.1\r\n\r\n".repeat(9000));
    stays.send("GET /drpc/f/stays HTTP/1.1\r\n\r\n");
    await harness.settle();
    goes.destroy();
    talks.end();
    await harness.settle();
    const { calls } = await harness.connectTopology();
    const pushed = await harness.finish(calls.fetchRequests({ functionName: "f", max: 9, waitMs: 1000 }), "a fetch");
    assert.deepEqual(
      pushed.map(({ func_args }) => func_args),
      ["stays"],
    );
    await harness.finish(server.stop(), "the stop");
    await harness.settle();
    assert.match(
      stays.received(),
      /^HTTP\/1\.1 503 .*"error":"SERVER_SHUTDOWN","errorMessage":"Server Shutting Down"/s,
    );
  });

  it("gets 408 when its request stays incomplete, and an idle connection is closed", async () => {
    const harness = new Harness();
    await harness.serve();
    const half = await connect(harness);
    const idle = await connect(harness);
    half.send("POST /drpc/f HTTP/1.1\r\nContent-Length: 10\r\n\r\nhalf");
    await harness.world.until(() => half.isClosed() && idle.isClosed(), { what: "their ends", deadlineMs: 90_000 });
    assert.match(half.received(), /^HTTP\/1\.1 408 /);
    assert.equal(idle.received(), "");
  });
});
