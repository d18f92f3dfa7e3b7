/**
 * The interface of a machine that has a node of a cluster, however it is reached. No process of storm-lab waits there.
 * It needs only the storm-lab executable, and a way to run it.
 */

import type { Readable, Writable } from "node:stream";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ConnectOptions, Socket } from "../../src/runtime/index.ts";
import type { PackageSet } from "../../src/tools/conda/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import type { ClusterLayout } from "../cluster/layout.ts";

export interface Host extends AsyncDisposable {
  /** What messages call it: the user's name for it, or else that of its node, such as `node1`. */
  readonly name: string;
  /** The name or address by which the other hosts reach it; it must mean the same on all of them. */
  readonly address: string;
  /** STORM_LAB_HOME on the host. It contains the clusters, and the program as `bin/storm-lab`. */
  readonly home: string;
  /** True means that the connection has ended. Open a new one to go on. */
  readonly isLost: boolean;
  /**
   * Runs a program with exactly these arguments; no shell splits them. Resolves when it has ended,
   * whatever its exit code. Rejects when the host is lost. Aborting `signal` ends the program and rejects, too.
   */
  run(argv: readonly string[], options?: RunOptions): Promise<RunResult>;
  /**
   * Gives a person a shell there until it ends. Returns its exit code.
   * Null means that a signal has ended it, or the host was lost.
   */
  openShell(terminal: UserTerminal): Promise<number | null>;
  /**
   * Makes `remote` equal to `local`, whole or not at all. An interrupted transfer is continued.
   * Does nothing when the checksums agree.
   */
  upload(local: string, remote: string, options?: UploadOptions): Promise<void>;
  /** Connects from the host, like `Net`. Only hosts that may have others behind them need it. */
  connect?(options: ConnectOptions): Promise<Socket>;
}

/** The person's terminal, which passes on every key unchanged. */
export interface UserTerminal {
  readonly input: Readable;
  readonly output: Writable;
  /** The value of TERM. */
  readonly type: string;
  size(): TerminalSize;
  /** The returned function ends it. */
  onResize(listener: () => void): () => void;
}

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

/** The input of a program: a text, or a stream of bytes. */
export type Input = string | AsyncIterable<Uint8Array>;

export interface RunOptions {
  /** The program's standard input, which is closed after it. A `Readable` need not ever end. Default: empty. */
  readonly input?: Input | undefined;
  /** Variables besides those of the host. They never appear on a command line. */
  readonly env?: Readonly<Record<string, string>>;
  /** Gets each line of standard output as it comes, without its end. */
  readonly onLine?: (line: string) => void;
  readonly signal?: AbortSignal | undefined;
}

export interface RunResult {
  /** Null means that a signal has ended the program. */
  readonly code: number | null;
  /** Only the end of a very long output is kept; `onLine` gets everything. */
  readonly stdout: string;
  readonly stderr: string;
}

export interface UploadOptions {
  readonly mode?: number;
  readonly onProgress?: (sentBytes: number, totalBytes: number) => void;
  readonly signal?: AbortSignal | undefined;
}

/** The storm-lab executable. */
export interface ProgramFile {
  /** The path on this machine. */
  readonly path: string;
  /** The executable's SHA-256. */
  readonly checksum: string;
}

/** A machine for a node that is missing, stopped, or different from the cluster's file. */
export interface MissingMachine {
  readonly node: string;
  /** A text such as `make its container`. */
  readonly what: Text;
  /** True means that nothing is stored for that node. */
  readonly isNew: boolean;
  /** True means that the machine runs, and must end first, with its daemons. */
  readonly isReplaced: boolean;
  /** What this machine needs to make its image. Empty means that the image exists, or needs no packages. */
  readonly packages: readonly PackageSet[];
}

/** The machines of clusters that run elsewhere. */
export interface Hosts {
  /** Returns the host of a node, numbered from 1. Rejects when it cannot be reached; it does not make one. */
  getHost(spec: ClusterSpec, number: number): Promise<Host>;
  /**
   * Returns the address by which this machine reaches a node over SSH, or its name if other hosts share that address.
   * The other nodes may use another name.
   */
  resolveAddress(spec: ClusterSpec, number: number): Promise<string>;
  /**
   * Connects to a daemon through SSH, from one of the cluster's hosts, so that its owner needs no place on the allow
   * list. Knows the addresses that `resolveAddress` has returned. Null means that this machine must connect directly.
   */
  connect(options: ConnectOptions): Promise<Socket | null>;
  /**
   * Logs in to a cluster on hosts, so that `connect` need not ask or wait for a login.
   * False means that the cluster is called directly.
   */
  enter(spec: ClusterSpec): Promise<boolean>;
  /** Returns what `make` would do; empty for machines that are simply there. */
  findMissing(layout: ClusterLayout): Promise<readonly MissingMachine[]>;
  /** Gives every node its machine. `onMade` is called for each node. */
  make(layout: ClusterLayout, onMade: (node: string) => void): Promise<void>;
  /** Starts the machine of a node if it was made for the cluster and is stopped. */
  wake(spec: ClusterSpec, number: number): Promise<void>;
  /** Releases one machine that the cluster no longer uses. A machine that was made for it is removed with its data. */
  drop(spec: ClusterSpec, number: number): Promise<void>;
  /** Releases all machines of the cluster. Those that were made for it are removed. `keepData`: their data stays. */
  release(spec: ClusterSpec, keepData: boolean): Promise<void>;
}
