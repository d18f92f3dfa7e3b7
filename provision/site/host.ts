/**
 * The interface to a machine that hosts a cluster node, independent of the transport. No agent runs on the machine; it
 * needs only the storm-lab executable and a way to run it.
 */

import type { Readable, Writable } from "node:stream";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ConnectOptions, Socket } from "../../src/runtime/index.ts";
import type { PackageSet } from "../../src/software/conda/index.ts";
import type { HostRoute } from "../../src/storm/health/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import type { ClusterLayout } from "../cluster/layout.ts";

export interface Host extends AsyncDisposable {
  /** The display name: the user's name for the host, or else its node name, such as `node1`. */
  readonly name: string;
  /** The name or address by which the other hosts reach it; it must mean the same on all of them. */
  readonly address: string;
  /** STORM_LAB_HOME on the host. It contains the clusters, and the program as `bin/storm-lab`. */
  readonly home: string;
  /** True if the connection has closed, and a new one must be opened. */
  readonly isLost: boolean;
  /**
   * Runs a program without shell word splitting. Resolves when it exits, whatever its exit code. Rejects if the
   * connection is lost. Aborting `signal` kills the program and also rejects.
   */
  run(argv: readonly string[], options?: RunOptions): Promise<RunResult>;
  /** Opens an interactive shell. Returns its exit code, or null if it was killed or the connection was lost. */
  openShell(terminal: UserTerminal): Promise<number | null>;
  /** Copies `local` to `remote` atomically, resuming an interrupted transfer. Does nothing if the checksums match. */
  upload(local: string, remote: string, options?: UploadOptions): Promise<void>;
  /** Opens a TCP connection from the host. Only hosts that can forward to other hosts implement it. */
  connect?(options: ConnectOptions): Promise<Socket>;
}

/** The user's terminal, in raw mode. */
export interface UserTerminal {
  readonly input: Readable;
  readonly output: Writable;
  /** The value of TERM. */
  readonly type: string;
  size(): TerminalSize;
  /** Subscribes to size changes, and returns a function that unsubscribes. */
  onResize(listener: () => void): () => void;
}

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

/** The input of a program: a text, or a stream of bytes. */
export type Input = string | AsyncIterable<Uint8Array>;

export interface RunOptions {
  /** The data for the program's stdin, which is closed afterwards. A `Readable` may be endless. Default: empty. */
  readonly input?: Input | undefined;
  /** Additional environment variables. They never appear on a command line. */
  readonly env?: Readonly<Record<string, string>>;
  /** Called with each line of stdout as it arrives, without the newline. */
  readonly onLine?: (line: string) => void;
  /** True means that the result need not contain stdout. For programs that run for a long time. Default: false. */
  readonly discardsOutput?: boolean;
  /** True makes the run reject with SL-HOST-LOST if its container is paused. Default: false, so it waits. */
  readonly failsOnPause?: boolean;
  /** Called if the host refuses to run another program at the same time, so that this one can exit early. */
  readonly onSessionRefused?: () => void;
  readonly signal?: AbortSignal | undefined;
}

export interface RunResult {
  /** The exit code, or null if the program was killed by a signal. */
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
  /** The action to take, such as `create its container`. */
  readonly what: Text;
  /** True if the node has no stored data yet. */
  readonly isNew: boolean;
  /** True if the machine is running, and must first be stopped with its daemons. */
  readonly isReplaced: boolean;
  /** The packages needed to build the image. Empty if the image exists or needs none. */
  readonly packages: readonly PackageSet[];
}

/** The machines of clusters that run elsewhere. */
export interface Hosts {
  /** Returns the host of a node, numbered from 1. Rejects if it is unreachable, and never creates a machine. */
  getHost(spec: ClusterSpec, number: number): Promise<Host>;
  /**
   * Returns the address by which this machine reaches a node over SSH, or its name if other hosts share that address.
   * The other nodes may use another name.
   */
  resolveAddress(spec: ClusterSpec, number: number): Promise<string>;
  /** Describes where this machine connects to reach an SSH host. `file` is null if cluster.yaml has the address. */
  describeRoute(spec: ClusterSpec, number: number): Promise<Omit<HostRoute, "file"> & { readonly file: string | null }>;
  /**
   * Logs in to an SSH host at another address than its usual one. Rejects unless the machine there has the host's known
   * key. The caller closes the connection.
   */
  openAt(spec: ClusterSpec, number: number, address: string): Promise<Host>;
  /**
   * Connects to a daemon through an SSH tunnel, so that the cluster's owner need not be on the allow list. Handles only
   * addresses returned by `resolveAddress`. Returns null if the caller must connect directly.
   */
  connect(options: ConnectOptions): Promise<Socket | null>;
  /**
   * Logs in ahead of time, so that `connect` never prompts or waits for a login. Returns false for direct connections.
   */
  enter(spec: ClusterSpec): Promise<boolean>;
  /** Returns what `make` would do. Empty for machines that storm-lab does not create. */
  findMissing(layout: ClusterLayout): Promise<readonly MissingMachine[]>;
  /** Creates or starts each node's machine. `onMade` is called for each node. */
  make(layout: ClusterLayout, onMade: (node: string) => void): Promise<void>;
  /** Starts the machine of a node if it was created for the cluster and is stopped. */
  wake(spec: ClusterSpec, number: number): Promise<void>;
  /**
   * Releases one machine that the cluster no longer uses. A machine that was created for it is removed with its data.
   */
  drop(spec: ClusterSpec, number: number): Promise<void>;
  /** Releases all of the cluster's machines. Machines created for it are removed, with their data unless `keepData`. */
  release(spec: ClusterSpec, keepData: boolean): Promise<void>;
}
