/**
 * Tests parsing the output of macOS tools, without having run them on a Mac. The columns of `recordedColumns` were
 * printed by macOS 10.14.6 (source: the recording of `ps axu` in the tests of jc). The other texts follow the formats
 * in ps(1) and vm_stat(1).
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { parseVmStat } from "../../../src/runtime/real/bsd-machine.ts";
import { parsePsRow } from "../../../src/runtime/real/bsd-process-info.ts";

/** State, processor time and memory, followed by the last two in milliseconds and bytes. */
const recordedColumns = [
  ["S      7:53.61 498788", 473_610, 510_758_912],
  ["Ss    10:51.11 101144", 651_110, 103_571_456],
  ["SNs    0:00.19   9140", 190, 9_359_360],
  ["R+     0:00.00   1092", 0, 1_118_208],
] as const;

describe("a row of ps", () => {
  it("is read with the columns that a Mac has printed", () => {
    for (const [columns, cpuMs, residentBytes] of recordedColumns) {
      const expected = { identity: "Sun-Dec-6-04:24:17-2026", cpuMs, residentBytes, isPaused: false };
      assert.deepEqual(parsePsRow(`${columns} Sun Dec  6 04:24:17 2026\n`), expected);
    }
  });

  it("yields the start time, the CPU time, the memory and whether the process is paused", () => {
    assert.deepEqual(parsePsRow("Ts    61:02.35  40960 Sun Dec  6 04:24:17 2026    \n"), {
      identity: "Sun-Dec-6-04:24:17-2026",
      cpuMs: 3_662_350,
      residentBytes: 41_943_040,
      isPaused: true,
    });
  });

  it("yields no process when it is missing, or describes a zombie", () => {
    assert.deepEqual(["", "Z+    0:00.00      0 Sun Dec  6 04:24:17 2026\n"].map(parsePsRow), [null, null]);
  });
});

describe("the output of vm_stat", () => {
  it("counts free, inactive and speculative pages as available", () => {
    const lines = ["free: 10.", "active: 1000.", "inactive: 200.", "speculative: 3.", "wired down: 5000."];
    const text = `Mach Virtual Memory Statistics: (page size of 16384 bytes)\n${lines.map((line) => `Pages ${line}\n`).join("")}`;
    assert.deepEqual([parseVmStat(text), parseVmStat("")], [213 * 16_384, null]);
  });
});
