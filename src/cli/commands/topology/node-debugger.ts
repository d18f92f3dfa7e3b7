/** Lets a debugger attach to this process. The relay is a child process, because a breakpoint stops this one. */
import { Channel, openInspector, type Runtime, waitForInspector } from "../../../runtime/index.ts";
import { debuggerPortError } from "../../../storm/conf/index.ts";
import { suspendSignalListeners } from "./local/blocked-loop.ts";

/** The methods of the relay's process. */
export interface InspectorRelay {
  /** Returns the port, or null if it is taken. */
  open(url: string, port: number): Promise<number | null>;
}

/**
 * Serves the debugger at the first free one of `ports`, in which 0 means any, and blocks until one has attached. This
 * process must have been started with `privateInspectorFlag`. Throws SL-DEBUGGER-PORT.
 */
export async function waitForDebugger(
  { processes, timers }: Runtime,
  ports: readonly [number, ...number[]],
  onListening: (port: number) => void = () => {},
): Promise<void> {
  const child = await processes.spawn({
    program: "storm-lab",
    args: ["inspector-relay"],
    channel: true,
    heap: "small",
  });
  const relay = new Channel<InspectorRelay, object>(child);
  relay.listen({});
  void child.exited.then(() => relay.close(debuggerPortError(ports[0])));
  const url = openInspector();
  for (const wanted of ports) {
    const port = await relay.call.open(url, wanted);
    if (port === null) continue;
    // This comes first, because a listener would swallow a Ctrl-C that follows the announcement at once.
    suspendSignalListeners(timers);
    onListening(port);
    return waitForInspector();
  }
  throw debuggerPortError(ports[0]);
}
