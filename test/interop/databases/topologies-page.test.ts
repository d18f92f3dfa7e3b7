/** Runs the example of docs/topologies.md that needs Redis. test/e2e/topologies-page.test.ts has the others. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { DatabaseSync } from "node:sqlite";
import { it } from "node:test";
import { runLocalJson } from "../../e2e/local-runs.ts";
import { components, getExample, wrapInModule } from "../../e2e/topologies-page.ts";
import { createTemporaryDirectory, findFreePort } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { RedisServer } from "./redis-server.ts";

it("the example of docs/topologies.md writes a file's counts into SQLite and Redis", {
  skip: interopSkipped,
}, async () => {
  await using folder = await createTemporaryDirectory();
  await using redis = new RedisServer(folder.path, await findFreePort());
  await redis.start();
  const example = getExample("Files and databases", {
    "/var/log/app": folder.path,
    "sqlite:/data": `sqlite:${folder.path}`,
    "localhost:6379": `127.0.0.1:${redis.port}`,
  });
  const module = wrapInModule(`
    class CountMapper {
      getDataTypeDescription() { return new RedisDataTypeDescription("HASH", "counts"); }
      getKeyFromTuple(tuple) { return tuple.getString(0); }
      getValueFromTuple(tuple) { return String(tuple.getNumber(1)); }
    }
    const count = builder.setBolt("count", new CountBolt()).shuffleGrouping("lines");
    ${example}`);
  await writeFile(folder.join("topology.ts"), module);
  await writeFile(folder.join("components.ts"), components);
  await writeFile(folder.join("access.log"), "home\nshop\n");
  await writeFile(folder.join("access.log.1"), "home\n");
  await runLocalJson([folder.join("topology.ts")]);

  assert.deepEqual(await redis.call("HMGET", "counts", "home", "shop"), ["2", "1"]);
  using database = new DatabaseSync(folder.join("counts.db"));
  const rows = database.prepare("SELECT word, count FROM counts ORDER BY word, count").all();
  assert.deepEqual(rows.flatMap(Object.values), ["home", 1, "home", 2, "shop", 1]);
});
