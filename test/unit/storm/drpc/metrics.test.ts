/** Tests a DRPC server's metrics for Prometheus. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { fetchDrpcCounts } from "../../../../src/storm/client/index.ts";
import { scrapeMetrics, sumSamples } from "../../../kit/prometheus.ts";
import { getOutcome, Harness } from "./harness.ts";

/** Sends one request over HTTP, byte by byte. */
async function sendRequest(
  harness: Harness,
  request: string,
): Promise<{ readonly head: string; readonly body: string }> {
  let received = "";
  const { promise: closed, resolve } = Promise.withResolvers<void>();
  const connected = harness.clientRuntime.net.connect({ host: "server", port: 3774, timeoutMs: 5000 });
  await harness.finish(
    connected.then((socket) => {
      socket.handle({
        data: (bytes) => {
          received += Buffer.from(bytes).toString("utf8");
        },
        close: () => resolve(),
      });
      socket.write(Buffer.from(`${request} HTTP/1.1\r\nConnection: close\r\n\r\n`));
    }),
    "a connection",
  );
  await harness.finish(closed, "the answer");
  const end = received.indexOf("\r\n\r\n");
  return { head: received.slice(0, end), body: received.slice(end + 4) };
}

function scrape(harness: Harness) {
  return harness.finish(scrapeMetrics(harness.clientRuntime, "server", 3774), "the metrics");
}

describe("a DRPC server's metrics", () => {
  it("count executed, answered, failed and waiting calls, and their latency", async () => {
    const harness = new Harness({ "drpc.request.timeout.secs": 5 });
    const server = await harness.serve();
    const { calls: client } = await harness.connectClient();
    const { calls: topology } = await harness.connectTopology();
    const call = (functionName: string) => getOutcome(client.execute({ functionName, funcArgs: "x" }));
    const answered = call("f");
    const failed = call("f");
    const [first, second] = await harness.finish(
      topology.fetchRequests({ functionName: "f", max: 9, waitMs: 1 }),
      "calls",
    );
    await harness.settle(600);
    await harness.finish(topology.result({ id: first?.request_id ?? "", result: "y" }), "an answer");
    await harness.finish(topology.failRequest({ id: second?.request_id ?? "" }), "a failure");
    assert.equal(await harness.end(answered, "the answered call"), "y");
    await harness.end(failed, "the failed call");
    const waits = call('g"\n');
    await harness.settle();

    const during = await scrape(harness);
    assert.equal(sumSamples(during, "storm_drpc_execute_calls_total", { function: "f" }), 2);
    assert.equal(sumSamples(during, "storm_drpc_answered_calls_total", { function: "f" }), 1);
    assert.equal(sumSamples(during, "storm_drpc_failed_calls_total", { function: "f", type: "FAILED_REQUEST" }), 1);
    assert.equal(sumSamples(during, "storm_drpc_waiting_calls", { function: "f" }), 0);
    assert.equal(sumSamples(during, "storm_drpc_waiting_calls", { function: 'g"\n' }), 1);
    assert.equal(sumSamples(during, "storm_drpc_answer_seconds_bucket", { function: "f", le: "0.1" }), 0);
    assert.equal(sumSamples(during, "storm_drpc_answer_seconds_bucket", { function: "f", le: "1" }), 1);
    assert.ok(sumSamples(during, "storm_lab_uptime_seconds") > 0.2);
    const counts = fetchDrpcCounts(harness.clientRuntime, "server", 3774, "f");
    const expected = { executed: 2, answered: 1, failed: 1, waiting: 0, late: 1 };
    assert.deepEqual(await harness.finish(counts, "a client that reads them"), expected);

    assert.match(await harness.end(waits, "the call that nobody answers"), /SERVER_TIMEOUT/);
    const after = await scrape(harness);
    assert.equal(sumSamples(after, "storm_drpc_failed_calls_total", { function: 'g"\n', type: "SERVER_TIMEOUT" }), 1);
    assert.equal(sumSamples(after, "storm_drpc_waiting_calls"), 0);
    await harness.finish(server.stop(), "the end");
  });

  it("count a call whose client has disconnected, and one that is refused", async () => {
    const harness = new Harness({ "storm-lab.drpc.function.waiting.max": 1 });
    await harness.serve();
    const client = await harness.connectClient();
    const gone = getOutcome(client.calls.execute({ functionName: "f", funcArgs: "" })).catch(() => {});
    await harness.settle();
    const { body } = await sendRequest(harness, "GET /drpc/f/x");
    assert.match(body, /Too many pending calls/);
    await harness.finish(client.close(), "the client's end");
    await harness.finish(gone, "its call's end");
    await harness.settle();
    const read = await scrape(harness);
    assert.equal(sumSamples(read, "storm_drpc_failed_calls_total", { function: "f", type: "INTERNAL_ERROR" }), 1);
    assert.equal(sumSamples(read, "storm_drpc_withdrawn_calls_total", { function: "f" }), 1);
    assert.equal(sumSamples(read, "storm_drpc_waiting_calls"), 0);
  });

  it("label at most 100 functions, and none with a very long name", async () => {
    const harness = new Harness();
    const server = await harness.serve();
    const { calls } = await harness.connectClient();
    const names = [...Array.from({ length: 150 }, (_, index) => `f${index}`), "n".repeat(1000)];
    const ends = names.map((functionName) => getOutcome(calls.execute({ functionName, funcArgs: "" })));
    await harness.settle();
    const read = await scrape(harness);
    const { samples = [] } = read.get("storm_drpc_execute_calls_total") ?? {};
    assert.equal(samples.length, 101);
    assert.equal(samples.find(({ labels }) => labels.function === undefined)?.value, 51);
    await harness.finish(server.stop(), "the end");
    await harness.finish(Promise.all(ends), "the calls");
  });

  it("are served only for GET /metrics, on the HTTP port of the calls", async () => {
    const harness = new Harness();
    await harness.serve();
    assert.match((await sendRequest(harness, "POST /metrics")).head, /^HTTP\/1\.1 405 .*\r\n/);
    assert.match((await sendRequest(harness, "GET /metrics?name[]=x")).head, /^HTTP\/1\.1 200 /);
    assert.match((await sendRequest(harness, "GET /metrics/x")).head, /^HTTP\/1\.1 404 /);
  });
});
