/**
 * Replaces ZeroMQ's own loader inside the executable. The system loads native code only from a file, so the addon is
 * written to a temporary file first.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getRawAsset } from "node:sea";

const folder = mkdtempSync(join(tmpdir(), "storm-lab-"));
const addon: { exports: unknown } = { exports: {} };
try {
  const file = join(folder, "zeromq.node");
  writeFileSync(file, new Uint8Array(getRawAsset("zeromq.node")), { mode: 0o700 });
  process.dlopen(addon, file);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

export const zeromqAddon = addon.exports;
