/**
 * Finds files that a source refers to but has not loaded yet: `import("./late.ts")`, `require("./late.cjs")`, and data
 * by `new URL("./words.txt", import.meta.url)` or `join(import.meta.dirname, "words.txt")`. It finds only string
 * literals, not computed paths.
 */

export interface Reference {
  /** `data` is a relative URL, and `path` is a relative path. */
  readonly kind: "import" | "require" | "data" | "path";
  readonly specifier: string;
}

const quoted = String.raw`(["'\`])((?:(?!\1)[^\n$\\])+)\1`;

const patterns: ReadonlyArray<readonly [Reference["kind"], RegExp]> = [
  // Skip `import type` and `export type`, which are removed with the types.
  [
    "import",
    new RegExp(String.raw`(?<=^|[;}\n])\s*(?:import|export)\b(?!\s+type\b)(?:[^"'\`;()=]*?\bfrom)?\s*${quoted}`, "g"),
  ],
  ["import", new RegExp(String.raw`\bimport\s*\(\s*${quoted}`, "g")],
  ["require", new RegExp(String.raw`\brequire\s*\(\s*${quoted}\s*\)`, "g")],
  ["require", new RegExp(String.raw`\brequire\.resolve\s*\(\s*${quoted}\s*\)`, "g")],
  ["import", new RegExp(String.raw`\bimport\.meta\.resolve\s*\(\s*${quoted}\s*\)`, "g")],
  [
    "path",
    new RegExp(String.raw`\b(?:join|resolve)\s*\(\s*(?:import\.meta\.dirname|__dirname)\s*,\s*${quoted}\s*\)`, "g"),
  ],
  ["data", new RegExp(String.raw`\bnew\s+URL\s*\(\s*${quoted}\s*,\s*import\.meta\.url\s*\)`, "g")],
];

/** Returns the distinct references. Comment lines are skipped, but other non-code text may produce false matches. */
export function findReferences(source: string): Reference[] {
  const found = new Map<string, Reference>();
  for (const [kind, pattern] of patterns) {
    for (const match of source.matchAll(pattern)) {
      const specifier = match[2] as string;
      const at = match.index + match[0].length;
      if (!isCommentLine(source, at)) found.set(`${kind} ${specifier}`, { kind, specifier });
    }
  }
  return [...found.values()];
}

function isCommentLine(source: string, at: number): boolean {
  return /^\s*(\/\/|\/?\*)/.test(source.slice(source.lastIndexOf("\n", at - 1) + 1, at));
}
