import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Clock, Database } from "../../../src/runtime/index.ts";
import { getErrorCode } from "../../contract/runtime/conversation.ts";
import { defineDatabasesSuite } from "../../contract/runtime/databases-suite.ts";
import { createRealHarness } from "../../contract/runtime/harness.ts";
import { findFreePort } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { DelayingProxy } from "./delaying-proxy.ts";
import { RedisServer } from "./redis-server.ts";

type Open = (port?: number, user?: string) => Promise<Database>;
type Body = (server: RedisServer, open: Open, clock: Clock) => Promise<void>;

function withRedis(body: Body, ...options: string[]): Promise<void> {
  return createRealHarness().run(async ({ runtime, directory }) => {
    await using server = new RedisServer(directory, await findFreePort());
    await server.start(...options);
    const open: Open = (port = server.port, user = "") => runtime.databases.open(`redis://${user}127.0.0.1:${port}/3`);
    await body(server, open, runtime.clock);
  });
}

describe("Redis", { skip: interopSkipped }, () => {
  defineDatabasesSuite({
    name: "Redis",
    run: (body) =>
      createRealHarness().run(async (context) => {
        await using server = new RedisServer(context.directory, await findFreePort());
        await server.start();
        await body({ ...context, address: `redis://127.0.0.1:${server.port}/0` });
      }),
  });

  it("is waited for during a restart, and keeps every acknowledged write", () =>
    withRedis(async (server, open) => {
      const database = await open();
      for (let round = 1; round <= 5; round++) {
        await database.write(
          new Map([
            ["left", String(round)],
            ["right", String(round)],
          ]),
        );
        await server.kill();
        const read = database.get(["left", "right"]);
        await server.start();
        assert.deepEqual(await read, [String(round), String(round)]);
      }
      await server.kill();
      const written = database.write(new Map([["left", "last"]]));
      await server.start();
      await written;
      assert.deepEqual(await database.get(["left"]), ["last"]);
      await database.close();
    }));

  it("fails requests with SL-DATABASE-UNREACHABLE after ten seconds when it is killed or paused", () =>
    withRedis(async (server, open, clock) => {
      const database = await open();
      server.signal("SIGSTOP");
      const startedMs = clock.monotonicMs();
      await assert.rejects(database.write(new Map([["a", "1"]])), {
        code: "SL-DATABASE-UNREACHABLE",
        message: /127\.0\.0\.1/,
      });
      const waitedMs = clock.monotonicMs() - startedMs;
      assert.ok(waitedMs >= 9_900 && waitedMs < 15_000, `${waitedMs} ms`);
      await server.kill();
      await assert.rejects(database.get(["a"]), { code: "SL-DATABASE-UNREACHABLE", message: /ECONNREFUSED/ });
      await database.close();
    }));

  it("reports a missing or wrong password as SL-DATABASE-REFUSED, and accepts the right one", () =>
    withRedis(
      async (_server, open) => {
        await assert.rejects(open(), { code: "SL-DATABASE-REFUSED", message: /NOAUTH/ });
        await assert.rejects(open(undefined, ":wrong@"), { code: "SL-DATABASE-REFUSED", message: /WRONGPASS/ });
        await (await open(undefined, ":secret%20word@")).close();
        await (await open(undefined, "default:secret%20word@")).close();
      },
      "--requirepass",
      "secret word",
    ));

  it("names the reason of a refused transaction, which ioredis 6.2.0 keeps in previousErrors", () =>
    withRedis(async (_server, open) => {
      const database = await open();
      await assert.rejects(
        database.run([
          ["SET", "a", "1"],
          ["RPUSH", "list"],
        ]),
        { message: /wrong number of arguments/ },
      );
      await database.close();
    }));

  it("is refused for state if it evicts keys, unless the address allows that; a sink may still write", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using server = new RedisServer(directory, await findFreePort());
      await server.start("--maxmemory", "8mb", "--maxmemory-policy", "allkeys-lru");
      const address = `redis://127.0.0.1:${server.port}/0`;
      const strict = await runtime.databases.open(address);
      const lenient = await runtime.databases.open(`${address}?eviction=allow`);
      await assert.rejects(strict.scan("a"), { code: "SL-DATABASE-REFUSED", message: /allkeys-lru/ });
      await assert.rejects(strict.write(new Map([["a", "1"]])), { message: /allkeys-lru/ });
      assert.deepEqual(await strict.run([["SET", "b", "2"]]), ["OK"]);
      await lenient.write(new Map([["a", "1"]]));
      await Promise.all([strict.close(), lenient.close()]);
    }));

  const restrictions: Readonly<Record<string, readonly [user: string, options: readonly string[]]>> = {
    "as the default user": ["", []],
    "without CLIENT, whose INFO is missing in Redis 6.0": ["", ["--rename-command", "CLIENT", ""]],
    "as a user with -@dangerous, -@scripting and one key pattern": [
      "app:secret@",
      "--user app on >secret ~a* +@all -@dangerous -@scripting".split(" "),
    ],
  };
  for (const [name, [user, options]] of Object.entries(restrictions)) {
    it(`recovers from a lost write, and never executes it late, ${name}`, () =>
      withRedis(
        async (server, open) => {
          await using proxy = await DelayingProxy.open(server.port);
          const database = await open(proxy.port, user);
          proxy.hold("old");
          const given = database.write(new Map([["a", "old"]]));
          await proxy.held;
          proxy.cut();
          assert.equal(await getErrorCode(given), "SL-DATABASE-UNREACHABLE");
          await database.write(new Map([["a", "new"]]));
          await proxy.release();
          assert.deepEqual(await database.scan("a"), new Map([["a", "new"]]));
          await database.close();
        },
        ...options,
      ));
  }

  it("reports at the first write that the user lacks the permissions to recover from a lost write", () =>
    withRedis(
      async (_server, open) => {
        const database = await open(undefined, "app:secret@");
        await assert.rejects(database.run([["RPUSH", "a", "1"]]), { message: /NOPERM/, hint: /\+set \+del/ });
        await database.close();
      },
      ..."--user app on >secret ~* +@all -del".split(" "),
    ));

  it("is refused as a replica, with that reason, and written to again as a master", () =>
    withRedis(async (server, open) => {
      const database = await open();
      await database.write(new Map([["a", "1"]]));
      await server.call("REPLICAOF", "127.0.0.1", 1);
      const expected = { code: "SL-DATABASE-UNREACHABLE", message: /is a replica.*READONLY/ };
      await assert.rejects(database.write(new Map([["a", "2"]])), expected);
      await server.call("REPLICAOF", "NO", "ONE");
      await database.write(new Map([["a", "3"]]));
      await database.close();
    }));

  it("serves other clients while a scan skips unrelated keys", () =>
    withRedis(async (server, open) => {
      const foreignKeys = 100_000;
      const database = await open();
      await database.write(new Map(Array.from({ length: foreignKeys }, (_, index) => [`foreign ${index}`, ""])));
      await database.run([
        ["SET", "own/text", "1"],
        ["HSET", "own/hash", "a", "1"],
      ]);
      await server.call("CONFIG", "RESETSTAT");
      assert.deepEqual(await database.scan("own/"), new Map([["own/text", "1"]]));
      await database.close();
      // Expect many small SCAN calls, because a script or KEYS would block all other clients.
      const statistics = String(await server.call("INFO", "commandstats"));
      assert.doesNotMatch(statistics, /cmdstat_(eval|keys)/);
      assert.ok(Number(/cmdstat_scan:calls=(\d+)/.exec(statistics)?.[1]) >= foreignKeys / 5000, statistics);
    }));
});
