/**
 * Moves word counts with their states to Apache Storm and back, and with a savepoint into a real Redis.
 * Each total must stay exact.
 */

import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { test } from "node:test";
import { migrationTexts } from "../../../provision/migrate/index.ts";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { assertNoBlobsLeft, CountedText, name, savedCounts } from "../../e2e/savepoints.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { findFreePort, textPattern, timeouts } from "../../kit/index.ts";
import { RedisServer } from "../databases/redis-server.ts";
import { interopSkipped } from "../interop.ts";
import { Engine, quickJava } from "./engine.ts";

const plan = `pace: storm\nzookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 3 }\ndrpc: { count: 0 }\n${quickJava}`;
const words = 500;

test("states in SQLite and in memory move to Apache Storm and back", {
  skip: interopSkipped,
  timeout: timeouts.test,
}, async () => {
  const engine = await Engine.start(plan);
  await using lab = engine.lab;
  await mkdir(engine.getPath("redis"));
  await using redis = new RedisServer(engine.getPath("redis"), await findFreePort());
  await redis.start();
  const address = `redis://127.0.0.1:${redis.port}/0`;
  const text = new CountedText(lab, "text.txt", words);
  const assertNextRound = async () => {
    await text.addRound();
    for (const topology of [name, "in-memory", "changelog"]) await text.assertCounted(topology);
  };
  const migrate = (...args: string[]) =>
    engine.run(["migrate", ...args, "--zookeeper", "storm-lab"], { withinMs: timeouts.job });
  await text.addRound();
  const submit = ["submit", "-c", "topology.workers=1"];
  const inSqlite = [
    [...submit, savedCounts, text.path, "bolt", `sqlite:${engine.getPath("state.db")}`, "1"],
    [...submit, "--name", "changelog", savedCounts, text.path, "changelog", `sqlite:${engine.getPath("log.db")}`, "1"],
  ];
  for (const args of inSqlite) await engine.run(args);
  await engine.run([...submit, "--name", "in-memory", savedCounts, text.path, "memory", "-", "1", "other-lines"]);
  await assertNextRound();

  const pids = await engine.listWorkerPids();
  const nowhere = `redis://127.0.0.1:${await findFreePort()}/0`;
  assert.match(
    await lab.run(["migrate", "apache-storm", "--yes", "--state", nowhere], exitCodes.refused),
    /SL-DATABASE-UNREACHABLE/,
  );
  assert.deepEqual(await engine.listWorkerPids(), pids, "nothing was changed");
  const planned = await migrate("apache-storm", "--state", address, "--dry-run");
  assert.match(
    planned,
    textPattern(migrationTexts.moveState, { names: name, file: /\S+state\.db/, database: /redis:\S+?/ }),
  );
  await migrate("apache-storm", "--state", address, "--yes");
  await assertNextRound();
  await migrate("storm-lab", "--yes");
  // The first commands still name SQLite.
  for (const args of inSqlite) await engine.run([...args, "--replace"]);
  await assertNextRound();

  await assertNoBlobsLeft(lab);
  const database = await runtime.databases.open(address);
  const rows = [...(await database.scan(`${name}/`)).keys()].filter((key) => key.includes("/value/"));
  await database.close();
  assert.equal(rows.length, words);
});
