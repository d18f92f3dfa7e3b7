/** Tests the parser of a machine's report about its addresses. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { parseMachineReport } from "../../../provision/hosts/preflight/address-script.ts";

it("puts the address of libvirt's bridge last, and takes a name's first IPv4 address", () => {
  const output = `host node1.localdomain
           |-- 127.0.0.1
              /32 host LOCAL
--
           |-- 192.168.122.1
              /32 host LOCAL
--
           |-- 192.168.200.7
              /32 host LOCAL
3: virbr0    inet 192.168.122.1/24 brd 192.168.122.255 scope global virbr0
name node1 fe80::1 fe80::1 192.168.200.7 192.168.200.7
name node2
installed
{ "nodes": [{ "name": "node1", "address": "master" }] }`;
  assert.deepEqual(parseMachineReport(output), {
    hostName: "node1",
    addresses: ["192.168.200.7", "192.168.122.1"],
    names: { node1: "192.168.200.7" },
    installed: { node: "node1", name: "master" },
  });
});
