/** Sends tuples between real processes over ZeroMQ, and tests what happens when one ends, is killed or is paused. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { join } from "../../../../src/platform/base/paths.ts";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import {
  createFrameTransport,
  createZeromqLinks,
  defaultMarks,
  type Endpoint,
} from "../../../../src/storm/transport/index.ts";
import { createAddressedTuple } from "../../../kit/addressed-tuple.ts";
import {
  assertEvery,
  eventually,
  findFreePort,
  posixOnly,
  type RunningProcess,
  startProcess,
  timeouts,
  withDeadline,
} from "../../../kit/index.ts";
import { Recorder } from "./harness.ts";

const program = join(import.meta.dirname, "worker-process.ts");
const runtime = createRealRuntime({ name: "test", self: { command: [] }, links: createZeromqLinks() });
const text = "some words to carry, some fifty bytes as in the book";

function startWorker(...args: string[]): RunningProcess {
  return startProcess(process.execPath, ["--conditions=storm-lab-source", program, ...args]);
}

async function openSender(address: string): Promise<{ endpoint: Endpoint; seen: Recorder }> {
  const seen = new Recorder();
  const transport = createFrameTransport(runtime, {
    worker: 1,
    topologyId: "word-count-1",
    listen: "tcp://127.0.0.1:0",
  });
  const endpoint = await transport.open(seen);
  endpoint.connect(2, address);
  return { endpoint, seen };
}

/** Sends ascending numbers for as long as the peer accepts them, and returns the first unsent number. */
function sendNumbers(endpoint: Endpoint, from: number, atMost: number): number {
  let next = from;
  while (next < from + atMost && !endpoint.isCongested(2))
    endpoint.send(2, createAddressedTuple(1, 1, 0, 1, 2, 3, 4, null, [next++, text]));
  endpoint.flush();
  return next;
}

/** Sends until the peer accepts no more. */
async function sendUntilCongested(endpoint: Endpoint, from: number): Promise<number> {
  let next = from;
  await eventually(
    () => {
      next = sendNumbers(endpoint, next, 1e6);
      return endpoint.isCongested(2) ? true : undefined;
    },
    timeouts.process,
    "the sender to be stopped",
  );
  return next;
}

async function sendAll(endpoint: Endpoint, from: number, count: number): Promise<void> {
  let next = from;
  await eventually(
    () => {
      next = sendNumbers(endpoint, next, Math.min(5_000, from + count - next));
      return next === from + count ? true : undefined;
    },
    timeouts.process,
    "the rest to be sent",
  );
  endpoint.send(2, createAddressedTuple(1, 1, 0, 0, 0, 0, 0, null, ["end"]));
  endpoint.flush();
}

async function report(worker: RunningProcess): Promise<unknown> {
  const [line] = await worker.waitForLine(/^\{.*\}$/, timeouts.process);
  return JSON.parse(line);
}

test("data that a process sent before it exited arrives in order", async () => {
  const seen = new Recorder();
  const transport = createFrameTransport(runtime, {
    worker: 2,
    topologyId: "word-count-1",
    listen: "tcp://127.0.0.1:0",
  });
  const endpoint = await transport.open(seen);
  const count = 100_000;
  await using sender = startWorker("send", endpoint.address, String(count));
  await sender.assertExit(0, timeouts.process);
  await eventually(() => (seen.tuples.length === count + 1 ? true : undefined), timeouts.process, "all tuples");
  assertEvery(seen.tuples, (tuple, index) => tuple[5][0] === (index === count ? "end" : index));
  assert.deepEqual([seen.losses, seen.problems], [[], []]);
  await endpoint.close(0);
});

test("a receiver that is killed and started again receives again, in order, and the sender's memory is bounded", async () => {
  const address = `tcp://127.0.0.1:${await findFreePort()}`;
  const { endpoint, seen } = await openSender(address);
  let next = 0;
  {
    await using first = startWorker("receive", address);
    next = sendNumbers(endpoint, next, 10_000);
    await first.waitForLine(/^first 0$/, timeouts.process);
    assert.deepEqual(await first.kill(), { code: null, signal: "SIGKILL" });
  }
  next = await sendUntilCongested(endpoint, next);
  assert.ok(endpoint.stats().bytesWaiting < defaultMarks.highMarkBytes + 1024);
  await using second = startWorker("receive", address);
  const [, first = ""] = await second.waitForLine(/^first (\d+)$/, timeouts.process);
  await sendAll(endpoint, next, 20_000);
  const total = next + 20_000;
  // There is no gap after the first tuple that arrives. Only tuples in flight to the killed process were lost.
  assert.deepEqual(await report(second), {
    received: total - Number(first),
    last: total - 1,
    disorder: 0,
    gaps: 0,
    lost: 0,
  });
  assert.deepEqual(seen.problems, []);
  await endpoint.close(0);
});

test("a paused receiver applies backpressure to its sender, and nothing is lost", {
  skip: posixOnly("SIGSTOP"),
}, async () => {
  const address = `tcp://127.0.0.1:${await findFreePort()}`;
  const { endpoint, seen } = await openSender(address);
  await using receiver = startWorker("receive", address);
  await receiver.waitForLine(/^ready$/, timeouts.process);
  receiver.signal("SIGSTOP");
  const next = await sendUntilCongested(endpoint, 0);
  assert.ok(endpoint.stats().bytesWaiting < defaultMarks.highMarkBytes + 1024);
  receiver.signal("SIGCONT");
  await eventually(() => (endpoint.isCongested(2) ? undefined : true), timeouts.process, "the sender to go on");
  await sendAll(endpoint, next, 5_000);
  assert.deepEqual(await report(receiver), {
    received: next + 5_000,
    last: next + 4_999,
    disorder: 0,
    gaps: 0,
    lost: 0,
  });
  assert.deepEqual(seen.congestions.slice(0, 2), [
    [2, true],
    [2, false],
  ]);
  await endpoint.close(0);
});

test("foreign traffic on a worker's port is refused and reported, and tuples still arrive", async () => {
  const seen = new Recorder();
  const links = createZeromqLinks();
  const transport = createFrameTransport(runtime, {
    worker: 2,
    topologyId: "word-count-1",
    listen: "tcp://127.0.0.1:0",
  });
  const endpoint = await transport.open(seen);
  const stranger = links.push(endpoint.address);
  await withDeadline(
    stranger.send(Buffer.from("GET / HTTP/1.1\r\n\r\n".repeat(4))),
    timeouts.process,
    "the stranger's message",
  );
  const foreign = await createFrameTransport(runtime, {
    worker: 1,
    topologyId: "another-2",
    listen: "tcp://127.0.0.1:0",
  }).open(new Recorder());
  foreign.connect(2, endpoint.address);
  foreign.send(2, createAddressedTuple(1, 1, 0, 0, 0, 0, 0, null, ["not for you"]));
  foreign.flush();
  const sender = await openSender(endpoint.address);
  sender.endpoint.send(2, createAddressedTuple(1, 1, 0, 0, 0, 0, 0, null, ["for you"]));
  sender.endpoint.flush();
  // Three frames are refused: the stranger's message, the foreign greeting and the foreign tuples.
  await eventually(
    () => (endpoint.stats().framesRefused === 3 && seen.tuples.length === 1 ? true : undefined),
    timeouts.process,
    "three refusals and one tuple",
  );
  assert.deepEqual(new Set(seen.problems.map((problem) => problem.code)).has("SL-TRANSPORT-FOREIGN"), true);
  assert.equal(seen.problems.length, 2, "the first and the second of three are reported");
  await Promise.all([foreign, sender.endpoint, endpoint, stranger].map((one) => one.close(0)));
});
