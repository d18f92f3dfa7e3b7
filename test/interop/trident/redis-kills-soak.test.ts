/** Runs test/e2e/trident-kills.test.ts with the counts in a real Redis, which is killed too. */
import { mkdir } from "node:fs/promises";
import { test } from "node:test";
import { countUnderKills } from "../../e2e/trident-kills.ts";
import { createTemporaryDirectory, findFreePort, timeouts } from "../../kit/index.ts";
import { RedisServer } from "../databases/redis-server.ts";
import { interopSkipped } from "../interop.ts";

const seconds = Number(process.env.STORM_LAB_TRIDENT_KILL_SECONDS ?? 15);

test("Trident counts every word exactly once while Redis and the cluster's processes are killed", {
  skip: interopSkipped,
  timeout: seconds * 2000 + timeouts.job,
}, async (context) => {
  await using directory = await createTemporaryDirectory();
  await mkdir(directory.join("redis"));
  await using server = new RedisServer(directory.join("redis"), await findFreePort());
  await server.start();
  await countUnderKills(context, {
    seconds,
    database: () => `redis://127.0.0.1:${server.port}/0`,
    killDatabase: async () => {
      await server.kill();
      await server.start();
    },
  });
});
