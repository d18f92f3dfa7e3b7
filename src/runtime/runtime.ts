/**
 * The interface for all of a daemon's I/O: time, timers, randomness, sockets, message links, files, processes, threads
 * and the log. `real` is Node; `simulated` is virtual time and a seeded network, disk and process table. A daemon
 * cannot tell which it was given.
 */
import type { Refusal, ServiceName } from "./access/allow-list.ts";
import type { Threads } from "./threads.ts";

export interface Runtime {
  /** The process's name in logs and timelines, such as `nimbus` or `worker-6700`. */
  readonly name: string;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly net: Net;
  readonly links: Links;
  readonly fs: FileSystem;
  readonly databases: Databases;
  readonly processes: Processes;
  readonly threads: Threads;
  readonly log: Log;
}

export interface Clock {
  /** Wall clock, milliseconds since 1970-01-01 UTC; may jump. For timestamps only. */
  nowMs(): number;
  /** Monotonic time in fractional milliseconds. Use it for durations and deadlines. */
  monotonicMs(): number;
}

export interface Timer {
  /** Cancels the timer, so that its callback never runs again. Idempotent. */
  cancel(): void;
}

export interface Timers {
  /** The factor by which `waitFor` and `stretchTimeout` multiply timeouts. It does not affect timers. Default: 1. */
  readonly timeoutFactor?: number;
  after(delayMs: number, callback: () => void): Timer;
  /** Calls `callback` periodically, starting after one period. Missed calls are not made up in a burst. */
  every(periodMs: number, callback: () => void): Timer;
  /** Calls `callback` right after pending I/O has been handled, like `setImmediate`. */
  soon(callback: () => void): void;
}

export interface Random {
  /** Returns an integer from 0 to 2³²−1. */
  uint32(): number;
  /** Returns a number x with 0 ≤ x < 1. */
  float(): number;
  /** Returns an integer x with 0 ≤ x < `bound`, where `bound` ≤ 2³². */
  below(bound: number): number;
  bytes(count: number): Uint8Array;
}

/** TCP servers and clients. */
export interface Net {
  /**
   * Port 0 picks a free one. Rejects with `NetError` (`EADDRINUSE`, `EACCES`, `EADDRNOTAVAIL`). Without `host` every
   * address of the machine, IPv4 and IPv6, is listened on. A listener whose `host` is a name rebinds when the machine
   * gets a new address.
   */
  listen(options: ListenOptions, onConnection: (socket: Socket) => void): Promise<Listener>;
  /**
   * Rejects with `NetError` (`ECONNREFUSED`, `ETIMEDOUT`, `EHOSTUNREACH`, `ENOTFOUND`). Nagle is off.
   * The socket closes with `ECONNRESET` when either machine gets a new address.
   */
  connect(options: ConnectOptions): Promise<Socket>;
  /**
   * Calls `onChange` within seconds each time that `host` resolves to another address, or this machine loses the
   * address from which it reaches `host`. It is meant for connections made by ZeroMQ or by a child process. If it is
   * absent, addresses never change.
   */
  readonly watchRoute?: ((host: string, onChange: (reason: string) => void) => Timer) | undefined;
  /**
   * Returns the account whose program listens at `host:port`, or null if nothing listens there or `host` is neither
   * `localhost` nor one of this machine's addresses. It is absent on systems other than Linux.
   */
  readonly findListenerAccount?: ((host: string, port: number) => Promise<ListenerAccount | null>) | undefined;
}

export interface ListenerAccount {
  /** The login name, or the uid as text if the account has no name. */
  readonly name: string;
  /** True if this process runs under the same account. */
  readonly isOwn: boolean;
}

export interface ListenOptions {
  readonly host?: string;
  readonly port: number;
  /** True means that the listener does not keep its process from exiting. Default: false. */
  readonly isBackground?: boolean;
  /**
   * The service that the port belongs to in a cluster's allow list. Default: none, so only sources that may use all
   * ports can connect.
   */
  readonly service?: ServiceName | undefined;
  /** True if every machine and account may connect. Default: false, so the port is private to this account. */
  readonly isPublic?: boolean;
  /** Called before a local connection is refused because its account is unknown, usually as it is already closed. */
  readonly onUnknownAccount?: () => void;
  /**
   * Builds the response for a client that is not on the allow list from the first bytes of its request, or returns null
   * if more bytes are needed. It must not throw. Default: the connection is closed without a response.
   */
  readonly explainRefusal?: (request: Buffer, refusal: Refusal) => Uint8Array | null;
  /** True means that `explainRefusal` is called at once, because clients wait for a greeting. Default: false. */
  readonly speaksFirst?: boolean;
  /** True if clients ignore an error for this request, so that the next one must be answered too. Default: never. */
  readonly isErrorIgnored?: ((request: Buffer) => boolean) | undefined;
}

export interface ConnectOptions {
  /** A name or an address. The real Runtime also takes a Unix socket's absolute path, and then ignores `port`. */
  readonly host: string;
  readonly port: number;
  readonly timeoutMs: number;
}

export interface Listener {
  readonly host: string;
  readonly port: number;
  /** Stops accepting connections. Established sockets stay open. */
  close(): Promise<void>;
}

export interface SocketHandlers {
  data(bytes: Uint8Array): void;
  /** The write buffer has emptied after `write` returned false. */
  drain?(): void;
  /** The peer has half-closed the connection. Without this handler, the socket closes its side too. */
  end?(): void;
  /**
   * The peer closed its side while this socket was paused; `end` follows the unread data. Called at most once per
   * pause.
   */
  peerClosed?(): void;
  /** Called exactly once, after all other handlers. `error` is absent after a normal close. */
  close(error?: NetError): void;
}

export interface Socket {
  readonly localAddress: string;
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** Set on an accepted connection if the account check has found that this account or root has opened it. */
  isOwner?: boolean;
  /** The number of bytes written but not yet passed to the operating system. */
  readonly bufferedBytes: number;
  /** Sets the handlers. Call it once, in the same event loop turn in which the socket was received. */
  handle(handlers: SocketHandlers): void;
  /**
   * Takes ownership of `bytes`. Returns false above the high-water mark; wait for `drain` then. Ignored after close.
   */
  write(bytes: Uint8Array): boolean;
  /** Stops `data` events until `resume` is called. */
  pause(): void;
  resume(): void;
  /** Sends what is buffered, then ends the stream (FIN). */
  end(): void;
  /** Closes the socket immediately, and discards buffered data. */
  destroy(): void;
}

export class NetError extends Error {
  override readonly name = "NetError";
  readonly code: string;
  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * Links carry whole messages: from many pushers to one puller, like ZeroMQ's PUSH and PULL, or requests and responses,
 * like its REQ and REP.
 */
export interface Links {
  /**
   * Receives frames at `tcp://host:port` (port `0` or `*` picks a free port) or `ipc://path`. Rejects with `NetError`
   * when the address is taken.
   */
  pull(address: string, onFrame: (frame: Uint8Array) => void): Promise<PullLink>;
  /** Opens a sending link. If the peer is unreachable, it keeps reconnecting until it is closed. */
  push(address: string): PushLink;
  /**
   * Serves encrypted requests one at a time at `tcp://host:port` (port `0` or `*` picks a free port). A client that
   * sends more than `maxBytes` in a frame is disconnected. Rejects with `NetError`.
   */
  reply(address: string, answer: RequestHandler, maxBytes: number): Promise<ReplyLink>;
  /** Opens a request link. If the server is unreachable, it keeps reconnecting until it is closed. */
  request(address: string, maxBytes: number): RequestLink;
}

/** Returns the response to a request. `from` is the client's address. */
export type RequestHandler = (request: Uint8Array, from: string) => Promise<Uint8Array>;

export interface ReplyLink {
  /** The address that clients connect to, with the port that was bound. */
  readonly address: string;
  close(): Promise<void>;
}

export interface RequestLink {
  /** Sends one request at a time. Returns null on timeout, in which case the request may or may not have arrived. */
  call(request: Uint8Array, timeoutMs: number): Promise<Uint8Array | null>;
  /** Closes the link. Pending calls resolve to null. */
  close(): Promise<void>;
}

export interface PullLink {
  /** The address that peers can push to, with the port that was bound. */
  readonly address: string;
  pause(): void;
  resume(): void;
  close(): Promise<void>;
}

export interface PushLink {
  readonly address: string;
  /**
   * Queues one frame; resolves when the link has room for the next one. One call at a time: the caller waits for the
   * promise before it sends again, so what a link holds is bounded by the link's own high-water mark. Frames that were
   * in flight when the peer died may be lost; none is delivered twice, none out of order.
   */
  send(frame: Uint8Array): Promise<void>;
  /** Closes the link. Frames still unsent after `lingerMs` (default 0) are dropped. */
  close(lingerMs?: number): Promise<void>;
}

export type OpenMode = "read" | "read-write" | "create" | "create-new" | "append";

export interface FileSystem {
  /** The folder for files that need not survive a reboot. */
  readonly temporaryDirectory: string;
  /**
   * `read` and `read-write` require an existing file; `create` creates or truncates it; `create-new` fails if it
   * exists; `append` creates it if needed and writes at the end. Rejects with `FsError` (`ENOENT`, `EISDIR`, `EACCES`,
   * `ENOSPC`, `EEXIST`).
   */
  open(path: string, mode: OpenMode): Promise<FileHandle>;
  readFile(path: string): Promise<Uint8Array>;
  /**
   * Writes a file, neither atomically nor durably; use `replaceFile` for that. `mode` is the permission bits of a new
   * file, before the umask.
   */
  writeFile(path: string, bytes: Uint8Array, mode?: number): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  /**
   * Creates a symbolic link at `path`. A relative `target` is resolved from the link's folder, and need not exist.
   * Rejects with `EEXIST`.
   */
  link(target: string, path: string): Promise<void>;
  /** Removes a file, or a folder recursively. A missing path is not an error. */
  remove(path: string): Promise<void>;
  /** Creates a folder and its parents if they are missing. `mode` is their permission bits, before the umask. */
  makeDirectory(path: string, mode?: number): Promise<void>;
  /** Returns the sorted names of a folder's entries. */
  list(path: string): Promise<string[]>;
  /** Returns null if the path does not exist. Rejects with `FsError` for other errors, such as `EACCES`. */
  stat(path: string): Promise<FileStat | null>;
  /** Returns the path without symbolic links, or null if it does not exist. */
  realPath(path: string): Promise<string | null>;
  /**
   * Rejects with `FsError` (`ENOENT`, `EACCES`, `EROFS`) unless this process may write to the file or folder.
   * Source: access(2), W_OK.
   */
  checkWritable(path: string): Promise<void>;
  /** Makes renames, creations and removals in this folder durable. */
  syncDirectory(path: string): Promise<void>;
  /**
   * Calls `onChange` with the name of a folder's entry that has changed, or with null if the name is unknown. Returns
   * null if the folder cannot be watched. Some drives report nothing, and the simulated world lacks this method.
   */
  watch?(folder: string, onChange: (name: string | null) => void): { close(): void } | null;
  /** Sets the permission bits of an existing file or folder. The simulated world lacks this method. */
  setMode?(path: string, mode: number): Promise<void>;
  /** Sees only the processes that this one may inspect, and only on Linux. The simulated world lacks this method. */
  isOpenForWriting?(path: string): Promise<boolean>;
}

export interface FileStat {
  readonly kind: "file" | "directory" | "other";
  readonly size: number;
  readonly modifiedMs: number;
  /** When the file was created. Where that isn't recorded, it is absent or the time of the inode's last change. */
  readonly createdMs?: number | undefined;
  /** The inode number, which identifies the file across renames. It may be reused after the file is deleted. */
  readonly inode: string;
  /** The permission bits, such as 0o755. Absent where there are none: on Windows, and in the simulated world. */
  readonly mode?: number;
  /** The numeric id of the owning account. Absent if `mode` is. */
  readonly ownerId?: number;
  /** True for a folder such as /tmp, in which only an entry's owner may rename or remove it. Absent if `mode` is. */
  readonly isSticky?: boolean;
}

export interface FileHandle {
  /** Returns the number of bytes read, or 0 at the end of the file. */
  read(into: Uint8Array, position: number): Promise<number>;
  /** Writes all bytes; in `append` mode `position` is ignored. */
  write(bytes: Uint8Array, position: number): Promise<void>;
  /** Contents and size are on stable storage when it resolves (fdatasync). */
  sync(): Promise<void>;
  truncate(size: number): Promise<void>;
  size(): Promise<number>;
  close(): Promise<void>;
}

export class FsError extends Error {
  override readonly name = "FsError";
  readonly code: string;
  readonly path: string;
  constructor(code: string, path: string, message: string) {
    super(message);
    this.code = code;
    this.path = path;
  }
}

/**
 * Databases of keys and values, both text, that outlive the process. Every rejection is a `StormLabError`:
 * `SL-DATABASE-ADDRESS`, `SL-DATABASE-UNREACHABLE` (it may work later), `SL-DATABASE-REFUSED` or `SL-DATABASE-CLOSED`.
 */
export interface Databases {
  /**
   * Opens `sqlite:/folder/file.db`, which is created if needed and is local to one machine, or
   * `redis://[user:password@]host[:port][/0]`, which must be compatible with Redis 6.0 or newer. Unless
   * `isExact`, Redis's usual port on loopback stands for the server that `findKnownServer` returns.
   */
  open(address: string, options?: { readonly isExact?: boolean }): Promise<Database>;
}

/**
 * A key-value database that several processes may share. Each process's calls run in order. If the database is
 * unreachable or locked, a call waits up to ten seconds and then rejects.
 */
export interface Database {
  /** Returns one value for each key, all read at the same moment; undefined where a key has none. */
  get(keys: readonly string[]): Promise<readonly (string | undefined)[]>;
  /**
   * Applies the changes atomically; undefined removes a key. The changes are durable when it resolves; a Redis needs
   * `appendonly yes` and `appendfsync always` for that. When it rejects with `SL-DATABASE-UNREACHABLE`, the changes may
   * have been made, or may still be made until a later call has resolved.
   */
  write(changes: ReadonlyMap<string, string | undefined>): Promise<void>;
  /**
   * An atomic compare-and-set: like `write`, but only if every key in `expected` has the given value (undefined means
   * absent). Otherwise changes nothing and resolves to false.
   */
  writeIf(
    expected: ReadonlyMap<string, string | undefined>,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<boolean>;
  /**
   * Returns all keys that begin with `prefix`, with their values, all read at the same moment. Redis must iterate over
   * its whole database for this, and may miss a key that another process adds meanwhile.
   */
  scan(prefix: string): Promise<ReadonlyMap<string, string>>;
  /**
   * Like `scan`, but returns a few thousand keys at a time. Pass null, and then the previous page's cursor. A key that
   * exists throughout the scan is returned at least once; Redis may repeat it.
   */
  scanPage(prefix: string, cursor: string | null): Promise<ScanPage>;
  /**
   * Runs SQL statements or Redis commands atomically, and returns the rows or the reply of each. If Redis rejects one
   * command, it may still execute the others; see `findRefusedStatements`. The simulated Redis supports no commands.
   */
  run(statements: readonly Statement[]): Promise<readonly unknown[]>;
  /** Closes after the calls that were made before it. Idempotent. */
  close(): Promise<void>;
}

export interface ScanPage {
  readonly texts: ReadonlyMap<string, string>;
  /** The cursor for the next page, or null if this is the last page. */
  readonly cursor: string | null;
}

/** A SQL statement with its `?` parameters, or a Redis command with its arguments. */
export type Statement = readonly [text: string, ...values: readonly (string | number | bigint | Uint8Array | null)[]];

export interface Processes {
  readonly pid: number;
  /** The variables that this process was started with; its children get them, too. */
  readonly environment: Readonly<Record<string, string>>;
  /** Starts a child process. The program name `storm-lab` refers to this program itself. */
  spawn(options: SpawnOptions): Promise<Child>;
  /** Whether a process with this id is running. */
  isAlive(pid: number): boolean;
  /**
   * Returns a token without whitespace that distinguishes a process from all others with the same pid, even across
   * reboots. Store it with the pid, and compare it before sending a signal. Returns null if the process is not running.
   */
  getIdentity(pid: number): string | null;
  /** Returns when the process started, in ms since 1970, or null if it is not running or the value is unavailable. */
  getStartMs(pid: number): number | null;
  /** Returns the process's total CPU time in ms, or null if it is not running or the value is unavailable. */
  getCpuMs(pid: number): number | null;
  /** Returns the process's resident memory in bytes, or null if it is not running or the value is unavailable. */
  getResidentBytes(pid: number): number | null;
  /** True for a process that SIGSTOP has paused. */
  isPaused(pid: number): boolean;
  /** Sends a signal. Returns false if the process does not exist. */
  signal(pid: number, signal: Signal): boolean;
  /** Handles a signal instead of terminating. A new handler replaces the previous handler for that signal. */
  onSignal(signal: "SIGTERM" | "SIGINT", handler: () => void): void;
  /** The channel to the process that spawned this one with `channel: true`; `null` when there is none. */
  parentChannel(): ParentChannel | null;
  /** This process's own standard input and output. Call it once: the caller owns them. */
  openStdio(): Pipe;
}

/**
 * Standard input and output as one stream of bytes: those of a child, seen by its parent, or those of this
 * process itself. `close` is called when both directions have ended.
 */
export type Pipe = Pick<Socket, "bufferedBytes" | "handle" | "write" | "pause" | "resume" | "end">;

export interface ParentChannel {
  /** Sends a message to the parent. Ignored after the parent has exited. */
  send(message: unknown): void;
  /** Sets the message handler. Messages that arrived earlier are buffered for it. */
  onMessage(handler: (message: unknown) => void): void;
  /** Sets whether this process keeps running when it has nothing to do but wait for a message. Initially false. */
  keepAlive?(isWaiting: boolean): void;
}

export type Signal = "SIGTERM" | "SIGKILL" | "SIGINT" | "SIGSTOP" | "SIGCONT";

export interface SpawnOptions {
  readonly program: string;
  readonly args: readonly string[];
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** False means that the child gets only the variables of `env`, and none of this process. Default true. */
  readonly inheritsEnv?: boolean;
  /** Whether to open a channel for structured messages (`Child.send`, `parentChannel`). Default: false. */
  readonly channel?: boolean;
  /**
   * Whether the child outlives its parent. By default it is killed even if the parent dies from SIGKILL, although a
   * program other than storm-lab then only sees end-of-file on stdin.
   */
  readonly detached?: boolean;
  /**
   * `small`: the process mostly waits, and should take little memory rather than run fast. `large`: it computes for
   * some seconds, and may take more memory for that. Applies only to storm-lab itself. Default `normal`.
   */
  readonly heap?: "small" | "normal" | "large";
  /** The limit of V8's heap in each thread. Applies only to storm-lab itself. Default: V8's own. */
  readonly heapMbMax?: number;
  /** The loopback port at which a worker of storm-lab is to wait for a debugger. Default: none. */
  readonly inspectorPort?: number;
  /**
   * Where the output goes: to this process's output (`inherit`, the default), to `onOutput` (`pipe`), or appended to
   * files. `terminal` also inherits stdin, for interactive programs. With `talk`, stdin and stdout are `Child.pipe` and
   * stderr goes to `onOutput`; the child has a lower priority and does not receive the terminal's Ctrl-C.
   */
  readonly output?: "inherit" | "terminal" | "pipe" | "talk" | { readonly stdout: string; readonly stderr: string };
  /** Only with output `terminal`: `onOutput` gets standard error. Default false. */
  readonly pipesErrors?: boolean;
  /** Keeps stdin open until `Child.sendInput`, or until this process exits. Not for output `talk`. Default: false. */
  readonly awaitsInput?: boolean;
  /**
   * Keeps a `talk` child in this process's session, because most kernels compare priorities only within a session. Set
   * it only if there is no terminal, or if the child ignores Ctrl-C. Default: false.
   */
  readonly inSession?: boolean;
}

export interface Child {
  readonly pid: number;
  /** Resolves when the process has exited. */
  readonly exited: Promise<ExitStatus>;
  signal(signal: Signal): void;
  /** Sends a message to a child spawned with `channel`. Ignored after the child has exited. */
  send(message: unknown): void;
  onMessage(handler: (message: unknown) => void): void;
  /** Writes the whole input of a child spawned with `awaitsInput`. Ignored after the child has exited. */
  sendInput?(text: string): void;
  /**
   * The child's stdin and stdout with output `talk`. Call `handle` in the same turn in which the child was returned.
   */
  readonly pipe: Pipe | null;
  /** Receives the output line by line, without newlines. Requires output `pipe` or `talk`. */
  onOutput(handler: (stream: "stdout" | "stderr", line: string) => void): void;
}

export interface ExitStatus {
  readonly code: number | null;
  readonly signal: string | null;
}

export type LogLevel = "trace" | "debug" | "info" | "warn" | "error";

export interface Log {
  /** Logs one line. `message` uses ZooKeeper's or Storm's wording where there is one, and `fields` has the values. */
  write(level: LogLevel, message: string, fields?: Readonly<Record<string, unknown>>): void;
  debug(message: string, fields?: Readonly<Record<string, unknown>>): void;
  info(message: string, fields?: Readonly<Record<string, unknown>>): void;
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
  error(message: string, fields?: Readonly<Record<string, unknown>>): void;
}
