/** Talks to the worker that has started this process, in messages over standard input and output. */

import { type StormLabError, suggest } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import {
  type ChildMessage,
  type Handshake,
  jsonCodec,
  loadMsgpackCodec,
  MalformedMessageError,
  type MessageReader,
  type MessageWriter,
} from "../../../platform/wire/multilang/index.ts";
import type { Pipe, Runtime } from "../../../runtime/index.ts";
import { childTalkError } from "./errors.ts";

export interface ParentHandlers {
  onMessage(message: unknown): void;
  /** Called when the output buffer has drained after `isFull`. */
  onDrain(): void;
}

export class Parent {
  /** Resolves when the worker closes standard input, by exiting or to stop this process. Rejects with SL-CHILD-TALK. */
  readonly ended: Promise<void>;
  /** True if the output buffer is full, so that the task should pause. */
  isFull = false;
  /** True once the handshake is complete, so that messages may be sent. */
  isGreeted = false;
  readonly #runtime: Runtime;
  readonly #pipe: Pipe;
  #reader: MessageReader = jsonCodec.createReader();
  #writer: MessageWriter = jsonCodec.createWriter();
  readonly #over = Promise.withResolvers<void>();
  readonly #first = Promise.withResolvers<Handshake | null>();
  #hasCodec = false;
  #hasHandshake = false;
  #isPaused = false;
  #handlers: ParentHandlers | null = null;

  /** Takes over standard input and output. Incoming messages are queued until a handler is set. */
  constructor(runtime: Runtime) {
    this.#runtime = runtime;
    this.#pipe = runtime.processes.openStdio();
    this.ended = this.#over.promise;
    // Avoid an unhandled rejection. The caller of `readHandshake` receives the error too.
    this.ended.catch(() => {});
    const end = (): void => {
      this.#first.resolve(null);
      this.#over.resolve();
    };
    this.#pipe.handle({
      data: (bytes) => {
        if (this.#hasCodec || !isMsgpack(bytes)) this.#read(bytes);
        else this.#switchToMsgpack(bytes).catch((thrown: unknown) => this.#fail(thrown));
      },
      drain: () => {
        this.isFull = false;
        this.#handlers?.onDrain();
      },
      end,
      close: end,
    });
  }

  /** Returns null if the worker exits without sending a message. Throws SL-CHILD-TALK. */
  readHandshake(): Promise<Handshake | null> {
    return this.#first.promise;
  }

  /** Completes the handshake by sending this process's id to the worker. */
  async sendPid({ pidDir }: Handshake): Promise<void> {
    const { fs, processes, log } = this.#runtime;
    const { pid } = processes;
    // Supervisors use pid files to kill orphans. This is best effort, because this process exits when stdin closes.
    await fs
      .writeFile(`${pidDir}/${pid}`, new Uint8Array())
      .catch((error: unknown) => log.warn(`Could not write the pid file in ${pidDir}: ${String(error)}`));
    this.#writer.write({ pid });
    this.flush();
    this.isGreeted = true;
  }

  handle(handlers: ParentHandlers): void {
    this.#handlers = handlers;
    this.resume();
  }

  /** Queues a message until the next `flush`. */
  send(message: ChildMessage): void {
    this.#writer.write(message);
  }

  flush(): void {
    if (this.#writer.size > 0 && !this.#pipe.write(this.#writer.take())) this.isFull = true;
  }

  /** Handles no message until `resume`. */
  pause(): void {
    this.#isPaused = true;
    this.#pipe.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#deliver();
    if (!this.#isPaused) this.#pipe.resume();
  }

  #read(bytes: Uint8Array): void {
    this.#hasCodec = true;
    try {
      this.#reader.push(bytes);
      this.#deliver();
    } catch (thrown) {
      this.#fail(thrown instanceof MalformedMessageError ? notAMessageError(thrown) : thrown);
    }
  }

  /** The format must be detected, because the handshake that names the serializer is already encoded with it. */
  async #switchToMsgpack(first: Uint8Array): Promise<void> {
    this.#pipe.pause();
    const codec = await loadMsgpackCodec();
    this.#reader = codec.createReader();
    this.#writer = codec.createWriter();
    this.#pipe.resume();
    this.#read(first);
  }

  #fail(thrown: unknown): void {
    this.#pipe.pause();
    this.#first.reject(thrown);
    this.#over.reject(thrown);
  }

  #deliver(): void {
    if (!this.#hasHandshake) this.#onFirstMessage(this.#reader.next());
    while (this.#handlers !== null && !this.#isPaused) {
      const message = this.#reader.next();
      if (message === undefined) return;
      this.#handlers.onMessage(message);
    }
  }

  #onFirstMessage(first: unknown): void {
    if (first === undefined) return;
    this.#hasHandshake = true;
    this.#first.resolve(parseHandshake(first));
    // Later messages are for the component, and wait until it is ready.
    this.pause();
  }
}

/** A MessagePack map begins with one of these bytes, and JSON never does. */
function isMsgpack([first = 0]: Uint8Array): boolean {
  return first >= 0x80;
}

/** Throws SL-CHILD-TALK. */
function parseHandshake(message: unknown): Handshake {
  const { conf, context, pidDir } = (message ?? {}) as Partial<Handshake>;
  const isValid = typeof pidDir === "string" && typeof conf === "object" && typeof context?.componentid === "string";
  if (isValid) return message as Handshake;
  throw protocolError({
    en: `the first message is not a handshake: ${JSON.stringify(message)?.slice(0, shownMax)}`,
    zh: `第一条消息不是握手：${JSON.stringify(message)?.slice(0, shownMax)}`,
  });
}

const shownMax = 200;

function notAMessageError({ message, text }: MalformedMessageError): StormLabError {
  return protocolError({
    en: `invalid message on standard input (${message}): ${text.slice(0, shownMax)}`,
    zh: `标准输入中的消息无效（${message}）：${text.slice(0, shownMax)}`,
  });
}

function protocolError(what: Text): StormLabError {
  return childTalkError({
    what,
    why: {
      en: 'standard input must follow Storm\'s multilang protocol: JSON, followed by a line containing only "end"',
      zh: "标准输入必须符合 Storm 的 multilang 协议：一段 JSON，后跟仅含 end 的一行",
    },
    hint: suggest(
      {
        en: "this command is meant to be started by Storm's ShellBolt or ShellSpout; to run a topology, use `{0}`",
        zh: "此命令应由 Storm 的 ShellBolt 或 ShellSpout 启动；如需运行 topology，请使用 `{0}`",
      },
      "storm-lab local FILE",
    ),
  });
}
