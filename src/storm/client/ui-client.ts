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
  /** The value of `storm-lab.ui.token`. A daemon that other machines can reach requires it of all but its owner. */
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
      throw uiUnreachableError(this.url, `no response within ${this.#timeoutMs} ms`);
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
    en: "The UI daemon did not respond because it is not running, is busy or is frozen.",
    zh: "UI 守护进程无响应：未运行、正忙或已被冻结。",
  },
  hint: {
    en: "Run `storm-lab status` to check whether it is running, or `storm-lab start ui1` to start it.",
    zh: "运行 `storm-lab status` 查看其是否在运行，或运行 `storm-lab start ui1` 启动。",
  },
});

function uiUnreachableError(url: string, reason: string, cause?: unknown): StormLabError {
  return unreachableError({
    what: {
      en: `the UI daemon at ${url} is not responding: ${reason}`,
      zh: `${url} 上的 UI 守护进程无响应：${reason}`,
    },
    why: {
      en: "it is not running or is busy, or another program is using its port",
      zh: "UI 守护进程未运行、正忙，或端口被其他程序占用",
    },
    hint: suggest(
      {
        en: "run `{0}` to check whether it is running, or `{1}` to start it",
        zh: "运行 `{0}` 查看其是否在运行，或运行 `{1}` 启动",
      },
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
    en: "A command was stopped before the UI responded to its request.",
    zh: "命令在 UI 响应请求之前被中止。",
  },
  hint: { en: "run the command again", zh: "请重新运行此命令" },
  exitCode: exitCodes.interrupted,
  describe: (target: string) => ({
    what: {
      en: `the request for ${target} was cancelled before the UI responded`,
      zh: `请求 ${target} 在 UI 响应之前被取消`,
    },
    why: { en: "Ctrl-C was pressed, or the command was exiting", zh: "按下了 Ctrl-C，或命令正在退出" },
  }),
});

function notHttpError(url: string): StormLabError {
  return unreachableError({
    what: { en: `${url} is not a valid UI daemon address`, zh: `${url} 不是有效的 UI 守护进程地址` },
    why: { en: "the address must start with http:", zh: "地址必须以 http: 开头" },
    hint: suggest(
      { en: "run `{0}` to see the correct address", zh: "运行 `{0}` 查看正确的地址" },
      "storm-lab open --print",
    ),
    exitCode: exitCodes.usage,
  });
}

const uiRefusedError = defineError({
  code: "SL-UI-REFUSED",
  meaning: {
    en: "The UI daemon returned an error: there is no leader nimbus, the requested resource does not exist, or you do not have permission.",
    zh: "UI 守护进程返回了错误：nimbus 没有 leader、请求的对象不存在，或没有权限。",
  },
  hint: {
    en: "Check the reason in the response. See `storm-lab docs ui` for details on permissions.",
    zh: "请查看响应中给出的原因；权限规则见 `storm-lab docs ui`。",
  },
  exitCode: exitCodes.refused,
  describe: (status: number, target: string, text: string) => ({
    what: { en: `the UI daemon returned ${status} for ${target}`, zh: `UI 守护进程对 ${target} 返回了 ${status}` },
    why: parseErrorMessage(text) ?? { en: "the response did not include a reason", zh: "响应中未包含原因" },
    hint:
      status === 401 || status === 403
        ? suggest(
            { en: "see `{0}` for details on permissions", zh: "权限规则见 `{0}`" },
            'storm-lab docs "ui#access-control"',
          )
        : suggestCommand("storm-lab status"),
    retriable: status >= 500,
  }),
});
