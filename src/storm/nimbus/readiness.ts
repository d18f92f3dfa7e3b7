/** Delays incoming calls until nimbus has loaded its state. */

import type { Handlers } from "../../network/rpc/index.ts";
import { defineError, exitCodes, suggest } from "../../platform/base/index.ts";
import { Nimbus } from "../../platform/wire/thrift/index.ts";
import { type Runtime, withTimeout } from "../../runtime/index.ts";

/** All methods of nimbus, none optional. */
export type NimbusCalls = Required<Handlers<typeof Nimbus.methods>>;
type AnyHandler = (args: never, call: never) => unknown;

export class Readiness {
  readonly #runtime: Runtime;
  readonly #timeoutMs: number;
  readonly #ready = Promise.withResolvers<void>();
  #calls: Readonly<Record<string, AnyHandler>> | null = null;

  /** `timeoutMs` is how long a call may wait for nimbus to become ready. */
  constructor(runtime: Runtime, timeoutMs: number) {
    this.#runtime = runtime;
    this.#timeoutMs = timeoutMs;
  }

  set(calls: NimbusCalls): void {
    this.#calls = calls as Readonly<Record<string, AnyHandler>>;
    this.#ready.resolve();
  }

  /** Ends the waiting calls. Their connections must already be closed. */
  close(): void {
    this.#ready.resolve();
  }

  /** Returns proxy handlers that the server can use before the real handlers exist. */
  handlers(): Handlers<typeof Nimbus.methods> {
    const createHandler = (name: string) => (args: never, call: never) =>
      this.#calls === null
        ? this.#wait().then(() => this.#calls?.[name]?.(args, call))
        : this.#calls[name]?.(args, call);
    return Object.fromEntries(Object.keys(Nimbus.methods).map((name) => [name, createHandler(name)])) as Handlers<
      typeof Nimbus.methods
    >;
  }

  #wait(): Promise<void> {
    return withTimeout(this.#runtime.timers, this.#timeoutMs, this.#ready.promise, () => {
      throw notReadyError(this.#timeoutMs);
    });
  }
}

const notReadyError = defineError({
  code: "SL-NIMBUS-NOT-READY",
  meaning: {
    en: "Nimbus has started but is still waiting for ZooKeeper, which stores all of its data.",
    zh: "nimbus 已启动，但仍在等待 ZooKeeper（nimbus 的所有数据都保存在其中）。",
  },
  hint: suggest(
    {
      en: "run `{0}` to check whether a majority of the ZooKeeper servers are running, or `{1}` for more details",
      zh: "运行 `{0}` 检查是否有过半的 ZooKeeper 服务器在运行；运行 `{1}` 查看详情",
    },
    "storm-lab status",
    "storm-lab logs nimbus",
  ),
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: (timeoutMs: number) => ({
    what: {
      en: `nimbus is still starting after ${timeoutMs} ms and cannot respond yet`,
      zh: `nimbus 启动已超过 ${timeoutMs} ms，仍无法响应请求`,
    },
    why: {
      en: "nimbus is waiting for ZooKeeper, which stores all of its data",
      zh: "nimbus 正在等待 ZooKeeper，其所有数据都保存在 ZooKeeper 中",
    },
  }),
});
