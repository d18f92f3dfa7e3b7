/**
 * The part of the Runtime that gives a process more threads.
 * They share nothing but the memory that they send to each other.
 */

export interface Threads {
  /** The cores that this process may use. */
  readonly cores: number;
  /**
   * Starts storm-lab's program for threads, with a Runtime of its own.
   * `processes.parentChannel` is its end of the channel.
   */
  start(options: ThreadOptions): Thread;
  /**
   * Calls `woken` once, in a later turn: after a `notify` of this cell, or without one if the cell no longer holds
   * `seen` now. Waiting does not keep a process alive.
   */
  wait(cells: Int32Array, index: number, seen: number, woken: () => void): void;
  /** Wakes those who wait for this cell. Change the cell first. */
  notify(cells: Int32Array, index: number): void;
  /**
   * Tunes V8's compiler and its allocation for the path of a tuple, in all threads.
   * Code that is loaded afterwards loads more slowly.
   */
  tuneCompiler(): void;
  /**
   * Returns the memory of this thread and its process, garbage included.
   * Returns null if the simulated world has no memory.
   */
  readMemory(): MemoryUsage | null;
  /** Collects all garbage of this thread. It takes the longer the more objects live: about a second for a gigabyte. */
  collectGarbage(): void;
  /**
   * Prints a line for another thread, as if code of this thread had printed it. The simulated world has no such output.
   */
  print(stream: "stdout" | "stderr", line: string): void;
  /**
   * Reports each call that works only in a process's first thread, until the returned function is called.
   * The simulated world has no such calls.
   */
  watchMainThreadCalls(listener: MainThreadCallListener): () => void;
}

export interface MemoryUsage {
  /** The objects in this thread's heap. */
  readonly heapBytes: number;
  /** The pages of the heap's old generation, with the gaps between objects, and V8's limit for them. */
  readonly heapPagesBytes: number;
  readonly heapBytesMax: number;
  /** This thread's typed arrays and buffers, which lie outside the heap. */
  readonly externalBytes: number;
  /** All that the process holds. */
  readonly residentBytes: number;
  /** The memory of the machine, or of the container. */
  readonly machineBytes: number;
}

/** `call` is such as `process.chdir`. The stack of `here` begins at the caller. */
export type MainThreadCallListener = (call: string, here: Error) => void;

export interface ThreadOptions {
  readonly name: string;
  /** The thread ends when its objects need more than this. */
  readonly heapMbMax: number;
}

/** A thread ends with its process. */
export interface Thread {
  /** Resolves once, after the thread's last message. */
  readonly exited: Promise<ThreadEnd>;
  /** Sends a copy of structured data; a SharedArrayBuffer in it is shared. Ignored after the end. */
  send(message: unknown): void;
  /** Call it in the turn in which the thread was started. */
  onMessage(handler: (message: unknown) => void): void;
  /** Ends the thread, even in the middle of a loop. */
  kill(): void;
}

export interface ThreadEnd {
  readonly isOutOfMemory: boolean;
  /** The reason in words, such as `exit code 1`. */
  readonly reason: string;
}
