/** Decides whether a command can use full-screen mode and which theme applies, and restores the terminal on exit. */
import type { CommandContext } from "./command.ts";

/** Returns true if both the output and the input are an interactive terminal. */
export function canUseFullScreen({ stdout }: CommandContext): boolean {
  const { TERM: term = "" } = process.env;
  return stdout.interactive && process.stdin.isTTY === true && term !== "dumb" && term !== "";
}

/** Returns `plain` if the user wants no colours. */
export function resolveTheme<Wanted extends string>(theme: Wanted): Wanted | "plain" {
  const { NO_COLOR: noColour = "" } = process.env;
  return noColour !== "" || process.argv.includes("--no-color") ? "plain" : theme;
}

/** Restores the terminal on any kind of exit, so that a final error appears on the normal screen. */
export function createRestoreHook(context: CommandContext): (restore: () => void) => void {
  return (restore) => {
    process.on("exit", restore);
    context.claimErrors(() => {
      restore();
      return false;
    });
  };
}
