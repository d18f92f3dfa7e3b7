import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { LocalAccounts } from "../../../../src/runtime/access/accounts.ts";
import { type AllowList, formatAllowList, parseAllowList } from "../../../../src/runtime/access/allow-list.ts";
import { describeRefusal, formatUnknownAccountLine, parseRefusal } from "../../../../src/runtime/access/refusal.ts";
import { createRestrictedNet } from "../../../../src/runtime/access/restricted-net.ts";
import { createLog } from "../../../../src/runtime/log.ts";
import { SeededRandom } from "../../../../src/runtime/random.ts";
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
    random: new SeededRandom([1, 2, 3, 4]),
    log: createLog({ name: "test", level: "warn", nowMs, sink: ({ message }) => void state.lines.push(message) }),
  };
  const resolve = (name: string) => {
    state.lookups.push(name);
    const found = state.addresses.get(name) ?? [];
    return found === "silent" ? new Promise<never>(() => {}) : Promise.resolve(found);
  };
  const accepted = new Set<Socket>();
  const net = createRestrictedNet(runtime, {
    allowList: { read: () => state.list, readAccessKey: () => null, resolve },
    accounts,
  });
  const listener = await net.listen({ port: 6627, ...options }, (socket) => accepted.add(socket));
  const open = (remoteAddress: string) => {
    const client = {
      handlers: null as SocketHandlers | null,
      sent: "",
      isClosed: false,
      isAccepted: () => accepted.has(socket),
      isOwner: () => socket.isOwner === true,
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

describe("a listener on a machine with several accounts", () => {
  const names: Record<number, string> = { 1000: "ann", 1001: "bob" };
  const explainRefusal: ListenOptions["explainRefusal"] = (_, refusal) => Buffer.from(describeRefusal(refusal).en);

  /** The listener belongs to ann. A client's uid is looked up by the client's address. */
  function createServer(allow: AllowList["allow"], options: Omit<ListenOptions, "port"> = {}) {
    const uids: Record<string, number> = { "127.0.0.1": 1000, "127.0.0.2": 0, "127.0.0.3": 1001, "127.0.0.4": 1002 };
    return createMachine(allow, options, {
      ownUid: 1000,
      isOwnAddress: (address) => address === "10.0.0.2",
      findClientUid: ({ remoteAddress }) => uids[remoteAddress] ?? null,
      findName: async (uid) => names[uid] ?? `${uid}`,
    });
  }

  /** Returns the results for ann, root, bob, an account without a name, and a connection without an owner. */
  async function tryAccounts(allow: AllowList["allow"], options: Omit<ListenOptions, "port"> = {}) {
    const { accepts } = await createServer(allow, options);
    return Promise.all([1, 2, 3, 4, 5].map((number) => accepts(`127.0.0.${number}`)));
  }

  it("does not open a port at which even the owner would be refused", async () => {
    const accounts = {
      ...{ ownUid: 1000, isOwnAddress: () => false, findClientUid: () => null, findName: async () => "ann" },
      isLookupWorking: async () => false,
    };
    await assert.rejects(createMachine([], {}, accounts), { code: "SL-ACCOUNT-LOOKUP" });
    assert.equal(await (await createMachine([{ from: "user:all" }], {}, accounts)).accepts("127.0.0.1"), true);
  });

  it("admits the owner, root, and the accounts that the list names for this service", async () => {
    assert.deepEqual(await tryAccounts([{ from: "127.0.0.0/8" }]), [true, true, false, false, false]);
    const allow = [{ from: "user:bob", services: ["ui"] }, { from: "user:1002" }] as const;
    assert.deepEqual(await tryAccounts(allow, { service: "ui" }), [true, true, true, true, false]);
    assert.deepEqual(await tryAccounts(allow, { service: "nimbus" }), [true, true, false, true, false]);
    assert.deepEqual(await tryAccounts([{ from: "user:all" }]), [true, true, true, true, true]);
    assert.deepEqual(await tryAccounts([], { isPublic: true }), [true, true, true, true, true]);
  });

  it("marks only the connections of the owner and root, whoever else is admitted", async () => {
    const { open } = await createServer([{ from: "user:all" }, { from: "10.0.0.9" }]);
    const clients = ["127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.5", "10.0.0.9"].map(open);
    await new Promise(setImmediate);
    assert.deepEqual(
      clients.map((client) => [client.isAccepted(), client.isOwner()]),
      [true, true, false, false, false].map((isOwner) => [true, isOwner]),
    );
  });

  it("checks the account of a local client whose source address is on the list", async () => {
    const { accepts } = await createServer([{ from: "10.0.0.0/24" }]);
    assert.deepEqual([await accepts("10.0.0.2"), await accepts("10.0.0.3")], [false, true]);
  });

  it("tells a refused client whose cluster it is, and logs an unknown account only if it sends a request", async () => {
    const { open, advance, state } = await createServer([], { service: "nimbus", explainRefusal });
    const clients = [open("127.0.0.3"), open("127.0.0.5")];
    await advance(0);
    assert.deepEqual(state.lines, ['Refused a connection from user "bob" to port 6627 (nimbus): the port is private']);
    for (const client of clients) client.handlers?.data(Buffer.from("hello"));
    assert.deepEqual(
      clients.map(({ sent }) => parseRefusal(sent)),
      ["bob", null].map((user) => ({ cluster: "blue", owner: "ann", user, service: "nimbus" })),
    );
    assert.match(clients[0]?.sent ?? "", /ann can run: storm-lab allow user:bob --service nimbus --cluster blue$/);
    assert.deepEqual(state.lines.slice(1), [formatUnknownAccountLine(6627, "nimbus")]);
  });

  it("suggests no allow command for a server that belongs to no cluster", () => {
    const refusal = { cluster: null, owner: "ann", user: "bob", service: undefined };
    assert.doesNotMatch(describeRefusal(refusal).en, /storm-lab allow/);
    assert.deepEqual(parseRefusal(describeRefusal(refusal).en), refusal);
  });
});
