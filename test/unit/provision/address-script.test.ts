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
    isOffline: false,
    names: { node1: "192.168.200.7" },
    installed: { node: "node1", name: "master" },
  });
});

it("knows that a machine is offline from the links of its interfaces", () => {
  const isOffline = (...lines: string[]) => parseMachineReport([...lines, "name node1 10.1.0.5"].join("\n")).isOffline;
  const lab = "2: eth0    inet 10.1.0.5/24 scope global eth0";
  const nat = ["3: eth1    inet 10.0.2.15/24 scope global eth1", "3: eth1: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500"];
  const unplugged = "2: eth0@if14: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500";
  assert.equal(isOffline(lab, "2: eth0@if14: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500"), false);
  assert.equal(isOffline(lab, unplugged, ...nat), true);
  assert.equal(isOffline(unplugged, "4: virbr0    inet 192.168.122.1/24 scope global virbr0"), true);
  assert.equal(isOffline(unplugged, ...nat), false, "an unused interface");
  assert.equal(isOffline(), false, "ip is not installed");
});
