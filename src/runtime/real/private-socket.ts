/**
 * Creates Unix domain sockets that only this account can reach, and that leave no file behind, even after `kill -9`.
 * Linux only. Source: "O_PATH" in open(2), and "/proc/pid/fd" in proc(5).
 */
import { closeSync, constants, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";

/** O_PATH on x64 and ARM64, which Node does not name. */
const pathOnlyFlag = 0o1000_0000;

export interface PrivateSocket<Server> {
  readonly server: Server;
  /** The path at which this process can connect to the socket. */
  readonly path: string;
  /** Invalidates `path`. Call it once, after closing the server. */
  release(): void;
}

/**
 * Calls `bind` with a path in a new private folder, then deletes the folder and keeps only a descriptor of the socket's
 * file. Rejects with the error of `bind`, or if no temporary folder is writable.
 */
export async function bindPrivateSocket<Server>(
  bind: (path: string) => Promise<Server>,
): Promise<PrivateSocket<Server>> {
  const folder = createPrivateFolder();
  // A socket's path is limited to 108 bytes, which the folder's own path could exceed.
  const folderDescriptor = openSync(folder, constants.O_DIRECTORY);
  try {
    const server = await bind(`/proc/self/fd/${folderDescriptor}/socket`);
    const descriptor = openSync(`${folder}/socket`, pathOnlyFlag);
    return { server, path: `/proc/self/fd/${descriptor}`, release: () => closeSync(descriptor) };
  } finally {
    closeSync(folderDescriptor);
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Prefers /dev/shm, which still works when the disk is full. */
function createPrivateFolder(): string {
  try {
    return mkdtempSync("/dev/shm/storm-lab-");
  } catch {
    return mkdtempSync(`${tmpdir()}/storm-lab-`);
  }
}
