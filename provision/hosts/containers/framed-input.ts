/**
 * Marks the end of a program's input within the stream. Docker's API expects a half-closed connection for that, but
 * Node cannot half-close a named pipe of Windows. A frame is a line with a length, and that many bytes.
 * This code is pure.
 */

/**
 * Decodes the frames into the program's stdin. The decoder does not hold the program's stdout or stderr open, so the
 * caller never waits for the decoder.
 */
const decodeScript = `decode() {
  while read -r size && [ "$size" != 0 ]; do dd iflag=fullblock bs="$size" count=1 || break; done
}
exec 3<&0
exec "$@" < <(exec <&3 2>/dev/null; decode) 3<&-`;

/**
 * Wraps `argv` in a command that decodes framed input for it. The wrapper uses `exec`, so the process id stays the
 * same.
 */
export function withFramedInput(argv: readonly string[]): string[] {
  return ["bash", "--norc", "-c", decodeScript, "bash", ...argv];
}

/** Encodes one frame. Empty input produces nothing, because an empty frame marks the end of the input. */
export function encodeFrame(bytes: Uint8Array): Uint8Array {
  return bytes.length === 0 ? bytes : Buffer.concat([Buffer.from(`${bytes.length}\n`), bytes]);
}

export const lastFrame: Uint8Array = Buffer.from("0\n");
