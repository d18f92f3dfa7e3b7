/**
 * The interface through which the world reaches every daemon: time, timers, randomness, sockets, message links,
 * files, processes, threads and the log. `real` is Node; `simulated` is virtual time and a seeded network, disk and
 * process table. A daemon cannot tell which it was given.
 */
import type { ServiceName } from "./access/allow-list.ts";
import type { Refusal } from "./access/refusal.ts";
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
  /** Never goes back; fractions of a millisecond count. For durations and deadlines. */
  monotonicMs(): number;
}

export interface Timer {
  /** Idempotent; after it returns the callback never runs. */
  cancel(): void;
}

export interface Timers {
  /**
   * `waitFor` and `stretchTimeout` multiply timeouts by it; the timers themselves do not.
   * The default is 1, as in virtual time.
   */
  readonly timeoutFactor?: number;
  after(delayMs: number, callback: () => void): Timer;
  /** First call after one period. A call that comes late does not make the next ones bunch up. */
  every(periodMs: number, callback: () => void): Timer;
  /** Runs after the I/O that is already waiting has been served; costs no delay. */
  soon(callback: () => void): void;
}

export interface Random {
  /** 0 … 2³²−1. */
  uint32(): number;
  /** 0 ≤ x < 1. */
  float(): number;
  /** 0 ≤ x < `bound`, `bound` ≤ 2³². */
  below(bound: number): number;
  bytes(count: number): Uint8Array;
}

/** TCP. */
export interface Net {
  /**
   * Port 0 picks a free one. Rejects with `NetError` (`EADDRINUSE`, `EACCES`, `EADDRNOTAVAIL`).
   * Without `host` every address of the machine, IPv4 and IPv6, is listened on.
   * A listener whose `host` is a name follows the name when the machine gets a new address.
   */
  listen(options: ListenOptions, onConnection: (socket: Socket) => void): Promise<Listener>;
  /**
   * Rejects with `NetError` (`ECONNREFUSED`, `ETIMEDOUT`, `EHOSTUNREACH`, `ENOTFOUND`). Nagle is off.
   * The socket closes with `ECONNRESET` when either machine gets a new address.
   */
  connect(options: ConnectOptions): Promise<Socket>;
  /**
   * Calls `onChange` within seconds each time that `host` resolves to another address, or this machine loses the
   * address from which it reaches `host`. It serves connections that others make, such as ZeroMQ or a child process.
   * If it is absent, addresses never change.
   */
  readonly watchRoute?: ((host: string, onChange: (reason: string) => void) => Timer) | undefined;
}

export interface ListenOptions {
  readonly host?: string;
  readonly port: number;
  /** True means that the listener does not keep its process from ending. Default: false. */
  readonly isBackground?: boolean;
  /**
   * The service that the port belongs to in a cluster's allow list.
   * Default: none, so only entries for all ports open it.
   */
  readonly service?: ServiceName | undefined;
  /** True means that no entry of the allow list opens the port: only the cluster's hosts connect. Default: false. */
  readonly isForHostsOnly?: boolean;
  /**
   * Returns the answer for a client that is not on the allow list, from its request's first bytes.
   * Null means that more bytes are needed. It must not throw. Default: the connection is closed without an answer.
   */
  readonly explainRefusal?: (request: Buffer, refusal: Refusal) => Uint8Array | null;
}

export interface ConnectOptions {
  readonly host: string;
  readonly port: number;
  readonly timeoutMs: number;
}

export interface Listener {
  readonly host: string;
  readonly port: number;
  /** Stops accepting; established sockets live on. */
  close(): Promise<void>;
}

export interface SocketHandlers {
  data(bytes: Uint8Array): void;
  /** The write buffer has emptied after `write` returned false. */
  drain?(): void;
  /** The peer will send no more. Without this handler the socket is ended in answer. */
  end?(): void;
  /**
   * The peer has closed its side while this side is paused: what it sent is unread, and `end` comes behind it.
   * At most once a pause.
   */
  peerClosed?(): void;
  /** Exactly once, last; `error` is absent after an orderly close. */
  close(error?: NetError): void;
}

export interface Socket {
  readonly localAddress: string;
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** Bytes written that the operating system has not taken. */
  readonly bufferedBytes: number;
  /** Once, in the same turn in which the socket was received. */
  handle(handlers: SocketHandlers): void;
  /**
   * The bytes belong to the socket from here on. Returns false if the buffer is above its mark, wait for `drain`.
   * Ignored after close.
   */
  write(bytes: Uint8Array): boolean;
  /** Stop and go on delivering `data`. */
  pause(): void;
  resume(): void;
  /** Sends what is buffered, then ends the stream (FIN). */
  end(): void;
  /** Closes at once; what is buffered is lost. */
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
 * Links carry whole messages: from many pushers to one puller, like ZeroMQ's PUSH and PULL, or questions and their
 * answers, like its REQ and REP.
 */
export interface Links {
  /**
   * `tcp://host:port` (port `0` or `*`: a free one) or `ipc://path`. Rejects with `NetError` when the address is taken.
   */
  pull(address: string, onFrame: (frame: Uint8Array) => void): Promise<PullLink>;
  /** Never fails because the peer is away: it connects, and connects again, until closed. */
  push(address: string): PushLink;
  /**
   * Answers questions, one after the other, whoever asks. `tcp://host:port` only (port `0` or `*`: a free one);
   * rejects with `NetError`. Whoever sends a frame above `maxBytes` is cut off.
   */
  reply(address: string, answer: RequestHandler, maxBytes: number): Promise<ReplyLink>;
  /** Never fails because the other side is away: it connects, and connects again, until closed. */
  request(address: string, maxBytes: number): RequestLink;
}

/** `from` is the address of the asker. */
export type RequestHandler = (question: Uint8Array, from: string) => Promise<Uint8Array>;

export interface ReplyLink {
  /** The address that can be asked, with the port that was bound. */
  readonly address: string;
  close(): Promise<void>;
}

export interface RequestLink {
  /**
   * Asks one question at a time. Returns null if no answer came within `timeoutMs`; whether the
   * question arrived is unknown.
   */
  call(question: Uint8Array, timeoutMs: number): Promise<Uint8Array | null>;
  /** Open questions are answered with null. */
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
   * Takes one frame; resolves when the link has room for the next one. One call at a time: the caller waits for
   * the promise before it sends again, so what a link holds is bounded by the link's own high-water mark.
   * Frames that were in flight when the peer died may be lost; none is delivered twice, none out of order.
   */
  send(frame: Uint8Array): Promise<void>;
  /** What has not left after `lingerMs` (default 0) is dropped. */
  close(lingerMs?: number): Promise<void>;
}

export type OpenMode = "read" | "read-write" | "create" | "create-new" | "append";

export interface FileSystem {
  /** For files that nobody needs after a restart of the machine. */
  readonly temporaryDirectory: string;
  /**
   * `read` and `read-write` need the file; `create` makes or empties it; `create-new` fails with `EEXIST`;
   * `append` makes it if needed and writes at the end.
   * Rejects with `FsError` (`ENOENT`, `EISDIR`, `EACCES`, `ENOSPC`, `EEXIST`).
   */
  open(path: string, mode: OpenMode): Promise<FileHandle>;
  readFile(path: string): Promise<Uint8Array>;
  /**
   * Not atomic and not synced: see `replaceFile` of base for that.
   * `mode`: the permission bits of a new file, before the umask.
   */
  writeFile(path: string, bytes: Uint8Array, mode?: number): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  /**
   * Makes a symbolic link at `path`. A relative `target` counts from the link's folder, and need not exist.
   * Rejects with `EEXIST`.
   */
  link(target: string, path: string): Promise<void>;
  /** A file, or a folder with all that is in it; nothing there is not an error. */
  remove(path: string): Promise<void>;
  /**
   * Makes the folder and its parents. An existing folder is no error.
   * `mode`: the permission bits of new folders, before the umask.
   */
  makeDirectory(path: string, mode?: number): Promise<void>;
  /** Names, sorted. */
  list(path: string): Promise<string[]>;
  /** Returns null when nothing is there. Rejects with `FsError` if that cannot be known, such as `EACCES`. */
  stat(path: string): Promise<FileStat | null>;
  /** Returns the path without symbolic links, or null when nothing is there. */
  realPath(path: string): Promise<string | null>;
  /**
   * Rejects with `FsError` (`ENOENT`, `EACCES`, `EROFS`) unless this process may write to the file or folder.
   * Source: access(2), W_OK.
   */
  checkWritable(path: string): Promise<void>;
  /** Makes renames, creations and removals in this folder durable. */
  syncDirectory(path: string): Promise<void>;
}

export interface FileStat {
  readonly kind: "file" | "directory" | "other";
  readonly size: number;
  readonly modifiedMs: number;
  /**
   * The number that tells the file from all others on its file system, whatever its name is.
   * A new file may get the number of a removed one.
   */
  readonly inode: string;
  /** The permission bits, such as 0o755. Absent where there are none: on Windows, and in the simulated world. */
  readonly mode?: number;
}

export interface FileHandle {
  /** Bytes read, 0 at the end. */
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
 * `SL-DATABASE-ADDRESS`, `SL-DATABASE-AWAY` (it may work later), `SL-DATABASE-REFUSED` or `SL-DATABASE-CLOSED`.
 */
export interface Databases {
  /**
   * `sqlite:/folder/file.db`, made if needed with its folder, for the processes of one machine; or
   * `redis://[user:password@]host[:port][/0]`, Redis 6.0 or newer, or one that speaks like it.
   */
  open(address: string): Promise<Database>;
}

/**
 * Several processes may open the same database. The calls of one process are done in their order.
 * While the database is away, or another process holds it, a call waits up to ten seconds; then it rejects.
 */
export interface Database {
  /** Returns one value for each key, all read at the same moment; undefined where a key has none. */
  get(keys: readonly string[]): Promise<readonly (string | undefined)[]>;
  /**
   * Makes all changes or none; undefined removes a key. The changes are durable when it resolves;
   * a Redis needs `appendonly yes` and `appendfsync always` for that. When it rejects with `SL-DATABASE-AWAY`,
   * the changes may have been made, or may still be made until a later call has resolved.
   */
  write(changes: ReadonlyMap<string, string | undefined>): Promise<void>;
  /**
   * Like `write`, but only if each key of `expected` has that value at the same moment; undefined stands for no value.
   * Resolves to false if one has another, and then changes nothing.
   */
  writeIf(
    expected: ReadonlyMap<string, string | undefined>,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<boolean>;
  /**
   * Returns all keys that begin with `prefix`, with their values, all read at the same moment. A Redis looks at every
   * key of its numbered database for that, and may miss a key that another process adds meanwhile.
   */
  scan(prefix: string): Promise<ReadonlyMap<string, string>>;
  /**
   * Like `scan`, for a few thousand keys at a time. `cursor` is null at first, and then that of the page before.
   * A key that stays meanwhile comes at least once; a Redis may repeat it.
   */
  scanPage(prefix: string, cursor: string | null): Promise<ScanPage>;
  /**
   * Runs statements in the database's own language, for data that other programs read there.
   * All or none are done, as with `write`; but a Redis that refuses one command may still do the others, which
   * `findRefusedStatements` reads from the error. Returns one result for each: the rows of SQLite, the reply of Redis.
   * A simulated Redis knows no commands.
   */
  run(statements: readonly Statement[]): Promise<readonly unknown[]>;
  /** Closes after the calls that were made before it. Idempotent. */
  close(): Promise<void>;
}

export interface ScanPage {
  readonly texts: ReadonlyMap<string, string>;
  /** Null means that this is the last page. */
  readonly cursor: string | null;
}

/** SQL and the values of its question marks, or a command of Redis and its arguments. */
export type Statement = readonly [text: string, ...values: readonly (string | number | bigint | Uint8Array | null)[]];

export interface Processes {
  readonly pid: number;
  /** The variables that this process was started with; its children get them, too. */
  readonly environment: Readonly<Record<string, string>>;
  /** `program` `storm-lab` is this program itself; anything else is an executable. */
  spawn(options: SpawnOptions): Promise<Child>;
  /** Whether a process with this id lives. */
  isAlive(pid: number): boolean;
  /**
   * Returns what tells this process from every other that had or will have its id, even after a restart of the machine.
   * Record it beside the id, and compare it before you send a signal. Null when no such process runs.
   * It is one line without spaces.
   */
  getIdentity(pid: number): string | null;
  /**
   * Processor time that the process has used since its start, in ms.
   * Null when it does not run or the system does not tell.
   */
  getCpuMs(pid: number): number | null;
  /** Memory that the process holds, in bytes. Null when it does not run or the system does not tell. */
  getResidentBytes(pid: number): number | null;
  /** True for a process that SIGSTOP has paused. */
  isPaused(pid: number): boolean;
  /** False when there is no such process. */
  signal(pid: number, signal: Signal): boolean;
  /**
   * Runs instead of what the signal does to a process by default (its death).
   * One handler a signal; the last one counts.
   */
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
  /** Ignored after the parent's end. */
  send(message: unknown): void;
  /** Messages that came before the first handler are kept for it. */
  onMessage(handler: (message: unknown) => void): void;
}

export type Signal = "SIGTERM" | "SIGKILL" | "SIGINT" | "SIGSTOP" | "SIGCONT";

export interface SpawnOptions {
  readonly program: string;
  readonly args: readonly string[];
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** False means that the child gets only the variables of `env`, and none of this process. Default true. */
  readonly inheritsEnv?: boolean;
  /** Messages as structured data between parent and child (`Child.send`, `parentChannel`). Default false. */
  readonly channel?: boolean;
  /**
   * Lives on when its parent ends. Default false: it is killed with the parent, even one that dies by SIGKILL.
   * A program that is not storm-lab itself only sees the end of its standard input then.
   */
  readonly detached?: boolean;
  /**
   * `small`: the process mostly waits, and should take little memory rather than run fast.
   * `large`: it computes for some seconds, and may take more memory for that.
   * Only storm-lab itself heeds it. Default `normal`.
   */
  readonly heap?: "small" | "normal" | "large";
  /** The limit of V8's heap in each thread. Only storm-lab itself heeds it. Default: V8's own. */
  readonly heapMbMax?: number;
  /** The process first waits for a debugger at this port of loopback. Only storm-lab itself heeds it. Default: none. */
  readonly inspectorPort?: number;
  /**
   * Where the output goes: to files (appended), to `onOutput`, or to this process's own output.
   * `terminal`: to this process's own output, and the child reads this process's input,
   * for a program that a person uses. `talk`: input and output are `Child.pipe`, `onOutput` gets standard error,
   * Ctrl-C in the terminal does not reach the child, and this process has the processor first. Default "inherit".
   */
  readonly output?: "inherit" | "terminal" | "pipe" | "talk" | { readonly stdout: string; readonly stderr: string };
  /** Only with output `terminal`: `onOutput` gets standard error. Default false. */
  readonly pipesErrors?: boolean;
  /**
   * Only with output `talk`: the child stays in this process's session. Set it only where that session has no
   * terminal, or the child ignores Ctrl-C. Most kernels compare priorities only within a session. Default false.
   */
  readonly inSession?: boolean;
}

export interface Child {
  readonly pid: number;
  /** Resolves once, when the process has ended. */
  readonly exited: Promise<ExitStatus>;
  signal(signal: Signal): void;
  /** Only with `channel`; ignored after the end. */
  send(message: unknown): void;
  onMessage(handler: (message: unknown) => void): void;
  /** Only with output `talk`. Call `handle` in the turn in which the child was returned. */
  readonly pipe: Pipe | null;
  /** Only with output `pipe` or `talk`: whole lines, without their end. */
  onOutput(handler: (stream: "stdout" | "stderr", line: string) => void): void;
}

export interface ExitStatus {
  readonly code: number | null;
  readonly signal: string | null;
}

export type LogLevel = "trace" | "debug" | "info" | "warn" | "error";

export interface Log {
  /**
   * One line; `message` says it in words (ZooKeeper's and Storm's own where they have them), `fields` carry the values.
   */
  write(level: LogLevel, message: string, fields?: Readonly<Record<string, unknown>>): void;
  debug(message: string, fields?: Readonly<Record<string, unknown>>): void;
  info(message: string, fields?: Readonly<Record<string, unknown>>): void;
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
  error(message: string, fields?: Readonly<Record<string, unknown>>): void;
}
