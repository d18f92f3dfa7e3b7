/** Finds in a program's output the line with its error and the line with the place, in any language. */

const errorLine = /^(?:[\w.:]*(?:Error|Exception)\b|✗ |fatal )/;
/** The places that Python, Node and Ruby print. */
const locationLine = /", line \d+|:\d+(?::\d+)?\)?$|:\d+:in /;
/** The last line that Node prints. */
const versionLine = /^Node\.js v/;

/** Null means that the text has no error. */
export function findError(text: string): { readonly message: string; readonly location: string | null } | null {
  const lines = text.split("\n").filter((line) => line.trim() !== "" && !versionLine.test(line));
  const message = lines.findLast((line) => errorLine.test(line)) ?? lines.at(-1);
  if (message === undefined) return null;
  const locations = lines.filter((line) => line !== message && locationLine.test(line));
  // Python prints the innermost call last, and others print it first.
  const location = text.includes("Traceback (most recent call last)") ? locations.at(-1) : locations[0];
  return { message: message.trim(), location: location?.trim() ?? null };
}
