/**
 * The typed channel between a parent and its child, which is a process or a thread.
 * An interface lists the methods of each end. A call waits for the method's result, and an event does not.
 * Arguments and results are structured copies, and arrive in their order.
 */
import { isRecord, isStormLabError } from "../../platform/base/index.ts";
import type { ParentChannel } from "../runtime.ts";
import { toShortageError } from "../shortage.ts";
import { type Thrown, thrownFromData, thrownToData } from "./thrown.ts";

export type Calls<Remote> = {
  readonly [Name in keyof Remote]: Remote[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never;
};

export type Notifier<Remote> = {
  readonly [Name in keyof Remote]: Remote[Name] extends (...args: infer Args) => unknown
    ? (...args: Args) => void
    : never;
};

type Message =
  | { readonly stormLab: "event"; readonly method: string; readonly args: readonly unknown[] }
  | { readonly stormLab: "call"; readonly id: number; readonly method: string; readonly args: readonly unknown[] }
  | { readonly stormLab: "result"; readonly id: number; readonly value: unknown }
  | { readonly stormLab: "error"; readonly id: number; readonly thrown: Thrown };

/** One end of a channel. `Remote` has the methods of the other end, and `Local` the methods of this end. */
export class Channel<Remote, Local extends object> {
  /** A call rejects with what the method throws, or with the reason of `close`. It has no time limit of its own. */
  readonly call = createProxy<Calls<Remote>>((method, args) => this.#call(method, args));
  /** Sends an event at once, so it also works in code that blocks the event loop. */
  readonly notify: Notifier<Remote>;
  readonly #port: ParentChannel;
  readonly #pending = new Map<number, PromiseWithResolvers<unknown>>();
  #lastId = 0;
  #closed: { readonly reason: unknown } | null = null;

  constructor(port: ParentChannel) {
    this.#port = port;
    this.notify = createNotifier(() => [port]);
  }

  /**
   * Starts receiving calls, events and results. `onError` receives errors from event handlers; by default they are
   * uncaught.
   */
  listen(handlers: Local, onError: (thrown: unknown) => void = rethrow): void {
    this.#port.onMessage((received) => {
      // The user's code can send messages of its own, which are ignored.
      if (!isRecord(received)) return;
      const message = received as Message;
      switch (message.stormLab) {
        case "event":
          return invoke(handlers, message, () => {}, onError);
        case "call":
          return this.#answer(handlers, message);
        case "result":
          return this.#takePending(message.id)?.resolve(message.value);
        case "error":
          return this.#takePending(message.id)?.reject(thrownFromData(message.thrown));
      }
    });
  }

  /** Rejects all pending calls, and drops their results if they arrive later. */
  rejectCalls(reason: unknown): void {
    for (const id of this.#pending.keys()) this.#takePending(id)?.reject(reason);
  }

  /** Rejects all pending and future calls. Events that are in flight are still delivered. */
  close(reason: unknown): void {
    this.#closed ??= { reason };
    this.rejectCalls(reason);
  }

  async #call(method: string, args: readonly unknown[]): Promise<unknown> {
    if (this.#closed !== null) throw this.#closed.reason;
    const id = ++this.#lastId;
    this.#send({ stormLab: "call", id, method, args });
    const result = Promise.withResolvers<unknown>();
    this.#pending.set(id, result);
    this.#port.keepAlive?.(true);
    return result.promise;
  }

  #answer(handlers: Local, message: Extract<Message, { stormLab: "call" }>): void {
    const { id } = message;
    const sendError = (thrown: unknown): void => {
      // Detect a full disk here, because a system error loses its code when it is copied to the other end.
      const error = isStormLabError(thrown) ? thrown : (toShortageError(thrown) ?? thrown);
      this.#send({ stormLab: "error", id, thrown: thrownToData(error) });
    };
    invoke(handlers, message, (value) => this.#send({ stormLab: "result", id, value }), sendError);
  }

  #takePending(id: number): PromiseWithResolvers<unknown> | undefined {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    this.#port.keepAlive?.(this.#pending.size > 0);
    return pending;
  }

  #send(message: Message): void {
    this.#port.send(message);
  }
}

/** Creates a notifier that broadcasts each event to the ports that `listPorts` currently returns. */
export function createNotifier<Remote>(listPorts: () => Iterable<Pick<ParentChannel, "send">>): Notifier<Remote> {
  return createProxy((method, args) => {
    for (const port of listPorts()) port.send({ stormLab: "event", method, args } satisfies Message);
  });
}

function createProxy<Methods extends object>(send: (method: string, args: readonly unknown[]) => unknown): Methods {
  const get =
    (_target: Methods, method: string) =>
    (...args: unknown[]) =>
      send(method, args);
  return new Proxy({} as Methods, { get });
}

/** Calls a handler. A synchronous result is sent immediately, before other code can block this thread. */
function invoke(
  handlers: object,
  { method, args }: Extract<Message, { method: string }>,
  onResult: (value: unknown) => void,
  onError: (thrown: unknown) => void,
): void {
  try {
    const result: unknown = Reflect.apply(Reflect.get(handlers, method), handlers, args);
    if (result instanceof Promise) result.then(onResult).catch(onError);
    else onResult(result);
  } catch (thrown) {
    onError(thrown);
  }
}

function rethrow(thrown: unknown): never {
  throw thrown;
}
