/** Opens an interactive shell on a host, with storm-lab and the service clients on the PATH. */
import type { Duplex } from "node:stream";
import type { TerminalSize, UserTerminal } from "../site/host.ts";

/** Returns the command for the user's own shell in storm-lab's folder. With a `line`, the shell runs it and exits. */
export function buildShellCommand(home: string, line?: string): string[] {
  const addClients = 'for bin in "$1"/packages/*/bin; do [ ! -d "$bin" ] || PATH=$bin:$PATH; done';
  const begin = `cd "$1"; ${addClients}; export STORM_LAB_HOME="$1" PATH="$1/bin:$PATH"; `;
  return line === undefined
    ? ["sh", "-c", `${begin}exec "\${SHELL:-/bin/sh}" -i`, "sh", home]
    : ["sh", "-c", `${begin}eval "$2"`, "sh", home, line];
}

/** Pipes the terminal to and from the remote program until the program exits. */
export async function joinTerminal(
  channel: Duplex,
  { input, output, size, onResize }: UserTerminal,
  resize: (size: TerminalSize) => unknown,
): Promise<void> {
  const { promise: closed, resolve } = Promise.withResolvers<void>();
  const stopResizing = onResize(() => resize(size()));
  channel.on("close", resolve).on("error", () => channel.destroy());
  channel.pipe(output, { end: false });
  input.pipe(channel);
  try {
    await closed;
  } finally {
    stopResizing();
    input.unpipe(channel);
    input.pause();
  }
}
