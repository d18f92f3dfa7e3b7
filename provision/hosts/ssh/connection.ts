/** A connection to a host. A login may be slow, but a dead machine or link is noticed within seconds. */
import { findMax, isStormLabError, type StormLabError } from "../../../src/platform/base/index.ts";
import { pause, type Runtime, type Timer } from "../../../src/runtime/index.ts";
import {
  formatTarget,
  forwardFailedError,
  hostInterruptedError,
  hostLostError,
  hostUnreachableError,
  isProhibited,
} from "./errors.ts";
import { type AcceptHostKey, createHostVerifier, openHostKeyCheck } from "./host-keys.ts";
import { type Channel, type Client, type LoginTry, loadSshLibrary } from "./library.ts";
import { supportCertificates, watchIncoming } from "./library-internals.ts";
import { type AskSecret, prepareLogin } from "./login.ts";
import type { Target } from "./resolved-target.ts";
import { Sessions } from "./sessions.ts";

export interface Connection extends AsyncDisposable {
  /** The host's name in errors. */
  readonly name: string;
  readonly client: Client;
  /** Aborted when either side closes the connection. */
  readonly over: AbortSignal;
  readonly sessions: Sessions;
  /** Waits for `work`. Rejects with SL-HOST-LOST if the connection closes first. */
  hold<T>(work: Promise<T>): Promise<T>;
  /** Waits for `work`. Meanwhile, the host counts as lost only after it has been silent for `silenceSecs`. */
  tolerate<T>(silenceSecs: number, work: Promise<T>): Promise<T>;
}

export interface ConnectContext {
  readonly runtime: Runtime;
  /** The host's name in messages. */
  readonly name: string;
  /** Asks for passwords, and for passphrases of keys. */
  readonly askSecret: AskSecret;
  /** Called for a machine that was never seen before. */
  readonly acceptHostKey: AcceptHostKey;
  /** Aborts the attempt to connect. */
  readonly signal?: AbortSignal;
  /** The TCP connect timeout, after which the machine is considered down. Default: 10 s. */
  readonly offAfterMs?: number;
}

/** The default TCP connect timeout. */
const acceptTimeoutMs = 10_000;
/** The timeout for the SSH handshake. A forwarded port accepts connections even if its machine is down. */
const handshakeTimeoutMs = 20_000;
/**
 * The login timeout, excluding time spent at prompts. It equals sshd's `LoginGraceTime`, because with `UseDNS yes`,
 * sshd first waits for each unresponsive name server.
 */
const loginTimeoutMs = 120_000;
const keepaliveMs = 1000;
/** A host is lost if it sends nothing for this long, so that a command doesn't wait for a machine that is off. */
const silenceSecsMax = 3;
/** The port on which a host's own SSH server normally listens. */
const sshPort = 22;
const closeTimeoutMs = 1000;
const startsMax = 100;
const connectIntervalMs = 50;

export async function connect(context: ConnectContext, target: Target): Promise<Connection> {
  if (target.through === null) return connectOver(context, target, null);
  const jump = await connect({ ...context, name: formatTarget(target.through) }, target.through);
  try {
    return await connectOver(context, target, jump);
  } catch (error) {
    await jump[Symbol.asyncDispose]();
    throw error;
  }
}

async function connectOver(context: ConnectContext, target: Target, jump: Connection | null): Promise<Connection> {
  const { runtime, signal } = context;
  const library = await loadSshLibrary();
  const keys = await openHostKeyCheck(runtime, target, (key) => idleTimeout.hold(context.acceptHostKey(key)));
  const login = prepareLogin(library, runtime.fs, target, (secret) => idleTimeout.hold(context.askSecret(secret)));
  const client = new library.Client();
  const ready = Promise.withResolvers<void>();
  const failWith = (code: string) => (): void => fail(Object.assign(new Error("no answer"), { code }));
  const idleTimeout = createIdleTimeout(runtime, failWith("LOGIN_TIMEOUT"));
  const untaken = runtime.timers.after(context.offAfterMs ?? acceptTimeoutMs, failWith("ETIMEDOUT"));
  const over = new AbortController();
  const fail = (error: Error): void =>
    ready.reject(isStormLabError(error) ? error : describe(error, target, login.createRefusedError));
  client.on("connect", () => untaken.cancel());
  client.on("handshake", idleTimeout.beginLogin);
  // Ping once, so that the login timeout also covers sshd's session setup, which can be slow.
  client.on("ready", () => {
    client.setNoDelay(true);
    ping(client, ready.resolve);
  });
  // An unresponsive SSH agent is skipped, and other keys are tried.
  client.on("error", (error: Error & { level?: unknown }) => {
    if (error.level !== "agent") fail(error);
  });
  client.on("close", () => {
    over.abort();
    fail(new Error("the host closed it"));
  });
  // The promise may reject before anybody waits for it.
  ready.promise.catch(() => {});
  const onInterrupted = (): void => fail(hostInterruptedError(context.name));
  if (signal?.aborted === true) onInterrupted();
  signal?.addEventListener("abort", onInterrupted, { once: true });
  try {
    // Apply our own timeout, because the jump host may wait much longer for a machine that is off.
    const sock = jump === null ? null : await Promise.race([openTunnel(jump, target), ready.promise]);
    client.connect({
      ...(sock ? { sock } : { host: target.host, port: target.port }),
      username: target.user,
      readyTimeout: 0,
      algorithms: { serverHostKey: keys.algorithms },
      hostVerifier: createHostVerifier(keys, fail),
      authHandler: (accepted, _partly, next) => {
        // Passing `false` ends the login attempts.
        login.next(accepted).then(next as (attempt: LoginTry | false) => void, fail);
      },
    });
    supportCertificates(library, client);
    await ready.promise;
  } catch (error) {
    client.destroy();
    throw error;
  } finally {
    idleTimeout.end();
    untaken.cancel();
    signal?.removeEventListener("abort", onInterrupted);
  }
  return openConnection(context, client, over.signal, jump, keepAlive(runtime, client, over.signal));
}

/**
 * Pings the server by cancelling a port forwarding that does not exist. This has no effect, but requires a response.
 */
function ping(client: Client, onAnswer: () => void): void {
  try {
    client.unforwardIn("127.0.0.1", 1, () => onAnswer());
  } catch {
    // The library throws if the socket has ended.
    client.destroy();
  }
}

/**
 * Closes the connection when the host falls silent. Any byte counts, because a ping may wait behind an upload. The
 * library's own keepalive counts only answers, and could time out during a slow login. Returns the list of the longer
 * silences that are tolerated at the moment.
 */
function keepAlive({ timers }: Runtime, client: Client, over: AbortSignal): number[] {
  const tolerated: number[] = [];
  if (over.aborted) return tolerated;
  let silenceSecs = 0;
  watchIncoming(client, () => {
    silenceSecs = 0;
  });
  const timer = timers.every(keepaliveMs, () => {
    if (++silenceSecs > findMax(tolerated, silenceSecsMax)) client.destroy();
    else ping(client, () => {});
  });
  over.addEventListener("abort", () => timer.cancel(), { once: true });
  return tolerated;
}

function openConnection(
  { name, runtime }: ConnectContext,
  client: Client,
  over: AbortSignal,
  jump: Connection | null,
  tolerated: number[],
): Connection {
  return {
    name,
    client,
    over,
    sessions: new Sessions(runtime.timers),
    hold: async (work) => {
      const lost = Promise.withResolvers<never>();
      const onOver = (): void => lost.reject(hostLostError(name));
      if (over.aborted) onOver();
      over.addEventListener("abort", onOver, { once: true });
      try {
        return await Promise.race([work, lost.promise]);
      } finally {
        over.removeEventListener("abort", onOver);
      }
    },
    tolerate: async (silenceSecs, work) => {
      tolerated.push(silenceSecs);
      try {
        return await (jump?.tolerate(silenceSecs, work) ?? work);
      } finally {
        tolerated.splice(tolerated.indexOf(silenceSecs), 1);
      }
    },
    [Symbol.asyncDispose]: async () => {
      // `end` would wait forever for the peer if the link is dead.
      client.destroy();
      await pause(runtime.timers, closeTimeoutMs, over);
      await jump?.[Symbol.asyncDispose]();
    },
  };
}

/**
 * Opens a channel with retries, because a host at its session limit may briefly refuse new channels after one closes.
 */
export async function openChannel<T>(
  runtime: Runtime,
  connection: Connection,
  open: (client: Client, got: (error: Error | null | undefined, value: () => T) => void) => void,
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    if (connection.over.aborted) throw hostLostError(connection.name);
    const answer = Promise.withResolvers<{ value: T } | { refusal: Error }>();
    open(connection.client, (error, value) =>
      answer.resolve(error instanceof Error ? { refusal: error } : { value: value() }),
    );
    const answered = await connection.hold(answer.promise);
    if ("value" in answered) return answered.value;
    // Retry only if the server refused the channel, which the `reason` property indicates.
    if (attempt === startsMax || !("reason" in answered.refusal)) throw answered.refusal;
    for (const program of connection.sessions.running) program.onSessionRefused?.();
    await pause(runtime.timers, connectIntervalMs, connection.over);
  }
}

function openTunnel(jump: Connection, target: Target): Promise<Channel> {
  return forward(jump, target.host, target.port).catch((error: Error) => {
    throw isStormLabError(error) ? error : hostUnreachableError(target, error);
  });
}

/** Asks the host for a TCP connection. Rejects with NetError, SL-HOST-FORWARD and SL-HOST-LOST. */
export async function forward(connection: Connection, host: string, port: number): Promise<Channel> {
  const channel = await tryForward(connection, host, port);
  if (!(channel instanceof Error)) return channel;
  const isDisabled = isProhibited(channel) && (await prohibitsAll(connection));
  throw forwardFailedError(connection.name, `${host}:${port}`, channel, isDisabled);
}

/** OpenSSH before 7.5 also calls it prohibited if it can't resolve a name or has no route, so try a sure target. */
async function prohibitsAll(connection: Connection): Promise<boolean> {
  const channel = await tryForward(connection, "127.0.0.1", sshPort);
  if (channel instanceof Error) return isProhibited(channel);
  channel.destroy();
  return false;
}

function tryForward({ client, hold }: Connection, host: string, port: number): Promise<Channel | Error> {
  return hold(
    new Promise((resolve) => {
      client.forwardOut("127.0.0.1", 0, host, port, (error, channel) => resolve(error ?? channel));
    }),
  );
}

function describe(error: Error & { level?: unknown }, target: Target, refused: () => StormLabError): StormLabError {
  const isRefusal = error.level === "client-authentication" || /too many authentication/i.test(error.message);
  return isRefusal ? refused() : hostUnreachableError(target, error);
}

/** Creates a timeout for an unresponsive host. It is paused while the user is being prompted. */
function createIdleTimeout({ timers }: Runtime, onOver: () => void) {
  let isOver = false;
  const begin = (): Timer => timers.after(loginTimeoutMs, onOver);
  let timer = timers.after(handshakeTimeoutMs, onOver);
  const restart = (): void => {
    timer.cancel();
    if (!isOver) timer = begin();
  };
  return {
    beginLogin: restart,
    hold: async <T>(answer: Promise<T>): Promise<T> => {
      timer.cancel();
      try {
        return await answer;
      } finally {
        restart();
      }
    },
    end: (): void => {
      isOver = true;
      timer.cancel();
    },
  };
}
