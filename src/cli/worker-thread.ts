/** The entry point of a worker's additional threads. It loads none of the command-line code. */
import { createRealRuntime, getSelfCommand, startLoopWatchdog } from "../runtime/index.ts";
import { ExecutorThread } from "../storm/worker/index.ts";
import { captureOutput } from "./user-code-output.ts";

const runtime = createRealRuntime({
  name: "thread",
  self: { command: getSelfCommand() },
  // The main thread's logger filters by level.
  level: "trace",
  sink: ({ level, message }) => thread.forwardOutput(level, message),
});
const thread: ExecutorThread = new ExecutorThread(runtime);
captureOutput(process, (stream, line) => thread.forwardOutput(stream, line));
process.on("uncaughtException", (thrown) => thread.handleUncaught(thrown));
process.on("unhandledRejection", (thrown) => thread.handleUncaught(thrown));
startLoopWatchdog(thread.blocked);
