/** Tests which of a teacher's addresses the join code encodes. */
import assert from "node:assert/strict";
import type { NetworkInterfaceInfo } from "node:os";
import { describe, it } from "node:test";
import { listReachableAddresses } from "../../../../src/teaching/classroom/addresses.ts";

function createAdapter(address: string, mac: string): NetworkInterfaceInfo[] {
  return [{ address, mac, family: "IPv4", internal: false, netmask: "255.255.255.0", cidr: null }];
}

const room = "10.20.0.7";
const vmware = {
  "VMware Network Adapter VMnet8": createAdapter("192.168.88.1", "00:50:56:c0:00:08"),
  "以太网 3": createAdapter("192.168.56.1", "0a:00:27:00:00:0b"),
};
const wlan = { WLAN: createAdapter(room, "02:00:00:00:00:01") };

describe("the preferred address for a class's join code", () => {
  it("is that of the default route", () => {
    const cable = { Ethernet: createAdapter("192.168.1.2", "02:00:00:00:00:02") };
    assert.equal(listReachableAddresses({ ...vmware, ...cable, ...wlan }, room)[0], room);
  });

  it("is not on a virtual machine network when there is no default route", () => {
    assert.deepEqual(listReachableAddresses({ ...vmware, ...wlan }, null), [room, "192.168.88.1", "192.168.56.1"]);
  });

  for (const [name, mac] of [
    ["tun0", "02:00:00:00:00:03"],
    ["Meta", "00:00:00:00:00:00"],
    ["以太网 2", "00:ff:00:00:00:04"],
  ] as const) {
    it(`is not that of the tunnel ${name}, although the default route uses it`, () => {
      const tunnel = { [name]: createAdapter("192.168.200.5", mac) };
      assert.equal(listReachableAddresses({ ...tunnel, ...vmware, ...wlan }, "192.168.200.5")[0], room);
    });
  }

  it("is that of a virtual switch if the default route uses it", () => {
    const bridged = { "vEthernet (External)": createAdapter(room, "02:00:00:00:00:01") };
    assert.equal(listReachableAddresses({ ...vmware, ...bridged }, room)[0], room);
  });
});
