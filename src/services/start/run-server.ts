/**
 * Runs one server for the time of a run. It ends with this process, however that ends. Ctrl-C stops the topology first.
 */

import { createLineSplitter, type Runtime, type Scope, systemFeatures, waitFor } from "../../runtime/index.ts";
import { serviceStartError } from "../errors.ts";
import { type Endpoint, type Server, serverTitles } from "../index.ts";
import type { ServerCommand } from "../service-definition.ts";
import { isServing } from "./drivers.ts";
import { chooseLastWords } from "./last-words.ts";

export interface RunServerOptions extends ServerCommand {
  readonly server: Server;
  /** Its working folder, which exists. */
  readonly folder: string;
  /** Ends the wait for the server. */
  readonly signal: AbortSignal;
  readonly endpoint: Endpoint;
  /** Called if the server ends by itself after it has served. */
  readonly onEnd: (lastWords: string) => void;
}

const startTimeoutMs = 90_000;
const pollMs = 100;

/**
 * The input of the shell ends with this process. A subshell then kills its process group, in which only the server is.
 */
const lifelineScript = 'exec 3<&0; (read -r _ <&3; kill -9 0) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';

/** Resolves when the server serves. The scope kills it, since its data are not kept. Throws SL-SERVICE-START. */
export async function runServer(runtime: Runtime, scope: Scope, options: RunServerOptions): Promise<void> {
  const { server, program, args, folder, signal, endpoint } = options;
  // Windows itself ends the children of a process, and gives a hidden child a console of its own.
  const needsLifeline = systemFeatures.hasPosixTools && program !== "storm-lab";
  const child = await runtime.processes.spawn({
    ...(needsLifeline
      ? { program: "/bin/sh", args: ["-c", lifelineScript, "sh", program, ...args] }
      : { program, args }),
    cwd: folder,
    env: { STORM_LAB_OUTPUT: "text" },
    heap: "small",
    output: systemFeatures.hasPosixTools ? "talk" : "pipe",
  });
  let lastWords = "";
  const onLine = (line: string) => {
    lastWords = chooseLastWords(lastWords, line);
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
  if (hasEnded || isOver === undefined) throw serviceStartError(serverTitles[server], hasEnded, lastWords);
  void child.exited.then(() => scope.signal.aborted || options.onEnd(lastWords));
}
