/**
 * Decides whether a command may fill the terminal, and in which colours. It also gives the terminal back at the end.
 */
import type { CommandContext } from "./command.ts";

/** Returns true if a person looks at the terminal, and keys can be read. */
export function canUseFullScreen({ stdout }: CommandContext): boolean {
  const { TERM: term = "" } = process.env;
  return stdout.interactive && process.stdin.isTTY === true && term !== "dumb" && term !== "";
}

/** Returns `plain` if the user wants no colours. */
export function resolveTheme<Wanted extends string>(theme: Wanted): Wanted | "plain" {
  const { NO_COLOR: noColour = "" } = process.env;
  return noColour !== "" || process.argv.includes("--no-color") ? "plain" : theme;
}

/** Restores the terminal however the process ends, so that a last error appears on the person's own screen. */
export function createRestoreHook(context: CommandContext): (restore: () => void) => void {
  return (restore) => {
    process.on("exit", restore);
    context.claimErrors(() => {
      restore();
      return false;
    });
  };
}
