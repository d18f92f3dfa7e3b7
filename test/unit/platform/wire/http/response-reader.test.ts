/**
 * Tests parsing responses from pieces of any size: fixed-length, chunked, and close-delimited. Invalid responses are
 * rejected.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { HttpResponseReader } from "../../../../../src/platform/wire/http/index.ts";

/** Returns `status [body] end`, or a text with `fault: …`. The input is split at `cuts`. */
function readAll(text: string, cuts: readonly number[] = []): string {
  let received = "";
  let body = "";
  const reader = new HttpResponseReader({
    onHead: ({ status, headers }) => {
      received += `${status} ${headers.get("x") ?? "-"} `;
    },
    onBody: (piece) => {
      body += Buffer.from(piece).toString("latin1");
    },
    end: () => {
      received += `[${body}] end`;
    },
    onError: (message) => {
      received += `[${body}] fault: ${message}`;
    },
  });
  for (const piece of splitAt(Buffer.from(text, "latin1"), cuts)) reader.push(piece);
  reader.onClose();
  return received;
}

function splitAt(bytes: Buffer, cuts: readonly number[]): Buffer[] {
  const at = [0, ...[...cuts].map((cut) => cut % (bytes.length + 1)).sort((a, b) => a - b), bytes.length];
  return at.slice(1).map((end, index) => bytes.subarray(at[index], end));
}

const ok = "HTTP/1.1 200 OK\r\nX: y\r\n";
const answers: readonly (readonly [string, string])[] = [
  [`${ok}Content-Length: 5\r\n\r\nhello`, "200 y [hello] end"],
  [`${ok}Content-Length: 5\r\n\r\nhello, and what is not of it`, "200 y [hello] end"],
  [`${ok}Content-Length: 0\r\n\r\n`, "200 y [] end"],
  [`${ok}\r\nall there is`, "200 y [all there is] end"],
  [
    `${ok}Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0A;x=y\r\n0123456789\r\n0\r\nT: t\r\n\r\n`,
    "200 y [abc0123456789] end",
  ],
  ["HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 404 Not Found\r\nContent-Length: 2\r\n\r\nno", "404 - [no] end"],
  ["HTTP/1.0 500 \r\n\r\n", "500 - [] end"],
  [`${ok}Content-Length: 5\r\n\r\nhell`, "200 y [hell] fault: the connection closed before the response was complete"],
  [`${ok}Content-Length: five\r\n\r\nhello`, "[] fault: it is not an HTTP response"],
  [`${ok}Transfer-Encoding: chunked\r\n\r\nxyz\r\n`, "200 y [] fault: it is not an HTTP response"],
  [`${ok}Transfer-Encoding: chunked\r\n\r\n3\r\nabcd\r\n`, "200 y [abc] fault: it is not an HTTP response"],
  ["220 smtp.example ESMTP\r\n\r\n", "[] fault: it is not an HTTP response"],
  ["", "[] fault: the connection closed before the response was complete"],
];

describe("an HTTP response", () => {
  it("is parsed the same however it is chunked", async () => {
    for (const [text, expected] of answers) {
      assert.equal(readAll(text), expected);
      await fc.assert(
        fc.property(fc.array(fc.nat(), { maxLength: 20 }), (cuts) => assert.equal(readAll(text, cuts), expected)),
      );
    }
  });

  it("is rejected if its head or a chunk-size line is too long", () => {
    assert.equal(readAll(`${ok}Y: ${"y".repeat(100_000)}`), "[] fault: the response headers are too long");
    const chunk = `${ok}Transfer-Encoding: chunked\r\n\r\n${"1".repeat(100_000)}`;
    assert.equal(readAll(chunk), "200 y [] fault: the response headers are too long");
  });
});
