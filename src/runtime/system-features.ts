/** Feature flags for the operating system. Other modules test for a feature instead of for the platform's name. */
import { isWindows } from "../platform/base/index.ts";

export interface SystemFeatures {
  /** Ordinary users can create symbolic links. On Windows, only administrators can. */
  readonly hasLinks: boolean;
  /** Files have modes such as 700. On Windows, the home folder is closed to other users instead. */
  readonly hasFileModes: boolean;
  /** Any program can be asked to end with SIGTERM. */
  readonly hasSignals: boolean;
  /** `sh`, `tar` and the other POSIX tools are available. */
  readonly hasPosixTools: boolean;
  /** An absolute path begins with a drive, such as `C:`, and people write it with backslashes. */
  readonly hasDrives: boolean;
  /** Programs such as Java use a code page, such as GBK, unless they are told to use UTF-8. */
  readonly hasCodePages: boolean;
  /** The Runtime can list the children of a process. */
  readonly hasProcessTree: boolean;
  /** Unix domain sockets, which ZeroMQ's `ipc` needs, are available. Old Windows versions and Wine 10 lack them. */
  readonly hasUnixSockets: boolean;
  /** A program on the PATH may only point to the system's store, as `python.exe` does on Windows. */
  readonly hasStoreAliases: boolean;
}

/**
 * The features of the current operating system. Linux and macOS have the same features.
 *
 * @example
 * const address = systemFeatures.hasUnixSockets ? "ipc://tasks.ipc" : "tcp://127.0.0.1:5556";
 */
export const systemFeatures: SystemFeatures = {
  hasLinks: !isWindows,
  hasFileModes: !isWindows,
  hasSignals: !isWindows,
  hasPosixTools: !isWindows,
  hasDrives: isWindows,
  hasCodePages: isWindows,
  hasProcessTree: !isWindows,
  hasUnixSockets: !isWindows,
  hasStoreAliases: isWindows,
};
