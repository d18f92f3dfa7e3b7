/** Support for running user code in the simulator. Only processes that do so load this file. */
export { FileOverlay } from "./file-overlay.ts";
export { type OutsideAccess, observeOutsideAccess } from "./outside-access.ts";
export { type FileListener, RedirectedFiles, redirectFiles } from "./redirected-files.ts";
export { waitForPendingWork } from "./settle.ts";
export { isEntriesTable, SqliteConnection } from "./sqlite-connection.ts";
export { VirtualGlobals } from "./virtual-globals.ts";

/** Reads the system's monotonic clock, which all processes of this machine share. */
export function readSharedClockMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
