/**
 * Guards a forwarded HTTP connection with a token. The first request must have it, in its URL or as a cookie. The
 * first response sets that cookie, so that the page's own requests and links need no change.
 */
import { isSameSecret } from "../../platform/base/index.ts";
import { encodeHttpResponse } from "../../platform/wire/http/index.ts";
import { ForwardingSocket, type Socket, type SocketHandlers } from "../../runtime/index.ts";

/** How much of a request is searched for the token. Node's HTTP server has the same limit for headers. */
const headBytesMax = 16 * 1024;

const refusalText =
  "The token is missing or has expired. Open the full address that storm-lab printed, and allow cookies.\n" +
  "令牌缺失或已过期。请打开 storm-lab 输出的完整网址，并允许 Cookie。\n";

/** Wraps an accepted socket. No byte passes in either direction until the client has sent the token. */
export class TokenSocket extends ForwardingSocket {
  readonly #token: string;
  /** The name includes the port, because all ports of a host share their cookies (RFC 6265, section 8.5). */
  readonly #cookieName = `storm-lab-${this.localPort}`;
  #state: "checking" | "refused" | "setting-cookie" | "open" = "checking";
  #received = Buffer.alloc(0);

  /** `token` consists of letters and digits. */
  constructor(behind: Socket, token: string) {
    super(behind);
    this.#token = token;
  }

  override handle(handlers: SocketHandlers): void {
    const data = (bytes: Uint8Array): void => {
      if (this.#state === "checking") this.#check(bytes, handlers);
      else if (this.#state !== "refused") handlers.data(bytes);
    };
    super.handle({ ...handlers, data });
  }

  override write(bytes: Uint8Array): boolean {
    if (this.#state === "checking" || this.#state === "refused") return true;
    const statusLineEnd = this.#state === "open" ? 0 : Buffer.from(bytes).indexOf("\n") + 1;
    if (statusLineEnd === 0) return super.write(bytes);
    this.#state = "open";
    const header = Buffer.from(`Set-Cookie: ${this.#cookieName}=${this.#token}; Path=/; HttpOnly; SameSite=Strict\r\n`);
    return super.write(Buffer.concat([bytes.subarray(0, statusLineEnd), header, bytes.subarray(statusLineEnd)]));
  }

  /** The server ends idle connections. A client without the token must not keep its own side open after that. */
  override end(): void {
    if (this.#state === "checking" || this.#state === "refused") super.destroy();
    else super.end();
  }

  #check(bytes: Uint8Array, handlers: SocketHandlers): void {
    this.#received = Buffer.concat([this.#received, bytes]);
    const [head = "", rest] = this.#received.toString("latin1", 0, headBytesMax).split("\r\n\r\n", 2);
    if (rest === undefined && this.#received.length < headBytesMax) return;
    if (this.#hasToken(head)) {
      this.#state = "setting-cookie";
      handlers.data(this.#received);
      return;
    }
    this.#state = "refused";
    const contentType = "text/plain; charset=utf-8";
    super.write(encodeHttpResponse({ status: 403, contentType, body: refusalText, keepsAlive: false }));
    super.end();
  }

  #hasToken(head: string): boolean {
    const inUrl = /^\S+ \S*[?&]token=(\w+)/;
    const inCookie = new RegExp(`^cookie:.*\\b${this.#cookieName}=(\\w+)`, "im");
    return [inUrl, inCookie].some((pattern) => isSameSecret(pattern.exec(head)?.[1] ?? "", this.#token));
  }
}
