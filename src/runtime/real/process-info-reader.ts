/** The interface for inspecting other processes, which each operating system implements in its own way. */

/** The members are documented in `Processes`. Here the pid is always a positive integer. */
export interface ProcessInfo {
  getIdentity(pid: number): string | null;
  getStartMs(pid: number): number | null;
  getCpuMs(pid: number): number | null;
  getResidentBytes(pid: number): number | null;
  isPaused(pid: number): boolean;
}
