/** Lets a command tell its phase to the storm-lab that has started it and reads its output, such as the dashboard. */

/** If this environment variable is set, a command writes a line to standard error whenever its phase changes. */
export const reportPhasesVariable = "STORM_LAB_REPORT_PHASES";

/** A shorter wait shows no clock. */
export const clockAfterMs = 2000;

const prefix = "storm-lab-phase:";

/** An empty `phase` means that the command no longer waits for anything. */
export function formatPhaseLine(phase: string): string {
  return `${prefix}${phase}\n`;
}

/** Returns null for a line of ordinary output. */
export function parsePhaseLine(line: string): string | null {
  return line.startsWith(prefix) ? line.slice(prefix.length) : null;
}

/** Returns a text such as `compiling 0:07`, or only the phase during a short wait. */
export function addClock(phase: string, waitedMs: number): string {
  if (waitedMs < clockAfterMs) return phase;
  const seconds = Math.floor(waitedMs / 1000);
  return `${phase} ${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}
