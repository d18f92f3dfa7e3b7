/** Runs the child of the process suite as a real process. */
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { runChildProgram } from "./child-program.ts";

const command = [process.execPath, ...process.execArgv, process.argv[1] ?? ""];
const runtime = createRealRuntime({ name: "child", self: { command } });
// A DRPCClient makes its own Runtime like this. The first one must not lose anything by it.
createRealRuntime({ name: "client", self: { command: [] } });
process.exit(await runChildProgram(runtime, process.argv.slice(2)));
