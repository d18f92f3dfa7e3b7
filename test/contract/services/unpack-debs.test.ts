/** Runs the script that unpacks Debian's packages, with this machine's apt sources. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { getService } from "../../../src/services/index.ts";
import { prepareUnpackCommand } from "../../../src/services/programs/user-packages.ts";
import { interopSkipped } from "../../interop/interop.ts";
import {
  createTemporaryDirectory,
  findFreePort,
  onlyWithProgram,
  startProcess,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";

it("unpack-debs.sh yields a working Redis", { skip: interopSkipped || onlyWithProgram("apt-get") }, async () => {
  await using folder = await createTemporaryDirectory();
  process.env.STORM_LAB_HOME = folder.join("my home");
  const runtime = createRealRuntime({ name: "test", self: { command: [] } });
  const { debs } = must(getService("redis").programs, "Redis's programs").packages;
  await waitForOutput(startProcess("sh", ["-c", await prepareUnpackCommand(runtime, [debs])]), timeouts.job);
  const bin = folder.join("my home/packages/debian/bin");
  const port = String(await findFreePort());
  await using server = startProcess(`${bin}/redis-server`, [
    "--port",
    port,
    "--bind",
    "127.0.0.1",
    "--dir",
    folder.path,
  ]);
  await server.waitForLine(/Ready to accept connections/, timeouts.process);
  assert.match(await waitForOutput(startProcess(`${bin}/redis-cli`, ["-p", port, "ping"]), timeouts.response), /^PONG/);
});
