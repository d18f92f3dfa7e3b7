/** Reads Java's .properties files, such as zoo.cfg. Source: java.util.Properties.load. */

export interface Property {
  readonly key: string;
  readonly value: string;
  /** The first line of the property, counted from 1. */
  readonly line: number;
}

/**
 * Returns properties in the order of the file, with repeated keys. A backslash escapes the next character:
 * `D:\zk` means `D:zk`, `D:\\zk` means `D:\zk`.
 */
export function parseProperties(text: string): Property[] {
  const properties: Property[] = [];
  const lines = text.split(/\r\n|\n|\r/);
  for (let index = 0; index < lines.length; index++) {
    const start = index;
    let logical = trimStart(lines[index] ?? "");
    if (logical === "" || logical.startsWith("#") || logical.startsWith("!")) continue;
    while (hasContinuation(logical) && index + 1 < lines.length) {
      index++;
      logical = logical.slice(0, -1) + trimStart(lines[index] ?? "");
    }
    if (hasContinuation(logical)) logical = logical.slice(0, -1);
    properties.push({ ...splitLine(logical), line: start + 1 });
  }
  return properties;
}

function trimStart(line: string): string {
  return line.replace(/^[ \t\f]+/, "");
}

/** Returns whether the line ends with an odd number of backslashes. */
function hasContinuation(line: string): boolean {
  return (/\\*$/.exec(line)?.[0].length ?? 0) % 2 === 1;
}

function splitLine(line: string): { key: string; value: string } {
  let end = 0;
  while (end < line.length && !/[=: \t\f]/.test(line[end]!)) end += line[end] === "\\" ? 2 : 1;
  const key = line.slice(0, end);
  const rest = line.slice(end).replace(/^[ \t\f]*[=:]?[ \t\f]*/, "");
  return { key: unescapeText(key), value: unescapeText(rest) };
}

function unescapeText(text: string): string {
  return text.replace(/\\(u[0-9a-fA-F]{4}|[\s\S]|$)/g, (_whole, escaped: string) => {
    if (escaped.length === 5) return String.fromCharCode(Number.parseInt(escaped.slice(1), 16));
    return simpleEscapes.get(escaped) ?? escaped;
  });
}

const simpleEscapes = new Map([
  ["t", "\t"],
  ["n", "\n"],
  ["r", "\r"],
  ["f", "\f"],
]);
