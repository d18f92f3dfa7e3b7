/** Defines the system queries that the doctor needs and the Runtime does not provide. */
import { isLoopback } from "../../src/runtime/index.ts";
import type { MachineFacts } from "../index.ts";

export interface Machine {
  /** Resolves a name as the system does, with its hosts file first. Null means that the name does not resolve. */
  resolveAddress(name: string): Promise<string | null>;
  /** True means that a network interface of this machine has the address. */
  hasAddress(address: string): boolean;
  /** The free space for this user on the folder's disk. Null means that it cannot be found out. */
  readFreeBytes(folder: string): Promise<number | null>;
  getHostName(): string;
  /** Returns the processes that this user can see, each with its command line. */
  listProcesses(): readonly { readonly pid: number; readonly command: string }[];
  /** Finds this user's process that listens on a port. The host `0.0.0.0` matches any address. */
  findPortHolder(host: string, port: number): { readonly pid: number; readonly command: string } | null;
}

/** Additional queries for examining the machine on which the doctor runs. */
export interface LocalMachine extends Machine {
  /** Reads system information. `folder` is where clusters are stored, and need not exist yet. */
  readSystemFacts(folder: string): Promise<MachineFacts>;
  /** Returns true if ZooKeeper's AdminServer responds at this address. */
  isAdminServer(host: string, port: number): Promise<boolean>;
}

/** Returns true if a connection to `address` stays on this machine. */
export function isOwnAddress(machine: Machine, address: string | null): boolean {
  return address !== null && (address === "0.0.0.0" || isLoopback(address) || machine.hasAddress(address));
}
