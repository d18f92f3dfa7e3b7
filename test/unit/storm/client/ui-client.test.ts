/** Tests the ui daemon's client: responses, rejections, timeouts, and a stream that resumes after an outage. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type HttpHandler, type HttpResponse, type HttpStream, serveHttp } from "../../../../src/network/http/index.ts";
import { type ErrorCode, isStormLabError } from "../../../../src/platform/base/index.ts";
import type { HttpRequest } from "../../../../src/platform/wire/http/index.ts";
import { type SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { UiClient, type UiEventStream } from "../../../../src/storm/client/index.ts";

type Responder = (request: HttpRequest) => HttpResponse | HttpStream | null;

class Harness {
  readonly world = new SimulatedWorld({ seed: 11, logLevel: "error" });
  readonly client = this.world.start({ host: "client" }).runtime;
  readonly asked: HttpRequest[] = [];
  #daemon: SimulatedProcess | null = null;

  async start(answering: Responder): Promise<void> {
    const daemon = this.world.start({ host: "ui" });
    this.#daemon = daemon;
    const handler: HttpHandler = (request, answer) => {
      this.asked.push(request);
      const answered = answering(request);
      if (answered !== null) answer(answered);
      return () => {};
    };
    const options = {
      name: "ui",
      portKey: "ui.port",
      host: null,
      port: 8080,
      bodyBytesMax: 1000,
      connectionsMax: 10,
      names: [],
    };
    await this.finish(serveHttp(daemon.runtime, { ...options, handler }));
  }

  kill(): void {
    this.world.kill(this.#daemon?.pid ?? 0);
  }

  open(token?: string): UiClient {
    return new UiClient({ runtime: this.client, url: "http://ui:8080/", ...(token === undefined ? {} : { token }) });
  }

  finish<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "an answer" });
  }

  assertRejects(promise: Promise<unknown>, code: ErrorCode, why: RegExp): Promise<void> {
    return this.finish(
      assert.rejects(promise, (error) => isStormLabError(error, code) && why.test(`${error.message} ${error.why}`)),
    );
  }
}

function toJsonResponse(status: number, value: unknown): HttpResponse {
  return { status, contentType: "application/json", body: JSON.stringify(value) };
}

describe("the client of the ui daemon", () => {
  it("sends GET requests without the token and actions with it, and reads logs", async () => {
    const harness = new Harness();
    await harness.start(({ target }) =>
      target.includes("daemonlog")
        ? {
            status: 200,
            contentType: "text/plain",
            body: "one\n汉\n",
            headers: { "X-Log-Start": "7", "X-Log-Size": "15" },
          }
        : toJsonResponse(200, { target }),
    );
    const ui = harness.open("secret");
    const answer = await harness.finish(ui.getComponent("a b/1", "c", { query: { window: "600" } }));
    assert.deepEqual(answer, { target: "/api/v1/topology/a%20b%2F1/component/c?window=600" });
    await harness.finish(ui.post("topology/x/rebalance/0", { rebalanceOptions: { numWorkers: 2 } }));
    assert.deepEqual(await harness.finish(ui.log("daemonlog", { query: { file: "nimbus.log" } })), {
      text: "one\n汉\n",
      start: 7,
      size: 15,
    });
    const [got, acted] = harness.asked;
    assert.deepEqual(
      [got?.method, got?.headers.get("host"), got?.headers.get("authorization")],
      ["GET", "ui:8080", undefined],
    );
    assert.deepEqual([acted?.method, acted?.headers.get("authorization")], ["POST", "Bearer secret"]);
    assert.equal(Buffer.from(acted?.body ?? []).toString(), '{"rebalanceOptions":{"numWorkers":2}}');
  });

  it("rejects with the reason: connection refused, timeout, the daemon's error message, or abort", async () => {
    const harness = new Harness();
    const ui = harness.open();
    harness.world.host("ui");
    await harness.assertRejects(ui.get("cluster/summary"), "SL-UI-UNREACHABLE", /ui:8080.*ECONNREFUSED/);
    await harness.start(({ target }) =>
      target.endsWith("/nimbus/summary")
        ? null
        : toJsonResponse(500, { error: "x", errorMessage: "SL-NIMBUS-LEADER-NOT-FOUND: nobody leads" }),
    );
    await harness.assertRejects(ui.get("cluster/summary"), "SL-UI-REFUSED", /500.*nobody leads/);
    await harness.assertRejects(
      ui.get("nimbus/summary"),
      "SL-UI-UNREACHABLE",
      /no response within 10000 ms|nothing came for 10000 ms/,
    );
    const abort = new AbortController();
    const given = ui.get("nimbus/summary", { signal: abort.signal });
    abort.abort();
    await harness.assertRejects(given, "SL-UI-ABORTED", /was cancelled/);
    assert.throws(() => new UiClient({ runtime: harness.client, url: "https://x" }), {
      code: "SL-UI-UNREACHABLE",
      message: /^https:\/\/x .*address/,
    });
  });

  it("follows an event stream, and resumes with the last event id when the daemon restarts", async () => {
    const harness = new Harness();
    const events: string[] = [];
    const waitFor = (text: string) => harness.world.until(() => events.includes(text), { what: text });
    const stream = (text: string): Responder => {
      return () => ({
        status: 200,
        contentType: "text/event-stream",
        begin: (write) => {
          write(text);
          return () => {};
        },
      });
    };
    const subscription: UiEventStream = harness.open().subscribe("events", {
      onEvent: (name, data) => void events.push(`${name} ${JSON.stringify(data)}`),
      onConnected: () => void events.push("connected"),
      onDisconnected: (_, retryMs) => void events.push(`away ${retryMs}`),
    });
    await waitFor("away 1000");
    await harness.start(stream('retry: 300\n\nid: a-1\nevent: snapshot\ndata: {"n":1}\n\n'));
    await waitFor('snapshot {"n":1}');
    assert.equal(harness.asked[0]?.headers.get("last-event-id"), undefined);
    harness.kill();
    await waitFor("away 300");
    await harness.start(stream('id: a-2\nevent: change\ndata: {"n":2}\n\n'));
    await waitFor('change {"n":2}');
    assert.equal(harness.asked.at(-1)?.headers.get("last-event-id"), "a-1");
    await harness.finish(subscription.stop());
    const count = events.length;
    harness.kill();
    await harness.finish(new Promise<void>((resolve) => harness.client.timers.after(20_000, resolve)));
    assert.equal(events.length, count, "told after it was stopped");
  });

  it("times out on an event stream that stays open but silent", async () => {
    const harness = new Harness();
    const events: string[] = [];
    await harness.start(() => ({ status: 200, contentType: "text/event-stream", begin: () => () => {} }));
    const subscription = harness.open().subscribe("events", {
      onEvent: () => {},
      onDisconnected: (reason) => void events.push(reason),
    });
    await harness.world.until(() => events.length > 0, { what: "silence", deadlineMs: 120_000 });
    assert.deepEqual(events, ["nothing came for 40000 ms"]);
    await harness.finish(subscription.stop());
  });
});
