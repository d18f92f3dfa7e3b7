/** Starts a child with a typed channel. A scope owns the child, and calls reject when the child has exited. */
import type { Child, ExitStatus, Runtime, SpawnOptions } from "../runtime.ts";
import type { Scope } from "../scope.ts";
import type { Thread, ThreadEnd, ThreadOptions } from "../threads.ts";
import { Channel } from "./channel.ts";

interface ChannelOptions<Local, End> {
  /** The handlers for the child's events and calls. */
  readonly handlers: Local;
  /** Returns the error with which calls reject after the child has exited. Default: a plain error. */
  readonly toExitError?: (end: End) => Error;
}

export interface ChildChannel<Remote, Local extends object> {
  readonly child: Child;
  readonly channel: Channel<Remote, Local>;
}

export interface ThreadChannel<Remote, Local extends object> {
  readonly thread: Thread;
  readonly channel: Channel<Remote, Local>;
}

/**
 * Starts storm-lab with `args`. When the scope closes, it kills the process and waits for it to exit. Throws
 * SL-PROCESS-SPAWN.
 */
export async function spawnChild<Remote, Local extends object>(
  { processes }: Runtime,
  scope: Scope,
  { handlers, toExitError, ...options }: Omit<SpawnOptions, "program" | "channel"> & ChannelOptions<Local, ExitStatus>,
): Promise<ChildChannel<Remote, Local>> {
  const child = await processes.spawn({ ...options, program: "storm-lab", channel: true });
  scope.defer(() => {
    child.signal("SIGKILL");
    return child.exited;
  });
  const channel = new Channel<Remote, Local>(child);
  channel.listen(handlers);
  void child.exited.then((status) =>
    channel.close(toExitError?.(status) ?? new Error(`the child process has ended: ${status.signal ?? status.code}`)),
  );
  return { child, channel };
}

/**
 * Starts a thread that is killed when the scope closes. Closing rejects calls and stops events immediately, but does
 * not wait, because a thread in a native call exits only when that call returns.
 */
export function startThread<Remote, Local extends object>(
  { threads }: Runtime,
  scope: Scope,
  { handlers, toExitError, ...options }: ThreadOptions & ChannelOptions<Local, ThreadEnd>,
): ThreadChannel<Remote, Local> {
  const thread = threads.start(options);
  const channel = new Channel<Remote, Local>({
    send: (message) => thread.send(message),
    onMessage: (handler) =>
      thread.onMessage((message) => {
        if (!scope.signal.aborted) handler(message);
      }),
  });
  scope.defer(() => {
    thread.kill();
    channel.close(scope.signal.reason);
  });
  channel.listen(handlers);
  void thread.exited.then((end) =>
    channel.close(toExitError?.(end) ?? new Error(`the thread has ended: ${end.reason}`)),
  );
  return { thread, channel };
}
