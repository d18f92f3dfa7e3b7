/** Reads the options for a JVM. */

/** Splits a string of JVM options as a shell would, preserving quoted spaces and removing the quotes. */
export function parseJavaOptions(text: unknown): string[] {
  const options = typeof text === "string" ? (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []) : [];
  return options.map((option) => option.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}
