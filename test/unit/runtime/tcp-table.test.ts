import assert from "node:assert/strict";
import { it } from "node:test";
import { parseTcpTable } from "../../../src/runtime/real/tcp-table.ts";

it("the kernel's table of sockets gives addresses of both families, states and inodes", () => {
  const rest = "00000000:00000000 00:00000000 00000000  4711        0";
  const table = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 00000000:1F90 00000000:0000 0A ${rest} 11 1 0000000000000000 100 0 0 10 0
   1: 0100000A:1F90 0900000A:D431 01 ${rest} 12 1 0000000000000000 20 4 0 10 -1
   0: 0000000000000000FFFF00000100000A:19E3 0000000000000000FFFF00000900000A:D432 06 ${rest} 0 3 0000000000000000
   1: 000000FD000000000000000001000000:19E3 000000FD000000000000000009000000:D433 01 ${rest} 14 1 0000000000000000`;
  assert.deepEqual(parseTcpTable(table), [
    { localAddress: "0.0.0.0", localPort: 8080, remoteAddress: "0.0.0.0", state: "listening", inode: "11" },
    { localAddress: "10.0.0.1", localPort: 8080, remoteAddress: "10.0.0.9", state: "established", inode: "12" },
    { localAddress: "10.0.0.1", localPort: 6627, remoteAddress: "10.0.0.9", state: "other", inode: "0" },
    { localAddress: "fd00::1", localPort: 6627, remoteAddress: "fd00::9", state: "established", inode: "14" },
  ]);
});
