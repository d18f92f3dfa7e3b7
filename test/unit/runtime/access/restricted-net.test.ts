import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { LocalAccounts } from "../../../../src/runtime/access/accounts.ts";
import { type AllowList, formatAllowList, parseAllowList } from "../../../../src/runtime/access/allow-list.ts";
import { describeRefusal, parseRefusal } from "../../../../src/runtime/access/refusal.ts";
import { createRestrictedNet } from "../../../../src/runtime/access/restricted-net.ts";
import { createLog } from "../../../../src/runtime/log.ts";
import type { ListenOptions, Net, Socket, SocketHandlers, Timers } from "../../../../src/runtime/runtime.ts";

/** A machine with the address 10.0.0.1, whose clock, resolver and connections the test controls. */
async function createMachine(
  allow: AllowList["allow"],
  options: Omit<ListenOptions, "port"> = {},
  accounts: LocalAccounts | null = null,
) {
  const state = {
    nowMs: 0,
    list: { cluster: "blue", hosts: ["node2"], allow } as AllowList,
    addresses: new Map<string, string[] | "silent">([["node2", ["10.0.0.2"]]]),
    lookups: [] as string[],
    lines: [] as string[],
  };
  const due = new Map<() => void, number>();
  const after: Timers["after"] = (delayMs, callback) => {
    due.set(callback, state.nowMs + delayMs);
    return { cancel: () => void due.delete(callback) };
  };
  let deliver: (socket: Socket) => void = () => {};
  const listen: Net["listen"] = async ({ port }, onConnection) => {
    deliver = onConnection;
    return { host: "::", port, close: async () => {} };
  };
  const nowMs = () => state.nowMs;
  const runtime = {
    net: { listen } as Net,
    clock: { nowMs, monotonicMs: nowMs },
    timers: { after } as Timers,
    log: createLog({ name: "test", level: "warn", nowMs, sink: ({ message }) => void state.lines.push(message) }),
  };
  const resolve = (name: string) => {
    state.lookups.push(name);
    const found = state.addresses.get(name) ?? [];
    return found === "silent" ? new Promise<never>(() => {}) : Promise.resolve(found);
  };
  const accepted = new Set<Socket>();
  const net = createRestrictedNet(runtime, { allowList: { read: () => state.list, resolve }, accounts });
  const listener = await net.listen({ port: 6627, ...options }, (socket) => accepted.add(socket));
  const open = (remoteAddress: string) => {
    const client = {
      handlers: null as SocketHandlers | null,
      sent: "",
      isClosed: false,
      isAccepted: () => accepted.has(socket),
    };
    const close = () => {
      client.isClosed = true;
      client.handlers?.close();
    };
    const socket = {
      ...{ remoteAddress, localAddress: "::ffff:10.0.0.1", localPort: 6627, end: close, destroy: close },
      handle: (handlers: SocketHandlers) => Object.assign(client, { handlers }),
      write: (bytes: Uint8Array) => Object.assign(client, { sent: Buffer.from(bytes).toString() }),
    } as unknown as Socket;
    deliver(socket);
    return client;
  };
  const advance = async (delayMs: number) => {
    state.nowMs += delayMs;
    for (const [callback, dueMs] of due) if (dueMs <= state.nowMs && due.delete(callback)) callback();
    await new Promise(setImmediate);
  };
  const accepts = async (address: string) => {
    const client = open(address);
    await advance(0);
    return client.isAccepted();
  };
  return { state, listener, open, advance, accepts };
}

describe("a listener with an allow list", () => {
  it("accepts this machine, the hosts and the entries, in both forms of an IPv4 address", async () => {
    const { accepts } = await createMachine([{ from: "10.1.0.0/16" }, { from: "fd00:1::/64" }, { from: "fe80::7" }]);
    for (const address of [
      "127.0.0.5",
      "::1",
      "10.0.0.1",
      "::ffff:10.0.0.2",
      "10.1.255.9",
      "fd00:1::9",
      "fe80::7%eth0",
    ])
      assert.equal(await accepts(address), true, address);
    for (const address of ["10.0.0.3", "::ffff:10.2.0.1", "fd00:2::9", ""])
      assert.equal(await accepts(address), false, address);
  });

  it("opens only the services that an entry names, and never a port between the cluster's processes", async () => {
    const allow = [{ from: "10.0.0.9", services: ["ui"] }] as const;
    for (const service of ["ui", "nimbus", undefined] as const)
      assert.equal(await (await createMachine(allow, { service })).accepts("10.0.0.9"), service === "ui");
  });

  it("applies a change of the list immediately, and supports IPv4 and IPv6 ranges", async () => {
    const { state, accepts } = await createMachine([]);
    const closed = state.list;
    state.list =
      parseAllowList(formatAllowList({ ...closed, allow: [{ from: "0.0.0.0/0" }, { from: "::/0" }] })) ?? closed;
    assert.deepEqual([await accepts("10.0.0.9"), await accepts("fd00::9")], [true, true]);
    state.list = closed;
    assert.equal(await accepts("10.0.0.9"), false);
  });

  it("resolves names at a bounded rate, and forgets the old address of a host", async () => {
    const { state, accepts, advance } = await createMachine([]);
    for (let number = 10; number < 200; number++) await accepts(`10.0.0.${number}`);
    assert.deepEqual(state.lookups, ["node2"]);
    state.addresses.set("node2", ["10.0.0.7"]);
    await advance(2000);
    assert.deepEqual([await accepts("10.0.0.7"), await accepts("10.0.0.2")], [true, false]);
  });

  it("keeps the known addresses while the resolver fails", async () => {
    const { state, accepts, advance } = await createMachine([]);
    await accepts("10.0.0.2");
    state.addresses.clear();
    await advance(120_000);
    assert.deepEqual([await accepts("10.0.0.9"), await accepts("10.0.0.2")], [false, true]);
  });

  it("does not let a hanging lookup delay a host, and bounds the wait and the number of waiting connections", async () => {
    const { state, accepts, open, advance } = await createMachine([{ from: "away" }]);
    state.addresses.set("away", "silent");
    assert.equal(await accepts("10.0.0.2"), true);
    const strangers = Array.from({ length: 100 }, () => open("10.0.0.9"));
    assert.equal(strangers.filter(({ isClosed }) => !isClosed).length, 64);
    assert.equal(await accepts("10.0.0.2"), true);
    await advance(3000);
    assert.equal(strangers.filter(({ isClosed }) => !isClosed).length, 0);
  });

  it("does not deliver a connection if the listener closed during its name lookup", async () => {
    const { listener, open, advance } = await createMachine([]);
    const client = open("10.0.0.2");
    void listener.close();
    await advance(0);
    assert.deepEqual([client.isAccepted(), client.isClosed], [false, true]);
  });

  it("explains a refusal once enough of the request has arrived, and disconnects a silent client", async () => {
    const explainRefusal: ListenOptions["explainRefusal"] = (request, refusal) =>
      request.length < 4 ? null : Buffer.from(describeRefusal(refusal).en);
    const { open, advance } = await createMachine([], { service: "nimbus", explainRefusal });
    const client = open("::ffff:10.0.0.9");
    const silent = open("10.0.0.9");
    await advance(0);
    for (const part of ["ru", "ok"]) client.handlers?.data(Buffer.from(part));
    assert.match(client.sent, /storm-lab allow 10\.0\.0\.9 --service nimbus --cluster blue$/);
    assert.deepEqual(parseRefusal(client.sent), { cluster: "blue", address: "10.0.0.9", service: "nimbus" });
    assert.deepEqual([client.isClosed, silent.isClosed], [true, false]);
    await advance(2000);
    assert.equal(silent.isClosed, true);
  });

  it("logs an address once a minute, and at most 20 of them", async () => {
    const { state, accepts, advance } = await createMachine([], { service: "nimbus" });
    for (let count = 0; count < 100; count++) await accepts(`10.0.0.${10 + (count >> 1)}`);
    assert.equal(new Set(state.lines).size, 20);
    await advance(60_000);
    await accepts("10.0.0.10");
    const line =
      "Refused a connection from 10.0.0.10 to port 6627 (nimbus): the address is not on the cluster's allow list";
    assert.deepEqual(state.lines.slice(20), [line]);
  });
});
