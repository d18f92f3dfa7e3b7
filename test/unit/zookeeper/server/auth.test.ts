/** Tests identities and access lists. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { errorCode, permission } from "../../../../src/platform/wire/zookeeper/index.ts";
import {
  authenticate,
  checkAcl,
  computeDigestId,
  fixupAcl,
  getUserName,
} from "../../../../src/zookeeper/server/requests/auth.ts";

const options = { superDigest: null, digestAlgorithm: "SHA1" };
/** Java's DigestAuthenticationProvider makes this digest of super:test. */
const superDigest = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

describe("the digest scheme", () => {
  it("computes an id as the user and the base64 of SHA-1, as Java does", () => {
    assert.equal(computeDigestId("super:test"), superDigest);
    assert.equal(computeDigestId("no colon"), null);
  });

  it("authenticates an identity, and also grants super to the configured one", () => {
    assert.deepEqual(authenticate("digest", "super:test", "127.0.0.1", options), [
      { scheme: "digest", id: superDigest },
    ]);
    assert.deepEqual(authenticate("digest", "super:test", "127.0.0.1", { ...options, superDigest })?.[0], {
      scheme: "super",
      id: "",
    });
    assert.equal(authenticate("digest", "nothing", "127.0.0.1", options), null);
    assert.equal(authenticate("sasl", "x", "127.0.0.1", options), null);
  });

  it("shows the user name and never the hash", () => {
    assert.equal(getUserName({ scheme: "digest", id: superDigest }), "super");
    assert.equal(getUserName({ scheme: "ip", id: "10.0.0.1" }), "10.0.0.1");
  });
});

describe("the ip scheme", () => {
  for (const [network, address, inside] of [
    ["10.0.0.1", "10.0.0.1", true],
    ["10.0.0.0/8", "10.200.3.4", true],
    ["10.0.0.0/8", "11.0.0.1", false],
    ["192.168.1.128/25", "192.168.1.127", false],
    ["0.0.0.0/0", "8.8.8.8", true],
    ["::1", "0:0:0:0:0:0:0:1", true],
    ["fe80::/10", "fe9f::1", true],
    ["fe80::/10", "2001:db8::1", false],
    ["10.0.0.1", "::1", false],
  ] as const) {
    it(`${address} is ${inside ? "in" : "outside"} ${network}`, () => {
      const acl = [{ perms: permission.read, scheme: "ip", id: network }];
      const expected = inside ? errorCode.ok : errorCode.noAuth;
      assert.equal(checkAcl(acl, permission.read, [{ scheme: "ip", id: address }]), expected);
    });
  }

  for (const id of ["10.0.0.256", "10.0.0", "10.0.0.1/33", "10.0.0.1/x", "1::2::3", ":::", "name", ""]) {
    it(`"${id}" is rejected as an address`, () => assert.equal(fixupAcl([{ perms: 1, scheme: "ip", id }], []), null));
  }
});

describe("an ACL", () => {
  it("allows everyone if it is empty, and denies a permission that it does not grant", () => {
    assert.equal(checkAcl([], permission.write, []), errorCode.ok);
    assert.equal(
      checkAcl([{ perms: permission.read, scheme: "world", id: "anyone" }], permission.write, []),
      errorCode.noAuth,
    );
  });

  it("never denies super", () => {
    const acl = [{ perms: permission.read, scheme: "digest", id: "u:x" }];
    assert.equal(checkAcl(acl, permission.write, [{ scheme: "super", id: "" }]), errorCode.ok);
  });

  it("is deduplicated in order, and rejected if it is invalid", () => {
    const a = { perms: 1, scheme: "world", id: "anyone" };
    const b = { perms: 2, scheme: "ip", id: "10.0.0.1" };
    assert.deepEqual(fixupAcl([a, b, { ...a }], []), [a, b]);
    assert.equal(fixupAcl(null, []), null);
    assert.equal(fixupAcl([{ perms: 1, scheme: "world", id: "somebody" }], []), null);
    assert.equal(fixupAcl([{ perms: 1, scheme: "digest", id: "nocolon" }], []), null);
  });
});
