/**
 * Calls the ui daemon: Storm's REST API, actions, logs, and event streams that reconnect automatically. Use it like
 * `await ui.get("cluster/summary")`.
 */

import {
  defineError,
  exitCodes,
  getErrorMessage,
  type StormLabError,
  suggest,
  suggestCommand,
  verbatim,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { HttpResponseHead } from "../../platform/wire/http/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { exchangeHttp, type HttpExchange } from "./http-exchange.ts";
import { subscribeToUiEvents, type UiEventStream, type UiStreamListener } from "./ui-event-stream.ts";
import type {
  UiComponent,
  UiCurves,
  UiGraph,
  UiNames,
  UiPipeline,
  UiResponses,
  UiResults,
  UiTopology,
  UiTopologyMetrics,
} from "./ui-responses.ts";

export interface UiClientOptions {
  readonly runtime: Runtime;
  /** The daemon's address, such as `http://127.0.0.1:8080`. */
  readonly url: string;
  /** The value of `storm-lab.ui.token`. A daemon that is reachable from other machines requires it for all changes. */
  readonly token?: string | null;
  /** The response timeout. Default: 10 s, because the daemon has to call nimbus. */
  readonly timeoutMs?: number;
}

export interface UiRequestOptions {
  readonly query?: Readonly<Record<string, string>>;
  /** Aborts the request, which then rejects with SL-UI-ABORTED. */
  readonly signal?: AbortSignal;
}

/** A part of a log. `start` and `size` are in bytes. */
export interface UiLogText {
  readonly text: string;
  readonly start: number;
  readonly size: number;
}

/** Limits the size of a response, which is buffered in memory. Real responses are smaller. */
const responseBytesMax = 32 * 1024 * 1024;
const usualTimeoutMs = 10_000;
const connectTimeoutMs = 3000;
/** The daemon sends data at least every 15 s, so a longer silence means that the connection is lost. */
const streamSilenceMs = 40_000;
const apiRoot = "/api/v1/";

export class UiClient {
  readonly url: string;
  readonly #runtime: Runtime;
  readonly #host: string;
  readonly #port: number;
  readonly #token: string | null;
  readonly #timeoutMs: number;

  constructor({ runtime, url, token = null, timeoutMs = usualTimeoutMs }: UiClientOptions) {
    const { protocol, hostname, port, origin } = new URL(url);
    if (protocol !== "http:") throw notHttpError(url);
    this.url = origin;
    this.#runtime = runtime;
    this.#host = hostname.replace(/^\[(.*)\]$/, "$1");
    this.#port = port === "" ? 80 : Number(port);
    this.#token = token;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Fetches a path under `/api/v1/`. Rejects with SL-UI-UNREACHABLE if the daemon does not respond, and with
   * SL-UI-REFUSED if it returns an error, for example because there is no leader nimbus.
   */
  async get<P extends keyof UiResponses>(path: P, options?: UiRequestOptions): Promise<UiResponses[P]> {
    return (await this.getPath(path, options)) as UiResponses[P];
  }

  getTopology(id: string, options?: UiRequestOptions): Promise<UiTopology> {
    return this.getPath(buildUiPath("topology", id), options) as Promise<UiTopology>;
  }

  getTopologyMetrics(id: string, options?: UiRequestOptions): Promise<UiTopologyMetrics> {
    return this.getPath(buildUiPath("storm-lab", "topology", id, "streams"), options) as Promise<UiTopologyMetrics>;
  }

  /** Fetches a topology's chart data by id or name. Returns null if no such topology has run within the last hour. */
  async getCurves(topology: string): Promise<UiCurves | null> {
    return (
      (await this.getPath(buildUiPath("storm-lab", "topology", topology, "curves"))) as { curves: UiCurves | null }
    ).curves;
  }

  getResults(id: string, options?: UiRequestOptions): Promise<UiResults> {
    return this.getPath(buildUiPath("storm-lab", "topology", id, "results"), options) as Promise<UiResults>;
  }

  getPipeline(id: string, options?: UiRequestOptions): Promise<UiPipeline> {
    return this.getPath(buildUiPath("storm-lab", "topology", id, "pipeline"), options) as Promise<UiPipeline>;
  }

  /** The readable names of a topology's components. Rejects like `get`. */
  getNames(id: string, options?: UiRequestOptions): Promise<UiNames> {
    return this.getPath(buildUiPath("storm-lab", "topology", id, "names"), options) as Promise<UiNames>;
  }

  getGraph(id: string, options?: UiRequestOptions): Promise<UiGraph> {
    return this.getPath(buildUiPath("topology", id, "visualization"), options) as Promise<UiGraph>;
  }

  getComponent(id: string, component: string, options?: UiRequestOptions): Promise<UiComponent> {
    return this.getPath(buildUiPath("topology", id, "component", component), options) as Promise<UiComponent>;
  }

  /** Works like `get` for any path. Each part of the path must be percent-encoded (`buildUiPath`). */
  async getPath(path: string, { query = {}, signal }: UiRequestOptions = {}): Promise<unknown> {
    return JSON.parse((await this.#exchange("GET", buildTarget(path, query), { signal })).text);
  }

  /** Sends a POST request, such as `cluster.ui.post("topology/ID/kill/0")` in a teacher's lab. Rejects like `get`. */
  async post(path: string, body?: unknown, { signal }: UiRequestOptions = {}): Promise<unknown> {
    const sent = body === undefined ? {} : { body: JSON.stringify(body) };
    return JSON.parse((await this.#exchange("POST", buildTarget(path, {}), { ...sent, signal })).text);
  }

  /** Fetches a part of a log. The query accepts `file`, `host`, `start`, `length` and `grep`. Rejects like `get`. */
  async log(path: "log" | "daemonlog", { query = {}, signal }: UiRequestOptions): Promise<UiLogText> {
    const { text, head } = await this.#exchange("GET", buildTarget(path, query), { signal });
    const getNumberHeader = (name: string) => Number(head.headers.get(name) ?? 0);
    return { text, start: getNumberHeader("x-log-start"), size: getNumberHeader("x-log-size") };
  }

  /**
   * Subscribes to the server-sent events of `events` or `storm-lab/znode-changes`. After a disconnect, the stream
   * reconnects and resumes after the last event id, until it is stopped.
   */
  subscribe(path: string, listener: UiStreamListener, query: Readonly<Record<string, string>> = {}): UiEventStream {
    const { signal, ...exchange } = this.#request("GET", buildTarget(path, query), {});
    return subscribeToUiEvents(this.#runtime, { ...exchange, silenceMs: streamSilenceMs }, listener);
  }

  async #exchange(
    method: "GET" | "POST",
    target: string,
    given: { readonly body?: string; readonly signal: AbortSignal | undefined },
  ): Promise<{ readonly head: HttpResponseHead; readonly text: string }> {
    const { timers } = this.#runtime;
    const ended = new AbortController();
    const timer = timers.after(this.#timeoutMs, () => ended.abort());
    const abort = (): void => ended.abort();
    given.signal?.addEventListener("abort", abort, { once: true });
    if (given.signal?.aborted === true) abort();
    let answered: HttpResponseHead | null = null;
    const pieces: Uint8Array[] = [];
    let bytes = 0;
    try {
      await exchangeHttp(this.#runtime, {
        ...this.#request(method, target, { ...given, signal: ended.signal }),
        onHead: (head) => {
          answered = head;
        },
        onBody: (piece) => {
          bytes += piece.length;
          if (bytes > responseBytesMax) throw new Error(`the response has more than ${responseBytesMax} bytes`);
          pieces.push(piece);
        },
      });
    } catch (error) {
      throw uiUnreachableError(this.url, getErrorMessage(error), error);
    } finally {
      timer.cancel();
      given.signal?.removeEventListener("abort", abort);
    }
    if (given.signal?.aborted === true) throw requestAbortedError(target);
    const head = answered as HttpResponseHead | null;
    if (ended.signal.aborted || head === null)
      throw uiUnreachableError(this.url, `no answer within ${this.#timeoutMs} ms`);
    const text = Buffer.concat(pieces).toString("utf8");
    if (head.status !== 200) throw uiRefusedError(head.status, target, text);
    return { head, text };
  }

  #request(
    method: "GET" | "POST",
    target: string,
    { body, signal }: { readonly body?: string; readonly signal?: AbortSignal | undefined },
  ): Omit<HttpExchange, "onHead" | "onBody"> {
    const needsToken = method === "POST" && this.#token !== null;
    return {
      host: this.#host,
      port: this.#port,
      method,
      target,
      headers: {
        ...(needsToken ? { Authorization: `Bearer ${this.#token}` } : {}),
        ...(body === undefined ? {} : { "Content-Type": "application/json" }),
      },
      connectTimeoutMs: Math.min(connectTimeoutMs, this.#timeoutMs),
      silenceMs: this.#timeoutMs,
      ...(body === undefined ? {} : { body }),
      ...(signal === undefined ? {} : { signal }),
    };
  }
}

/** Joins parts to a path and percent-encodes each: `buildUiPath("topology", id)`. */
export function buildUiPath(...parts: readonly string[]): string {
  return parts.map(encodeURIComponent).join("/");
}

function buildTarget(path: string, query: Readonly<Record<string, string>>): string {
  const queryString = new URLSearchParams(query).toString();
  return `${apiRoot}${path}${queryString === "" ? "" : `?${queryString}`}`;
}

const unreachableError = defineError({
  code: "SL-UI-UNREACHABLE",
  meaning: {
    en: "The ui daemon did not answer: none runs there, or it is busy or frozen.",
    zh: "UI 守护进程没有应答：它没有运行、太忙，或被冻结了。",
  },
  hint: {
    en: "`storm-lab status` shows whether it runs, `storm-lab start ui1` starts it.",
    zh: "storm-lab status 显示它是否在运行，storm-lab start ui1 启动它。",
  },
});

function uiUnreachableError(url: string, reason: string, cause?: unknown): StormLabError {
  return unreachableError({
    what: { en: `the ui daemon at ${url} does not answer: ${reason}`, zh: `${url} 的 ui 守护进程没有应答：${reason}` },
    why: {
      en: "it is not running or is busy, or another program uses its port",
      zh: "它没有运行、正忙，或者端口被另一个程序占用",
    },
    hint: suggest(
      { en: "{0}   shows whether it runs; {1}   starts it", zh: "{0}   显示它是否在运行；{1}   启动它" },
      "storm-lab status",
      "storm-lab start ui1",
    ),
    exitCode: exitCodes.noCluster,
    retriable: true,
    cause,
  });
}

function parseErrorMessage(text: string): Text | null {
  try {
    const parsed: unknown = JSON.parse(text);
    const message =
      typeof parsed === "object" && parsed !== null && "errorMessage" in parsed ? parsed.errorMessage : null;
    return typeof message === "string" ? verbatim(message) : null;
  } catch {
    return null;
  }
}

const requestAbortedError = defineError({
  code: "SL-UI-ABORTED",
  meaning: {
    en: "A command was stopped before the UI answered its request.",
    zh: "UI 还没有回答请求，命令就被中止了。",
  },
  hint: { en: "run the same command again", zh: "再运行一次同样的命令" },
  exitCode: exitCodes.interrupted,
  describe: (target: string) => ({
    what: {
      en: `the request ${target} was cancelled before the UI answered`,
      zh: `UI 还没回答，请求 ${target} 就被取消了`,
    },
    why: { en: "somebody pressed Ctrl-C, or the command was ending", zh: "有人按了 Ctrl-C，或者命令正在结束" },
  }),
});

function notHttpError(url: string): StormLabError {
  return unreachableError({
    what: { en: `${url} is not an address of a ui daemon`, zh: `${url} 不是 ui 守护进程的地址` },
    why: { en: "the address must begin with http:", zh: "地址必须以 http: 开头" },
    hint: suggest({ en: "{0}   shows the right address", zh: "{0}   显示正确的地址" }, "storm-lab open --print"),
    exitCode: exitCodes.usage,
  });
}

const uiRefusedError = defineError({
  code: "SL-UI-REFUSED",
  meaning: {
    en:
      "The ui daemon answered with an error: no nimbus is the leader, the thing you asked for does not exist, " +
      "or you lack the permission.",
    zh: "UI 守护进程返回了错误：nimbus 没有 leader、请求的对象不存在，或没有权限。",
  },
  hint: {
    en: "Read the reason in the response. `storm-lab docs ui` explains the permissions.",
    zh: "请看返回的原因；权限规则见 storm-lab docs ui。",
  },
  exitCode: exitCodes.refused,
  describe: (status: number, target: string, text: string) => ({
    what: { en: `the ui daemon answers ${status} to ${target}`, zh: `ui 守护进程对 ${target} 的回答是 ${status}` },
    why: parseErrorMessage(text) ?? { en: "the response contains no reason", zh: "它没有说明原因" },
    hint:
      status === 401 || status === 403
        ? suggest(
            { en: "{0}   explains the permissions", zh: "{0}   说明谁可以访问" },
            'storm-lab docs "ui#who-may-ask"',
          )
        : suggestCommand("storm-lab status"),
    retriable: status >= 500,
  }),
});
