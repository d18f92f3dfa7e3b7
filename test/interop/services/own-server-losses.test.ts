/** Reverts the user's own Redis and MySQL to an earlier copy of their data, as a snapshot of their machine would. */
import assert from "node:assert/strict";
import { cp, mkdir, rm } from "node:fs/promises";
import { it } from "node:test";
import { checkExternalService } from "../../../provision/data-loss/check-external.ts";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { serviceLoaders } from "../../../src/services/loaders.ts";
import { MemoryTransactionalState } from "../../../src/storm/topology/index.ts";
import { createTemporaryDirectory, findFreePort, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const insert = "CREATE DATABASE IF NOT EXISTS d; CREATE TABLE IF NOT EXISTS d.t (n INT); INSERT INTO d.t VALUES (1)";
const mariaDbOptions = ["--no-defaults", "--user=root", "--skip-grant-tables", "--innodb-log-file-size=8M"];

const servers = {
  redis: {
    start: (port: number, data: string) =>
      startProcess("redis-server", ["--port", `${port}`, "--bind", "127.0.0.1", "--dir", data]),
    write: (port: number) => startProcess("redis-cli", ["-p", `${port}`, "INCR", "total"]),
  },
  mysql: {
    start: (port: number, data: string) =>
      startProcess("mariadbd", [
        ...mariaDbOptions,
        `--port=${port}`,
        "--bind-address=127.0.0.1",
        `--datadir=${data}`,
        "--socket=s",
      ]),
    write: (port: number) => startProcess("mariadb", ["--no-defaults", "-h127.0.0.1", `-P${port}`, "-e", insert]),
  },
};

for (const service of ["redis", "mysql"] as const)
  it(`a revert of your own ${service} is reported, but a restart is not`, { skip: interopSkipped }, async () => {
    await using folder = await createTemporaryDirectory();
    const data = folder.join("data");
    await mkdir(data);
    const port = await findFreePort();
    const state = new MemoryTransactionalState();
    const writes = must(await serviceLoaders[service].loadWriteCounter?.(), "the counter");
    const external = { service, endpoint: { host: "127.0.0.1", port }, writes, topologyIds: ["count-1-1"] };

    /** Runs the server for some writes, and returns the topologies whose results may be wrong. */
    async function serve(count: number): Promise<string> {
      await using server = servers[service].start(port, data);
      await server.waitForLine(/ready (to accept|for) connections/i, timeouts.process);
      await checkExternalService(runtime, state, external);
      for (let times = 0; times < count; times++) {
        await waitForOutput(servers[service].write(port), timeouts.process);
        await checkExternalService(runtime, state, external);
      }
      server.signal("SIGTERM");
      await server.exit(timeouts.process);
      return (await state.list("__lasting-errors")).join();
    }

    await serve(1);
    await cp(data, folder.join("snapshot"), { recursive: true });
    assert.deepEqual([await serve(10), await serve(0)], ["", ""]);
    await rm(data, { recursive: true });
    await cp(folder.join("snapshot"), data, { recursive: true });
    assert.equal(await serve(0), "count");
  });
