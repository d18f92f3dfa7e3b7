import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findSshLogin } from "../../../src/runtime/index.ts";

describe("an SSH login", () => {
  const find = (client: string, server: string) => findSshLogin({ SSH_CONNECTION: `${client} 50123 ${server} 22` });

  it("has the addresses of both ends", () => {
    const login = { clientAddress: "192.168.56.1", serverAddress: "192.168.56.101", needsTunnel: false };
    assert.deepEqual(find("::ffff:192.168.56.1", "::ffff:192.168.56.101"), login);
    assert.equal(find("fd00::1", "fd00::2")?.needsTunnel, false);
  });

  it("needs a tunnel through VirtualBox's NAT, through a relay on this machine, and at a link-local address", () => {
    assert.equal(find("10.0.2.2", "10.0.2.15")?.needsTunnel, true);
    assert.equal(find("::1", "::1")?.needsTunnel, true);
    assert.equal(find("fe80::1%eth0", "fe80::2%eth0")?.needsTunnel, true);
  });

  it("is not found without addresses", () => {
    assert.equal(findSshLogin({}), null);
    assert.equal(find("UNKNOWN", "UNKNOWN"), null);
  });
});
