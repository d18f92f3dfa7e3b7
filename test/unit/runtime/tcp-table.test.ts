import assert from "node:assert/strict";
import { it } from "node:test";
import { isOwnServerIn, parseTcpTable } from "../../../src/runtime/real/tcp-table.ts";

it("the kernel's table of sockets gives addresses of both families, ports, states, owners and inodes", () => {
  const rest = "00000000:00000000 00:00000000 00000000  4711        0";
  const table = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 00000000:1F90 00000000:0000 0A ${rest} 11 1 0000000000000000 100 0 0 10 0
   1: 0100000A:1F90 0900000A:D431 01 ${rest} 12 1 0000000000000000 20 4 0 10 -1
   0: 0000000000000000FFFF00000100000A:19E3 0000000000000000FFFF00000900000A:D432 06 ${rest} 0 3 0000000000000000
   1: 000000FD000000000000000001000000:19E3 000000FD000000000000000009000000:D433 01 ${rest} 14 1 0000000000000000`;
  assert.deepEqual(parseTcpTable(table).map(Object.values), [
    ["0.0.0.0", 8080, "0.0.0.0", 0, "listening", 0, 4711, "11"],
    ["10.0.0.1", 8080, "10.0.0.9", 54321, "established", 0, 4711, "12"],
    ["10.0.0.1", 6627, "10.0.0.9", 54322, "other", 0, 4711, "0"],
    ["fd00::1", 6627, "fd00::9", 54323, "established", 0, 4711, "14"],
  ]);
});

it("a server belongs to the account of its listener, or else to the one that holds its connections", () => {
  const listening = (uid: number) => ({ state: "listening", uid, inode: "1" });
  const accepted = (uid: number) => ({ state: "established", uid, inode: "2" });
  const closed = { state: "other", uid: 0, inode: "0" };
  const cases = [[listening(7), accepted(8)], [listening(0)], [listening(8)], [accepted(8), closed], [closed]];
  assert.deepEqual(
    cases.map((rows) => isOwnServerIn(rows as never, 7)),
    [true, true, false, false, null],
  );
});
