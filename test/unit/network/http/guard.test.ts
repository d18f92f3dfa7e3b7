/** Tests who may send requests over HTTP, for every daemon. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { checkRequest, type HttpGuard } from "../../../../src/network/http/guard.ts";
import { createHttpRequest } from "../../../kit/http-request.ts";

const closed: HttpGuard = { names: ["nimbus.class"], isOpen: false, hasUnsafeGet: false };

function getStatus(guard: HttpGuard, method: string, headers: Record<string, string>): number | null {
  return checkRequest(createHttpRequest(method, headers), guard)?.status ?? null;
}

describe("the guard of every HTTP port", () => {
  it("accepts only an IP address, localhost or the daemon's own name as the Host header", () => {
    for (const host of [
      "127.0.0.1:8080",
      "localhost",
      "LOCALHOST:1",
      "[::1]:8080",
      "10.0.0.7:8080",
      "nimbus.class:8080",
    ])
      assert.equal(getStatus(closed, "GET", { host }), null, host);
    for (const host of [
      "elsewhere.example:8080",
      "127.0.0.1.elsewhere.example",
      "localhost.elsewhere.example",
      "node1",
      "",
      "a b",
      "x:y:z",
    ])
      assert.equal(getStatus(closed, "GET", { host }), 403, host);
    assert.equal(getStatus(closed, "GET", {}), null, "HTTP/1.0");
  });

  it("accepts local network names when the daemon listens beyond this machine", () => {
    const open = { ...closed, isOpen: true };
    for (const host of ["node1:3774", "Teacher.local", "drpc.lan"])
      assert.equal(getStatus(open, "GET", { host }), null, host);
    for (const host of ["elsewhere.example", "local.elsewhere.example", "a b"])
      assert.equal(getStatus(open, "GET", { host }), 403, host);
  });

  it("refuses foreign origins, and cross-site requests that change something", () => {
    const host = "127.0.0.1:8080";
    const acting = { ...closed, hasUnsafeGet: true };
    for (const [guard, method] of [
      [closed, "GET"],
      [closed, "POST"],
      [acting, "GET"],
    ] as const) {
      assert.equal(getStatus(guard, method, { host }), null, "curl");
      assert.equal(getStatus(guard, method, { host, origin: `http://${host}`, "sec-fetch-site": "same-origin" }), null);
      for (const origin of ["http://elsewhere.example", "null", "http://127.0.0.1:8081", `https://${host}`])
        assert.equal(getStatus(guard, method, { host, origin }), 403, origin);
      for (const site of ["cross-site", "same-site"])
        assert.equal(
          getStatus(guard, method, { host, "sec-fetch-site": site }),
          guard === acting || method === "POST" ? 403 : null,
        );
    }
  });
});
