/**
 * Turns a chunk of esbuild, an ES module, into a script that V8 can cache and `loader.ts` can run.
 * Each line keeps its number, so the source map stays valid.
 * An import becomes a constant, so no module may change a variable that it exports.
 */
import { Script } from "node:vm";
import { type Export, type Import, init, parse } from "es-module-lexer";

await init();

export interface ChunkScript {
  /** The script, in ASCII so that V8 stores one byte per character. */
  readonly text: string;
  /** The chunks that must be loaded before this one. */
  readonly importedChunks: readonly string[];
  /** Whether the chunk uses top-level await, so that only `import()` can load it. */
  readonly isAsync: boolean;
  readonly exportedNames: readonly string[];
}

type Edit = readonly [start: number, end: number, text: string];

export function toChunkScript(source: string): ChunkScript {
  const [imports, exports] = parse(source);
  const named = exports.filter((each) => each.type !== "reexport-all");
  const edits = imports.map((each) => replaceImport(source, each));
  for (const start of new Set(named.map(({ exportStart }) => exportStart))) edits.push(removeExport(source, start));
  const fields = named.map(toField);
  const [, code = "", mapComment = ""] =
    /^(.*?)(\/\/# sourceMappingURL=\S+\n)?$/s.exec(applyEdits(source, edits)) ?? [];
  const body = escapeNonAscii(`(__loader, require) { "use strict"; ${code}\nreturn { ${fields.join(", ")} };\n}`);
  const isAsync = body.includes("await") && !isValid(`(function ${body})`);
  return {
    text: `module.exports = (${isAsync ? "async " : ""}function ${body});\n${mapComment}`,
    importedChunks: imports.flatMap((each) => (each.type === "static" ? (findChunkName(each.specifier) ?? []) : [])),
    isAsync,
    exportedNames: named.map(({ name }) => name),
  };
}

function findChunkName(specifier: string | undefined): string | null {
  return specifier?.startsWith("./chunk-") === true ? specifier.slice("./".length) : null;
}

function replaceImport(source: string, found: Import): Edit {
  const { importStart, importEnd } = found;
  if (found.type === "import-meta") return [importStart, importEnd, "__loader.meta"];
  if (found.type === "reexport-star") return fail(source.slice(importStart, importEnd));
  const chunk = findChunkName(found.specifier);
  if (found.type === "dynamic")
    return chunk === null
      ? [importStart, importStart, "__loader."]
      : [importStart, importEnd, `__loader.importChunk("${chunk}")`];
  const load = chunk === null ? `__loader.loadBuiltin("${found.specifier}")` : `__loader.loadChunk("${chunk}")`;
  const statement = source.slice(importStart, importEnd);
  const clause = /^import\s*(?:(.*?)\s*from\s*)?"[^"]+"$/s.exec(statement) ?? fail(statement);
  return [importStart, importEnd, clause[1] === undefined ? load : `const ${toPattern(clause[1])} = ${load}`];
}

/** `a, { b as c }` becomes `{ default: a, b: c }`, and `* as a` becomes `a`. */
function toPattern(clause: string): string {
  if (clause.startsWith("* as ")) return clause.slice("* as ".length);
  const [, first, named = ""] = /^([\w$]+)?[\s,]*(?:\{(.*)\})?$/s.exec(clause) ?? fail(`import ${clause}`);
  return `{ ${first === undefined ? "" : `default: ${first}, `}${named.replaceAll(" as ", ": ").replaceAll(/\s+/g, " ")}}`;
}

/** esbuild ends a chunk with one list of exports, or with the default export of a CommonJS package. */
function removeExport(source: string, start: number): Edit {
  if (source.startsWith("export default ", start)) return [start, start + "export default".length, "const __default ="];
  const [list] = /^export \{[^}]*\};/.exec(source.slice(start)) ?? fail(source.slice(start).split("\n", 1).join());
  return [start, start + list.length, ""];
}

/**
 * Converts an export to an object field. The lexer reports an exported import as a re-export without its local name, so
 * that value is read from its module.
 */
function toField(found: Exclude<Export, { type: "reexport-all" }>): string {
  if (found.type === "direct") return `${found.name}: ${found.localName ?? "__default"}`;
  const chunk = findChunkName(found.from);
  const module = chunk === null ? `__loader.loadBuiltin("${found.from}")` : `__loader.loadChunk("${chunk}")`;
  return `${found.name}: ${module}${found.importName === null ? "" : `.${found.importName}`}`;
}

function applyEdits(source: string, edits: readonly Edit[]): string {
  let text = "";
  let at = 0;
  for (const [start, end, replacement] of edits.toSorted(([a], [b]) => a - b)) {
    text += `${source.slice(at, start)}${replacement}${source.slice(start, end).replaceAll(/[^\n]/g, "")}`;
    at = end;
  }
  return text + source.slice(at);
}

/** Escapes non-ASCII characters, which esbuild leaves in comments and regular expressions. */
function escapeNonAscii(text: string): string {
  return text.replaceAll(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function isValid(script: string): boolean {
  try {
    return new Script(script) instanceof Script;
  } catch {
    return false;
  }
}

function fail(statement: string): never {
  throw new Error(`this statement is not supported in a chunk: ${statement}`);
}
