/**
 * The part of the Runtime that gives a process more threads.
 * They share nothing but the memory that they send to each other.
 */

export interface Threads {
  /** The cores that this process may use. */
  readonly cores: number;
  /** Starts a storm-lab thread with its own Runtime. `processes.parentChannel` is its end of the channel. */
  start(options: ThreadOptions): Thread;
  /**
   * Calls `woken` once, in a later turn, after a `notify` on this cell or if the cell already differs from `seen`.
   * Waiting does not keep the process alive.
   */
  wait(cells: Int32Array, index: number, seen: number, woken: () => void): void;
  /** Wakes the threads that wait on this cell. Change the cell first. */
  notify(cells: Int32Array, index: number): void;
  /** Tunes V8's compiler and allocator for tuple processing, in all threads. Modules load more slowly afterwards. */
  tuneCompiler(): void;
  /** Returns the memory usage of this thread and its process, including garbage, or null in the simulator. */
  readMemory(): MemoryUsage | null;
  /** Runs a full garbage collection in this thread, which takes about a second per gigabyte of live objects. */
  collectGarbage(): void;
  /**
   * Prints a line for another thread, as if code of this thread had printed it. The simulated world has no such output.
   */
  print(stream: "stdout" | "stderr", line: string): void;
  /**
   * Reports each call that works only in the main thread, until the returned function is called. The simulated world
   * has no such calls.
   */
  watchMainThreadCalls(listener: MainThreadCallListener): () => void;
}

export interface MemoryUsage {
  /** The size of the objects in this thread's heap. */
  readonly heapBytes: number;
  /**
   * The size of the old generation's pages, including the gaps between objects. `heapBytesMax` is V8's limit for it.
   */
  readonly heapPagesBytes: number;
  readonly heapBytesMax: number;
  /** The size of this thread's typed arrays and buffers, which are stored outside the heap. */
  readonly externalBytes: number;
  /** The resident memory of the whole process. */
  readonly residentBytes: number;
  /** The memory of the machine, or of the container. */
  readonly machineBytes: number;
}

/** `call` is a name such as `process.chdir`. The stack trace of `here` starts at the caller. */
export type MainThreadCallListener = (call: string, here: Error) => void;

export interface ThreadOptions {
  readonly name: string;
  /** The heap limit, above which the thread is terminated. */
  readonly heapMbMax: number;
}

/** A running thread, which never outlives its process. */
export interface Thread {
  /** Resolves when the thread has exited, after its last message. */
  readonly exited: Promise<ThreadEnd>;
  /** Sends a copy of structured data; a SharedArrayBuffer in it is shared. Ignored after the thread exits. */
  send(message: unknown): void;
  /** Sets the message handler. Call it in the same turn in which the thread was started. */
  onMessage(handler: (message: unknown) => void): void;
  /** Ends the thread, even in the middle of a loop. */
  kill(): void;
}

export interface ThreadEnd {
  readonly isOutOfMemory: boolean;
  /** The reason in words, such as `exit code 1`. */
  readonly reason: string;
}
