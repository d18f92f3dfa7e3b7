/** Runs one server during a topology run. It always exits with this process, but on Ctrl-C the topology stops first. */

import { createLineSplitter, type Runtime, type Scope, systemFeatures, waitFor } from "../../runtime/index.ts";
import { serviceStartError } from "../errors.ts";
import { type Endpoint, type Server, serverTitles } from "../index.ts";
import type { ServerCommand } from "../service-definition.ts";
import { isServing } from "./drivers.ts";
import { chooseLastError } from "./last-error.ts";

export interface RunServerOptions extends ServerCommand {
  readonly server: Server;
  /** The server's working folder, which must exist. */
  readonly folder: string;
  /** Aborts the wait for the server. */
  readonly signal: AbortSignal;
  readonly endpoint: Endpoint;
  /** Called if the server exits unexpectedly after it became ready. */
  readonly onEnd: (lastError: string) => void;
}

const startTimeoutMs = 90_000;
const pollMs = 100;

/** Kills the server's process group when stdin closes, which happens when this process exits. */
const lifelineScript = 'exec 3<&0; (read -r _ <&3; kill -9 0) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';

/** Resolves when the server is ready. The scope kills it, as its data is disposable. Throws SL-SERVICE-START. */
export async function runServer(runtime: Runtime, scope: Scope, options: RunServerOptions): Promise<void> {
  const { server, program, args, folder, signal, endpoint } = options;
  // Windows needs no wrapper script: it kills children when their parent exits, and Ctrl-C misses hidden ones.
  const needsLifeline = systemFeatures.hasPosixTools && program !== "storm-lab";
  const child = await runtime.processes.spawn({
    ...(needsLifeline
      ? { program: "/bin/sh", args: ["-c", lifelineScript, "sh", program, ...args] }
      : { program, args }),
    cwd: folder,
    env: { ...options.env, STORM_LAB_OUTPUT: "text" },
    heap: "small",
    output: systemFeatures.hasPosixTools ? "talk" : "pipe",
  });
  let lastError = "";
  const onLine = (line: string) => {
    lastError = chooseLastError(lastError, line);
  };
  const splitter = createLineSplitter(onLine);
  child.onOutput((_stream, line) => onLine(line));
  child.pipe?.handle({ data: (bytes) => splitter.write(bytes), end: () => {}, close: () => {} });
  scope.defer(() => {
    child.signal("SIGKILL");
    return child.exited;
  });
  let hasEnded = false;
  void child.exited.then(() => (hasEnded = true));
  const wait = { what: serverTitles[server], intervalMs: pollMs, timeoutMs: startTimeoutMs, signal };
  const isOver = await waitFor(runtime, wait, () => hasEnded || isServing(runtime, server, endpoint));
  signal.throwIfAborted();
  if (hasEnded || isOver === undefined) throw serviceStartError(serverTitles[server], hasEnded, lastError);
  void child.exited.then(() => scope.signal.aborted || options.onEnd(lastError));
}
