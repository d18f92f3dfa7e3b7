/** Runs the child of the process suite as a real process. */
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { runChildProgram } from "./child-program.ts";

const command = [process.execPath, ...process.execArgv, process.argv[1] ?? ""];
const runtime = createRealRuntime({ name: "child", self: { command } });
// Create a second Runtime, as a DRPCClient does. This must not affect the first Runtime.
createRealRuntime({ name: "client", self: { command: [] } });
process.exit(await runChildProgram(runtime, process.argv.slice(2)));
