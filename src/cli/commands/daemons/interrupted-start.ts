/** Treats Ctrl-C or SIGTERM during a daemon's startup as a normal exit. */
import type { CommandContext } from "../../command.ts";

/** Returns null if the start has ended because the command was interrupted. */
export async function unlessInterrupted<T>({ interrupted }: CommandContext, starting: Promise<T>): Promise<T | null> {
  try {
    return await starting;
  } catch (error) {
    if (interrupted.aborted) return null;
    throw error;
  }
}
