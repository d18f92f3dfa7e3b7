/** Reads and writes the bytes of HTTP/1.1, for servers and for clients. */
export { type HttpParseFailure, type HttpRequest, HttpRequestReader } from "./request-reader.ts";
export { encodeHttpHead, encodeHttpResponse, httpContinue } from "./response.ts";
export { type HttpResponseHead, HttpResponseReader } from "./response-reader.ts";
