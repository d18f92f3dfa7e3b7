/** Sends requests from a student's computer to the class, and validates the replies. */
import type * as z from "zod";
import { type RequestLink, type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { refusedError, unreachableError } from "./errors.ts";
import { parseJson } from "./fields.ts";
import { pieceBytes } from "./handout.ts";
import type { ClassAddress } from "./join-code.ts";
import {
  type Method,
  messageBytes,
  protocolVersion,
  type ReplyTo,
  type RequestOf,
  refusal,
  replies,
} from "./messages.ts";
import type { Session } from "./session.ts";

/** The timeout is generous, because a whole class joins in the same minute and the teacher's disk may be slow. */
const defaultTimeoutMs = 10_000;

export class ClassConnection implements AsyncDisposable {
  readonly #runtime: Runtime;
  readonly #address: ClassAddress;
  readonly #credentials: object;
  readonly #timeoutMs: number;
  /** An upload follows a request that has reached the class, and the class may need a while to store a large one. */
  readonly #uploadMs: number;
  #link: RequestLink | null = null;

  /** `timeoutMs` applies to each request. */
  constructor(
    runtime: Runtime,
    { address, classId, id, key }: Pick<Session, "address"> & Partial<Session>,
    timeoutMs = defaultTimeoutMs,
  ) {
    this.#runtime = runtime;
    this.#address = address;
    this.#credentials = { classId, id, key: key ?? "" };
    this.#timeoutMs = stretchTimeout(runtime.timers, timeoutMs);
    this.#uploadMs = stretchTimeout(runtime.timers, Math.max(timeoutMs, defaultTimeoutMs));
  }

  /** Sends a request and returns the reply. Throws SL-CLASS-UNREACHABLE and SL-CLASS-REFUSED. */
  async call<M extends Method>(
    method: M,
    body: Omit<RequestOf<M>, "v" | "method" | "classId" | "id" | "key">,
  ): Promise<ReplyTo<M>> {
    const { host, port } = this.#address;
    this.#link ??= this.#runtime.links.request(`tcp://${host}:${port}`, messageBytes);
    const request = JSON.stringify({ v: protocolVersion, method, ...this.#credentials, ...body });
    const frame = await this.#link.call(
      Buffer.from(request),
      method.startsWith("upload") ? this.#uploadMs : this.#timeoutMs,
    );
    if (frame === null) throw unreachableError(this.#address);
    const text = new TextDecoder().decode(frame);
    const reason = parseJson(refusal, text)?.reason;
    const reply = reason === undefined ? parseJson(replies[method] as z.ZodType, text) : null;
    if (reply === null) throw refusedError(reason ?? "unreadable");
    return reply as ReplyTo<M>;
  }

  /** Downloads a zip in pieces, up to its end or `size` bytes. The caller must verify it. Throws like `call`. */
  async download(digest: string, size: number): Promise<Uint8Array> {
    const pieces: Uint8Array[] = [];
    for (let from = 0; from < size && (pieces.at(-1)?.length ?? pieceBytes) === pieceBytes; from += pieceBytes)
      pieces.push(Buffer.from((await this.call("download", { digest, from })).piece, "base64"));
    return Buffer.concat(pieces);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#link?.close();
  }
}
