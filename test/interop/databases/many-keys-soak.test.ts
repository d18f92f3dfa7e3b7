/** Runs test/e2e/many-keys.test.ts with a real Redis. */
import { mkdir } from "node:fs/promises";
import { test } from "node:test";
import { countManyKeys, manyKeysTimeoutMs } from "../../e2e/many-keys.ts";
import { createTemporaryDirectory, findFreePort } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { RedisServer } from "./redis-server.ts";

test("many keys in a changelog in Redis stay exact through kills and a task count change", {
  skip: interopSkipped,
  timeout: manyKeysTimeoutMs,
}, async (context) => {
  await using directory = await createTemporaryDirectory();
  await mkdir(directory.join("redis"));
  await using server = new RedisServer(directory.join("redis"), await findFreePort());
  await server.start();
  await countManyKeys(context, () => `redis://127.0.0.1:${server.port}/0`);
});
