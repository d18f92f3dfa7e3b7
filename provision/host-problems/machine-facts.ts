/** The facts about a machine: this one, or a host. A fact that is absent or null is not checked. */
import type { Text } from "../../src/platform/i18n/index.ts";
import type { BrokenSettings, JavaFacts } from "../../src/software/index.ts";

export interface MachineFacts extends Partial<JavaFacts> {
  /** The folder that holds the clusters. */
  readonly home: string;
  /** The free space on the disk of `home`. It is 0 if no inodes are left. */
  readonly freeBytes?: number | null;
  /** The daemons that the kernel has killed for lack of memory. */
  readonly kills?: readonly { readonly process: string; readonly isCertain: boolean }[];
  readonly availableBytes?: number | null;
  readonly openFilesMax?: number | null;
  /** Why programs cannot be installed and run in `home`. */
  readonly homeProblem?: string | null;
  /** The paths to the user's authorized_keys that others can write, separated by spaces. */
  readonly writableSshPaths?: string | null;
  /** Ports that a cluster needs, but that other processes use. */
  readonly takenPorts?: readonly TakenPort[];
  /** How far the machine's clock is ahead of the observer's. */
  readonly aheadMs?: number | null;
  readonly nowMs?: number;
  readonly nodeVersion?: string;
  /** The kernel's name, such as `Linux`. */
  readonly kernel?: string;
  /** The version, such as `2.36`. Null means that the machine has another C library. */
  readonly glibc?: string | null;
  /** A library that Node needs besides glibc, and that the machine lacks. */
  readonly missingLibrary?: string | undefined;
  readonly temp?: { readonly path: string; readonly problem: string | null };
  readonly hostName?: { readonly name: string; readonly problem: string | null };
  readonly brokenMavenSettings?: readonly BrokenSettings[];
  readonly leftPidFiles?: readonly { readonly path: string; readonly pid: number }[];
  readonly leftProcesses?: readonly { readonly pid: number; readonly command: string; readonly cluster: string }[];
}

export interface TakenPort {
  readonly host: string;
  readonly port: number;
  readonly use: Text;
  /** The process that uses the port, or null if unknown. */
  readonly holder: { readonly pid: number; readonly command: string } | null;
  /** The login name, if the port belongs to another account. */
  readonly account?: string | undefined;
  /** True if the port responds like ZooKeeper's AdminServer. */
  readonly isAdminServer?: boolean;
}
