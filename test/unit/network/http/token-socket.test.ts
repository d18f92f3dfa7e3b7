import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { TokenSocket } from "../../../../src/network/http/index.ts";
import type { Socket, SocketHandlers } from "../../../../src/runtime/index.ts";

const response = "HTTP/1.1 200 OK\r\n\r\nthe\npage";

/** Sends a request and the response byte by byte, and returns what each side has received. */
function exchange(request: string) {
  const received = { server: "", client: "" };
  const record = (side: keyof typeof received) => (bytes: Uint8Array) => {
    received[side] += Buffer.from(bytes).toString();
    return true;
  };
  const handle = ({ data }: SocketHandlers) => {
    for (const char of request) data(Buffer.from(char));
  };
  const accepted: Partial<Socket> = { localPort: 7880, handle, write: record("client"), end: () => {} };
  const socket = new TokenSocket(accepted as Socket, "abc");
  socket.handle({ data: record("server"), close: () => {} });
  for (const char of response) socket.write(Buffer.from(char));
  return received;
}

describe("a connection that needs a token", () => {
  it("passes with the token in the URL or in the cookie, even if the other is old, and sets the cookie once", () => {
    const client = response.replace("\n", "\nSet-Cookie: storm-lab-7880=abc; Path=/; HttpOnly; SameSite=Strict\r\n");
    for (const request of [
      "GET /?q=1&token=abc HTTP/1.1\r\nCookie: storm-lab-7880=old\r\n\r\n",
      "POST /?token=old HTTP/1.1\r\nCookie: a=b; storm-lab-7880=abc\r\n\r\nbody",
    ])
      assert.deepEqual(exchange(request), { server: request, client });
  });

  it("passes nothing in either direction without the token", () => {
    for (const request of [
      "GET / HTTP/1.1\r\n\r\nmore",
      "GET /?token=abcd HTTP/1.1\r\nCookie: storm-lab-7880=ab\r\n\r\n",
      `GET /${"a".repeat(16 * 1024)}`,
    ]) {
      const { server, client } = exchange(request);
      assert.equal(server, "");
      assert.match(client, /^HTTP\/1\.1 403 /);
      assert.doesNotMatch(client, /200 OK|abc/);
    }
  });
});
