/** Tests addresses that ZeroMQ cannot use. */

import assert from "node:assert/strict";
import { link } from "node:fs/promises";
import { createServer } from "node:net";
import { test } from "node:test";
import { isWindows } from "../../../../src/platform/base/index.ts";
import { createRealRuntime, NetError } from "../../../../src/runtime/index.ts";
import { createFrameTransport, createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { createAddressedTuple } from "../../../kit/addressed-tuple.ts";
import { createTemporaryDirectory, eventually, posixOnly, timeouts } from "../../../kit/index.ts";
import { Recorder } from "./harness.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, links: createZeromqLinks() });

test("an invalid peer address is reported once as an endpoint problem, and the endpoint still closes", async () => {
  const seen = new Recorder();
  const transport = createFrameTransport(runtime, {
    worker: 1,
    topologyId: "word-count-1",
    listen: "tcp://127.0.0.1:0",
  });
  const endpoint = await transport.open(seen);
  endpoint.connect(2, "carrier-pigeon://coop");
  for (let i = 0; i < 3; i++) {
    endpoint.send(2, createAddressedTuple(1, 1, 0, 0, 0, 0, 0, null, [i]));
    endpoint.flush();
  }
  await eventually(() => (seen.problems.length > 0 ? true : undefined), timeouts.response, "the problem");
  await endpoint.close(50);
  assert.deepEqual(
    seen.problems.map(({ code }) => code),
    ["SL-TRANSPORT-LINK"],
  );
  assert.match(seen.problems[0]?.message ?? "", /send to worker 2 at carrier-pigeon:\/\/coop/);
});

test("listening on an unusable address rejects with the matching error code", async () => {
  const { links } = runtime;
  const getErrorCode = (address: string) =>
    links
      .pull(address, () => undefined)
      .then(
        () => "listening",
        (thrown: unknown) => (thrown instanceof NetError ? thrown.code : String(thrown)),
      );
  assert.equal(await getErrorCode("tcp://192.0.2.1:0"), "EADDRNOTAVAIL");
  assert.equal(await getErrorCode("tcp://127.0.0.1:nonsense"), "EINVAL");
  if (isWindows) return;
  await using directory = await createTemporaryDirectory();
  assert.equal(await getErrorCode(`ipc://${directory.join("x".repeat(200))}`), "ENAMETOOLONG");
  assert.equal(await getErrorCode(`ipc://${directory.join("no-such-folder", "socket")}`), "ENOENT");
});

test("a stale IPC socket file of a dead process is reused", { skip: posixOnly("socket files of ZeroMQ") }, async () => {
  await using directory = await createTemporaryDirectory();
  const address = `ipc://${directory.join("socket")}`;
  const server = createServer().listen(directory.join("other"));
  await new Promise((resolve) => server.once("listening", resolve));
  // Create a stale socket file, as a killed process leaves it: the hard link remains after the listener closes.
  await link(directory.join("other"), directory.join("socket"));
  await new Promise((resolve) => server.close(resolve));
  const pull = await runtime.links.pull(address, () => undefined);
  assert.equal(pull.address, address);
  await pull.close();
});
