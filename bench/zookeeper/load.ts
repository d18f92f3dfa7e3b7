/**
 * Produces the load of one case: `node bench/zookeeper/load.ts CASE PORTS MEASURE_MS` prints one JSON object. Both
 * engines are measured with the same minimal client, so the client's overhead is equal.
 */

import type { ClientReplies, ClientRequest } from "../../src/platform/wire/zookeeper/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { Connection, openZooKeeper } from "../../src/zookeeper/index.ts";

const [name = "", portText = "", measureText = "3000"] = process.argv.slice(2);
const ports = portText.split(",").map(Number);
const measureMs = Number(measureText);
const warmUpMs = measureMs / 3;
const runtime = createRealRuntime({ name: "bench", self: { command: [process.execPath] }, level: "error" });
const anyone = [{ perms: 31, scheme: "world", id: "anyone" }] as const;
/** A heartbeat or an assignment of Storm has about this size. */
const payload = Buffer.alloc(100, 7);

class Caller {
  readonly #connection: Connection;
  onEvent: () => void = () => {};

  private constructor(connection: Connection) {
    this.#connection = connection;
  }

  static open(port: number): Promise<Caller> {
    return new Promise((resolve, reject) => {
      let caller: Caller | null = null;
      const handshake = {
        protocolVersion: 0,
        lastZxidSeen: 0,
        timeoutMs: 30_000,
        sessionId: 0n,
        password: Buffer.alloc(16),
        readOnly: false,
        hasReadOnlyByte: true,
      };
      const connection: Connection = new Connection(
        runtime,
        { host: { host: "127.0.0.1", port }, connectTimeoutMs: 30_000, handshake },
        {
          onOpen: () => {
            caller = new Caller(connection);
            resolve(caller);
          },
          onConfirm: () => {},
          onEvent: () => caller?.onEvent(),
          onClose: (reason) => reject(new Error(reason)),
        },
      );
    });
  }

  call<R extends ClientRequest>(request: R): Promise<ClientReplies[R["op"]]> {
    return new Promise((resolve, reject) =>
      this.#connection.send(request, ({ error, reply }) => {
        if (reply === null) reject(new Error(`${request.op}: error ${error}`));
        else resolve(reply);
      }),
    );
  }
}

async function openCallers(count: number): Promise<Caller[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => Caller.open(ports[index % ports.length] ?? 0)));
}

/** Runs callers that each send requests sequentially, and returns completed requests per second. */
async function measureClosedLoop(
  count: number,
  request: (path: string) => ClientRequest,
): Promise<Record<string, number>> {
  const all = await openCallers(count);
  const top = `/bench-${process.pid}`;
  await all[0]?.call({ op: "create", path: top, data: null, acl: anyone, flags: 0 });
  await Promise.all(all.map((caller) => caller.call({ op: "sync", path: "/" })));
  const paths = all.map((_, index) => `${top}/${index}`);
  await Promise.all(
    all.map((caller, index) =>
      caller.call({ op: "create", path: paths[index] ?? "", data: payload, acl: anyone, flags: 0 }),
    ),
  );
  let answered = 0;
  const tookMs: number[] = [];
  let measuring = false;
  let over = false;
  const loops = all.map(async (caller, index) => {
    while (!over) {
      const startMs = performance.now();
      await caller.call(request(paths[index] ?? ""));
      if (!measuring) continue;
      answered++;
      tookMs.push(performance.now() - startMs);
    }
  });
  await sleep(warmUpMs);
  measuring = true;
  const startMs = performance.now();
  await sleep(measureMs);
  const seconds = (performance.now() - startMs) / 1000;
  over = true;
  await Promise.all(loops);
  tookMs.sort((a, b) => a - b);
  return { "requests/s": answered / seconds, p50Ms: quantile(tookMs, 0.5), p99Ms: quantile(tookMs, 0.99) };
}

/**
 * Returns the milliseconds from a change until the last of a thousand watchers, each with its own session, is notified.
 */
async function measureFanOut(): Promise<Record<string, number>> {
  const watchers = await openCallers(1000);
  const [writer] = await openCallers(1);
  const path = `/fan-${process.pid}`;
  await writer?.call({ op: "create", path, data: payload, acl: anyone, flags: 0 });
  await Promise.all(watchers.map((watcher) => watcher.call({ op: "sync", path })));
  const tookMs: number[] = [];
  for (let round = 0; round < 10; round++) {
    await Promise.all(watchers.map((watcher) => watcher.call({ op: "getData", path, watch: true })));
    const notified = Promise.all(
      watchers.map(
        (watcher) =>
          new Promise<void>((resolve) => {
            watcher.onEvent = resolve;
          }),
      ),
    );
    const startMs = performance.now();
    await writer?.call({ op: "setData", path, data: payload, version: -1 });
    await notified;
    tookMs.push(performance.now() - startMs);
  }
  tookMs.sort((a, b) => a - b);
  return { lastToldMs: quantile(tookMs, 0.5) };
}

/** Measures the time to connect, open a session and receive the first response. */
async function measureConnect(): Promise<Record<string, number>> {
  const tookMs: number[] = [];
  for (let count = 0; count < 50; count++) {
    const startMs = performance.now();
    const [caller] = await openCallers(1);
    await caller?.call({ op: "exists", path: "/", watch: false });
    tookMs.push(performance.now() - startMs);
  }
  tookMs.sort((a, b) => a - b);
  return { firstReplyMs: quantile(tookMs, 0.5) };
}

/** Prints when each write was sent and acknowledged, until the process is ended. */
async function writeForever(): Promise<never> {
  const servers = ports.map((port) => `127.0.0.1:${port}`).join(",");
  const client = openZooKeeper(runtime, { servers, sessionTimeoutMs: 6000, connectionTimeoutMs: 60_000 });
  for (let count = 0; ; count++) {
    const sentMs = Date.now();
    const done = await client.create(`/writing-${process.pid}-${count}`).then(
      () => true,
      () => false,
    );
    if (!done) continue;
    process.stdout.write(`${JSON.stringify({ sentMs, acknowledgedMs: Date.now() })}\n`);
    await sleep(5);
  }
}

function sleep(delayMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, delayMs));
}

function quantile(sorted: readonly number[], part: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? Number.NaN;
}

const write = (path: string): ClientRequest => ({ op: "setData", path, data: payload, version: -1 });
const read = (path: string): ClientRequest => ({ op: "getData", path, watch: false });
const cases: Readonly<Record<string, () => Promise<Record<string, number>>>> = {
  "writes, 1 client": () => measureClosedLoop(1, write),
  "writes, 16 clients": () => measureClosedLoop(16, write),
  "writes, 64 clients": () => measureClosedLoop(64, write),
  "reads, 1 client": () => measureClosedLoop(1, read),
  "reads, 64 clients": () => measureClosedLoop(64, read),
  "fan-out, 1000 watchers": measureFanOut,
  "connect to first reply": measureConnect,
  writing: writeForever,
};

const run = cases[name];
if (run === undefined) throw new Error(`no case is called ${JSON.stringify(name)}: ${Object.keys(cases).join(" | ")}`);
const figures = await run();
process.stdout.write(`${JSON.stringify(figures)}\n`, () => process.exit(0));
