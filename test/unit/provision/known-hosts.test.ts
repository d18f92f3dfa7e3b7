import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  computeFingerprint,
  formatKnownHostName,
  formatKnownHostsLine,
  type HostKey,
  listKnownKeyTypes,
  parseKnownHosts,
  verifyHostKey,
} from "../../../provision/hosts/ssh/known-hosts.ts";

/** Keys, fingerprints and hashed names that OpenSSH 9.2 has made. */
const ed25519: HostKey = {
  type: "ssh-ed25519",
  base64: "AAAAC3NzaC1lZDI1NTE5AAAAINu0skanGl2GAjG8x9rKTlhC2HxMWyGF9Hgz7KLbYJNP",
};
const ecdsa: HostKey = {
  type: "ecdsa-sha2-nistp256",
  base64: [
    "AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBMf0h5x5lqsOJsDYMwqi",
    "MjgcAGmiR3Aakj9s+46PdPPqW4ThQNbNmjNpvpzl1NTDCuFgp+i2Icj0ssk6eBOV4GU=",
  ].join(""),
};
const hashed = [
  `|1|5e+R4fbPK/ZjO7qBAcG33HnouDo=|61meADcPiZJnnQcGvHrnaTD6kac= ${ed25519.type} ${ed25519.base64}`,
  `|1|vYkLYE4uCnPrdZ/vdmO2nzjQP8g=|69RkiptOeGZEHX6DYcPsZKVop8s= ${ecdsa.type} ${ecdsa.base64}`,
].join("\n");

const judge = (text: string, host: string, port: number, key: HostKey) =>
  verifyHostKey(parseKnownHosts(text, "known"), host, port, key);

describe("known_hosts", () => {
  it("matches hosts by plain names, patterns and hashed names, with their ports", () => {
    const plain = `# comment\n\nnode1,10.0.0.* ${ed25519.type} ${ed25519.base64} remark\n`;
    for (const host of ["node1", "NODE1", "10.0.0.7"]) {
      assert.deepEqual(judge(plain, host, 22, ed25519), { kind: "known" }, host);
    }
    assert.equal(judge(plain, "node2", 22, ed25519).kind, "unknown");
    assert.deepEqual(judge(hashed, "node1", 22, ed25519), { kind: "known" });
    assert.deepEqual(judge(hashed, "node1", 2222, ecdsa), { kind: "known" });
    assert.equal(judge(hashed, "node2", 22, ed25519).kind, "unknown");
  });

  it("reports a changed key, with the line, if the host has another key of any type", () => {
    const text = `node1 ${ecdsa.type} ${ecdsa.base64}`;
    const verdict = judge(`\n${text}`, "node1", 22, ed25519);
    assert.ok(verdict.kind === "changed");
    assert.equal(verdict.known.location, "known:2");
    assert.deepEqual(verdict.known.key, ecdsa);
    assert.deepEqual(listKnownKeyTypes(parseKnownHosts(text, "known"), "node1", 22), [ecdsa.type]);
  });

  it("accepts a key listed without a port on any port, and treats other keys there as unknown, not changed", () => {
    const text = `node1 ${ed25519.type} ${ed25519.base64}`;
    assert.equal(judge(text, "node1", 2222, ed25519).kind, "known");
    assert.equal(judge(text, "node1", 2222, ecdsa).kind, "unknown");
  });

  it("rejects revoked keys, even if also listed as valid, and reports certificate authorities", () => {
    const text = `node1 ${ed25519.type} ${ed25519.base64}\n@revoked * ${ed25519.type} ${ed25519.base64}`;
    assert.equal(judge(text, "node1", 22, ed25519).kind, "revoked");
    const authority = `@cert-authority *.lab ${ed25519.type} ${ed25519.base64}`;
    assert.deepEqual(judge(authority, "node1.lab", 22, ed25519), { kind: "unknown", hasAuthority: true });
  });

  it("gets new lines in OpenSSH's format", () => {
    const salt = Buffer.from("vYkLYE4uCnPrdZ/vdmO2nzjQP8g=", "base64");
    assert.equal(
      formatKnownHostsLine(formatKnownHostName("Node1", 2222), ecdsa, salt).trimEnd(),
      hashed.split("\n")[1],
    );
    assert.equal(
      formatKnownHostsLine(formatKnownHostName("node1", 22), ed25519),
      `node1 ${ed25519.type} ${ed25519.base64}\n`,
    );
  });

  it("shows fingerprints as ssh-keygen does", () => {
    assert.equal(computeFingerprint(ed25519), "SHA256:G7gBAUhoi7JurSzkzYjuUFblChOOEp0NQ9CGG1cgzB8");
    assert.equal(computeFingerprint(ecdsa), "SHA256:kQi/Q+PvCYiC6jiNFXW3V/d/a0O39d9EgPa4h/sXxMU");
  });
});
