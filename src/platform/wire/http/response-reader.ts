/**
 * Parses one HTTP response with http-parser-js, which does no I/O. The body is delivered incrementally, so that endless
 * streams work too.
 */
import { HTTPParser } from "http-parser-js";

export interface HttpResponseHead {
  readonly status: number;
  /** Header values by name in lower case. */
  readonly headers: ReadonlyMap<string, string>;
}

/** Callbacks for the parts of a response, called in order. Only the body callback may be called more than once. */
export interface ResponseHandlers {
  onHead(head: HttpResponseHead): void;
  onBody(piece: Uint8Array): void;
  end(): void;
  /** Called if the response is invalid. No further callbacks follow. */
  onError(message: string): void;
}

/** The limit for the head, and for whatever comes between two pieces of the body. The package has none for those. */
const framingBytesMax = 64 * 1024;

export class HttpResponseReader {
  readonly #handlers: ResponseHandlers;
  readonly #parser = new HTTPParser(HTTPParser.RESPONSE);
  #framingBytes = 0;
  #isFinal = false;
  #isOver = false;

  constructor(handlers: ResponseHandlers) {
    this.#handlers = handlers;
    this.#parser[HTTPParser.kOnHeadersComplete] = ({ statusCode: status, headers: list }) => {
      // After a 1xx status the final response follows.
      this.#isFinal = status >= 200;
      const headers = new Map<string, string>();
      for (let at = 0; at < list.length; at += 2) headers.set(String(list[at]).toLowerCase(), String(list[at + 1]));
      if (this.#isFinal && !this.#isOver) handlers.onHead({ status, headers });
    };
    this.#parser[HTTPParser.kOnBody] = (piece) => {
      this.#framingBytes = 0;
      if (!this.#isOver) handlers.onBody(piece);
    };
    this.#parser[HTTPParser.kOnMessageComplete] = () => {
      if (this.#isFinal) this.#conclude(() => handlers.end());
    };
  }

  push({ buffer, byteOffset, length }: Uint8Array): void {
    if (this.#isOver) return;
    this.#framingBytes += length;
    const parsed = this.#parser.execute(Buffer.from(buffer, byteOffset, length));
    if (this.#framingBytes > framingBytesMax) this.#fail("the response headers are too long");
    else if (parsed instanceof Error) this.#fail("it is not an HTTP response");
  }

  /** Tells the parser that the connection has closed. */
  onClose(): void {
    this.#parser.finish();
    this.#fail("the connection closed before the response was complete");
  }

  #fail(message: string): void {
    this.#conclude(() => this.#handlers.onError(message));
  }

  #conclude(report: () => void): void {
    if (this.#isOver) return;
    this.#isOver = true;
    report();
  }
}
