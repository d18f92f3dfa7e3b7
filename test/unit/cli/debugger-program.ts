/**
 * A test program that waits for a debugger, as `storm-lab local` does. It keeps the first free port occupied, to
 * simulate another run that takes the port first.
 */
import { waitForNodeDebugger } from "../../../src/cli/commands/topology/local/local-debugger.ts";
import type { Screen } from "../../../src/cli/commands/topology/local/screen.ts";
import { createRealRuntime, type Runtime } from "../../../src/runtime/index.ts";

const runtime = createRealRuntime({ name: "local", self: { command: [] } });
let calls = 0;
const listen: Runtime["net"]["listen"] = async (options, onConnection) => {
  const listener = await runtime.net.listen({ ...options, port: 0 }, onConnection);
  return ++calls === 1 ? { ...listener, close: async () => {} } : listener;
};
const printNote = (line: string) => process.stdout.write(`${line}\n`);
const screen = { t: { language: "en" }, printNote } as unknown as Screen;
await waitForNodeDebugger({ ...runtime, net: { ...runtime.net, listen } }, screen, 1);
