/**
 * Checks that ZeroMQ's native addon is loaded only when a link is opened, and that a missing addon gives a clear error.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { startProcess, timeouts } from "../../../kit/index.ts";

const transport = import.meta.resolve("../../../../src/storm/transport/index.ts");

/** Starts a process that cannot load the package. */
function startWithout(code: string) {
  const hooks = `import { registerHooks } from "node:module";
    registerHooks({ resolve(name, context, next) {
      if (name === "zeromq") throw new Error("no build for this platform");
      return next(name, context);
    } });`;
  return startProcess(process.execPath, [
    "--conditions=storm-lab-source",
    "--import",
    `data:text/javascript,${encodeURIComponent(hooks)}`,
    "--input-type=module",
    "--eval",
    `const { createZeromqLinks } = await import(${JSON.stringify(transport)}); ${code}`,
  ]);
}

test("a process that opens no link runs without the zeromq package", async () => {
  await using child = startWithout(`createZeromqLinks(); console.log("fine");`);
  await child.assertExit(0, timeouts.response);
  assert.equal(child.stdout, "fine\n");
});

test("without the zeromq package, pull and push both reject with SL-ZEROMQ-LOAD, a cause and a hint", async () => {
  await using child = startWithout(`
    const say = (error) => console.log(JSON.stringify([error.code, error.message, error.why, error.hint, error.exitCode]));
    const links = createZeromqLinks();
    await links.pull("tcp://127.0.0.1:0", () => {}).catch(say);
    const link = links.push("tcp://127.0.0.1:1");
    await link.send(new Uint8Array(1)).catch(say);
    await link.close();`);
  await child.assertExit(0, timeouts.response);
  const lines = child.stdout.trim().split("\n");
  assert.equal(lines.length, 2);
  for (const line of lines) {
    assert.deepEqual(JSON.parse(line), [
      "SL-ZEROMQ-LOAD",
      "Cannot load the ZeroMQ native module: no build for this platform.",
      "The module is missing, was not built for this platform, or requires a newer C library.",
      "Run on macOS or on Linux with glibc 2.25 or later, or set topology.workers to 1, because a single worker does not need ZeroMQ.",
      10,
    ]);
  }
});
