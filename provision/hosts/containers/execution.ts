/** The interface to a command that runs inside a container. */

/** A program that runs in a container. */
export interface Execution {
  /** Writes to the program's stdin. Resolves when more can be written. */
  write(bytes: Uint8Array): Promise<void>;
  endInput(): void;
  /** Disconnects from the program, which keeps running. */
  close(): void;
  /** Resolves when the program has closed its output, or the connection to the engine is lost. */
  readonly outputEnded: Promise<void>;
  /** Returns null if the program is still running, or is unknown to the engine. */
  exitCode(): Promise<number | null>;
}

export interface OutputHandlers {
  readonly stdout: (bytes: Uint8Array) => void;
  readonly stderr: (bytes: Uint8Array) => void;
}
