/** Tests two local runs with `--debugger` that choose the same port. e2e/debugger.test.ts attaches to a run. */
import { join } from "node:path";
import { it } from "node:test";
import { startProcess, timeouts } from "../../kit/index.ts";

it("a local run listens on another port if its first choice is taken at the last moment", async () => {
  await using local = startProcess(process.execPath, [join(import.meta.dirname, "debugger-program.ts")]);
  await local.waitForLine(/^that port was just taken by another program$/, timeouts.process);
  const [, port] = await local.waitForLine(/^Debugger listening on ws:\/\/127\.0\.0\.1:(\d+)/, timeouts.process);
  await local.waitForLine(new RegExp(`^waiting for a debugger at 127.0.0.1:${port}$`), timeouts.process);
});
