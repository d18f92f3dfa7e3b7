/** Extracts the error message and its source location from the output of a program in any language. */

const errorLine = /^(?:[\w.:]*(?:Error|Exception)\b|✗ |fatal )/;
/** Matches source locations as Python, Node and Ruby print them. */
const locationLine = /", line \d+|:\d+(?::\d+)?\)?$|:\d+:in /;
/** Matches the version line that Node prints after a crash. */
const versionLine = /^Node\.js v/;

/** Returns the error and its location, or null if the text contains no error. */
export function findError(text: string): { readonly message: string; readonly location: string | null } | null {
  const lines = text.split("\n").filter((line) => line.trim() !== "" && !versionLine.test(line));
  const message = lines.findLast((line) => errorLine.test(line)) ?? lines.at(-1);
  if (message === undefined) return null;
  const locations = lines.filter((line) => line !== message && locationLine.test(line));
  // Python prints the innermost call last, and others print it first.
  const location = text.includes("Traceback (most recent call last)") ? locations.at(-1) : locations[0];
  return { message: message.trim(), location: location?.trim() ?? null };
}
