/**
 * Tests `storm-lab ui` with `logviewer.cleanup.*`: which files it deletes in a real folder of logs, and which it keeps.
 */
import assert from "node:assert/strict";
import { mkdir, readdir, rename, stat, utimes, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { dirname } from "../../src/platform/base/paths.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { createTemporaryDirectory, eventually, findFreePort, startStormLab, timeouts } from "../kit/index.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] } });
const megabyte = 1024 * 1024;

it("the ui daemon deletes the logs of dead workers, and the oldest logs of workers over the size limit", async () => {
  await using directory = await createTemporaryDirectory();
  const putFile = async (path: string, bytes: string | Buffer): Promise<void> => {
    await mkdir(dirname(directory.join(path)), { recursive: true });
    await writeFile(directory.join(path), bytes);
  };
  const backdate = async (folder: string): Promise<void> => {
    for (const name of await readdir(directory.join(folder))) await utimes(directory.join(folder, name), 1, 1);
    await utimes(directory.join(folder), 1, 1);
  };
  const waitUntilGone = (path: string) =>
    eventually(
      () =>
        stat(directory.join(path)).then(
          () => undefined,
          () => true,
        ),
      timeouts.command,
      `the end of ${path}`,
    );
  const artifacts = "logs/workers-artifacts";
  for (const slot of ["dead-1-1/6700", "lives-2-1/6700"]) {
    await putFile(`${artifacts}/${slot}/worker.log`, "a line\n");
    await backdate(`${artifacts}/${slot}`);
  }
  // This process stands in for a live worker.
  const identity = runtime.processes.getIdentity(process.pid) ?? "";
  await putFile(`storm-local/workers/w1/pids/${process.pid}`, identity);
  await putFile("storm-local/workers/w1/port", "6700\n");
  await putFile("storm-local/workers/w1/topology", "lives-2-1\n");
  for (const [index, name] of ["worker.log.2", "worker.log.1", "worker.log"].entries()) {
    await putFile(`${artifacts}/full-3-1/6701/${name}`, Buffer.alloc(megabyte));
    const secs = runtime.clock.nowMs() / 1000 - 100 + index;
    await utimes(directory.join(`${artifacts}/full-3-1/6701/${name}`), secs, secs);
  }
  await putFile(
    "storm.yaml",
    [
      "storm.zookeeper.servers: [127.0.0.1]",
      `storm.zookeeper.port: ${await findFreePort()}`,
      "storm.local.hostname: 127.0.0.1",
      `storm.local.dir: ${directory.join("storm-local")}`,
      `storm.log.dir: ${directory.join("logs")}`,
      "ui.port: 0",
      "logviewer.port: -1",
      "logviewer.cleanup.interval.secs: 1",
      "logviewer.cleanup.age.mins: 60",
      "logviewer.max.sum.worker.logs.size.mb: 5",
      "logviewer.max.per.worker.logs.size.mb: 2",
      "",
    ].join("\n"),
  );
  await using ui = startStormLab(["ui", "--config", directory.join("storm.yaml")], { cwd: directory.path });
  await waitUntilGone(`${artifacts}/dead-1-1`);
  await waitUntilGone(`${artifacts}/full-3-1/6701/worker.log.2`);
  // Fill the folder elsewhere and then move it in, because the cleaner would remove it while it is empty.
  await putFile("later-4-1/6700/worker.log", "a line\n");
  await backdate("later-4-1/6700");
  await rename(directory.join("later-4-1"), directory.join(`${artifacts}/later-4-1`));
  await waitUntilGone(`${artifacts}/later-4-1`);
  assert.deepEqual(await readdir(directory.join(`${artifacts}/lives-2-1/6700`)), ["worker.log"]);
  assert.deepEqual(await readdir(directory.join(`${artifacts}/full-3-1/6701`)), ["worker.log", "worker.log.1"]);
  assert.match(ui.stdout + ui.stderr, /Cleaning up: Removing .*\/dead-1-1\/6700, 0\.007 KB/);
});
