/** Extracts the package, types and imports of a Java source file without a compiler. This code is pure. */
import { decodeDamagedText, decodeText } from "../../platform/base/index.ts";
import { basename } from "../../platform/base/paths.ts";

export interface SourceFile {
  /** The absolute path of the file. */
  readonly path: string;
  /** The cleaned text that is passed to javac. Its line numbers match the file. */
  readonly text: string;
  /** The text with comments and literals replaced by spaces. */
  readonly code: string;
  /** The string literals, with their quotes. */
  readonly literals: readonly string[];
  /** An empty string means that the file has no package line. */
  readonly packageName: string;
  /** The simple names of its top-level types. */
  readonly types: readonly string[];
  /** The name that javac requires for the file, without `.java`. */
  readonly name: string;
  /** The binary names of its classes with a `main`, top-level ones first. */
  readonly mainClasses: readonly string[];
}

/** Matches Java's comments and literals. Source: The Java Language Specification, 3.7 and 3.10. */
const commentOrLiteral = /\/\/.*|\/\*[\s\S]*?\*\/|"""(?:\\[\s\S]|[^\\])*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/g;
/** Unicode spaces that appear in code copied from web pages, and that javac rejects. */
const webBlank = /[\u00a0\u2000-\u200b\u202f\u3000\ufeff]/g;
const identifier = String.raw`[\p{L}_$][\p{L}\p{N}_$]*`;
const anyIdentifier = new RegExp(identifier, "gu");
const typeImport = new RegExp(String.raw`\bimport\s+(?:${identifier}\.)+(${identifier})\s*;`, "gu");
const wildcardImport = new RegExp(String.raw`\bimport\s+(${identifier}(?:\.${identifier})*)\.\*`, "gu");
const qualifiedName = new RegExp(String.raw`${identifier}(?:\.${identifier})*`, "gu");
const outerClasses = /(?:\.[A-Z]\w*)+$/;
const typeStart = String.raw`(?<![\w$.])(?:class|interface|enum|record(?=\s+${identifier}\s*[(<]))\s+(?<type>${identifier})`;
const mainStart = String.raw`(?<main>\bvoid\s+main\s*\(\s*(?:final\s+)?(?:java\.lang\.)?String\b)`;
const structure = new RegExp(String.raw`[{};]|\bpublic\b|${typeStart}|${mainStart}`, "gu");

export function parseSourceFile(path: string, bytes: Uint8Array): SourceFile {
  // Comments pasted in another encoding are common, and change nothing.
  const shown = decodeDamagedText(bytes);
  const isDamaged =
    shown.includes("\uFFFD") &&
    shown.replace(commentOrLiteral, (part) => (part.startsWith("/") ? "" : part)).includes("\uFFFD");
  const original = isDamaged ? decodeText(bytes, path) : shown;
  const masked = original.replace(commentOrLiteral, (part) => part.replace(/[^\n]/g, " "));
  const { text, code } = removeUnusedImports(
    original.replace(webBlank, (blank, at: number) => (masked[at] === blank ? " " : blank)),
    masked.replace(webBlank, " "),
  );
  const literals = original.match(commentOrLiteral)?.filter((part) => part.startsWith('"')) ?? [];
  const packageName = /^\s*package\s+([^;{}()]+);/.exec(code)?.[1]?.replace(/[^\p{L}\p{N}_$.]/gu, "") ?? "";
  const { types, publicType, mains } = readTypes(code);
  const mainClasses = mains.map((main) => (packageName === "" ? main : `${packageName}.${main}`));
  return { path, text, code, literals, packageName, types, name: publicType ?? basename(path, ".java"), mainClasses };
}

/** Replaces unused imports with spaces. Editors often leave imports of classes that only an old Java or Storm had. */
function removeUnusedImports(text: string, code: string): Pick<SourceFile, "text" | "code"> {
  const used = new Set(code.replace(typeImport, "").match(anyIdentifier));
  const unused = [...code.matchAll(typeImport)].filter(([, type = ""]) => !used.has(type));
  const blank = (whole: string) =>
    unused.reduce(
      (rest, { index, 0: line }) =>
        rest.slice(0, index) + line.replace(/[^\r\n]/g, " ") + rest.slice(index + line.length),
      whole,
    );
  return { text: blank(text), code: blank(code) };
}

function readTypes(code: string) {
  const types: string[] = [];
  const mains: string[] = [];
  /** For each open brace, the name of the type that it declares, or null for other blocks. */
  const open: (string | null)[] = [];
  let declared: string | null = null;
  let publicType: string | null = null;
  let isPublic = false;
  for (const { 0: token, groups = {} } of code.matchAll(structure)) {
    if (token === "public") isPublic = true;
    else if (groups.type !== undefined) {
      declared = groups.type;
      if (open.length === 0) types.push(declared);
      if (open.length === 0 && isPublic) publicType ??= declared;
    } else if (groups.main !== undefined) {
      if (open.length > 0 && !open.includes(null)) mains.push(open.join("$"));
    } else {
      if (token === "{") open.push(declared);
      if (token === "}") open.pop();
      declared = null;
      isPublic = false;
    }
  }
  return { types, publicType, mains: mains.sort((a, b) => a.split("$").length - b.split("$").length) };
}

/** Returns every word of the code that could name a type. */
export function listIdentifiers({ code }: SourceFile): Set<string> {
  return new Set(code.match(anyIdentifier));
}

/** Returns the packages in imports and qualified names, assuming that only type names are capitalized. */
export function listPackages({ code }: SourceFile): Set<string> {
  const names = [...code.matchAll(/(?<![\w.])((?:[a-z_]\w*\.)+)(?:[A-Z]|\*)|\bimport\s+((?:\w+\.)+)[\w*]+\s*;/g)];
  // In the import of a nested class, the outer class follows the package and must be removed.
  return new Set(names.map(([, named, imported]) => (named ?? imported ?? "").slice(0, -1).replace(outerClasses, "")));
}

/**
 * Maps each qualifier in the code to the names that follow it, which may be types of that package. For example, `a.b.C`
 * maps `a` to `b`, and `a.b` to `C`.
 */
export function listQualifiedNames({ code }: SourceFile): Map<string, Set<string>> {
  const names = new Map<string, Set<string>>();
  for (const name of new Set(code.match(qualifiedName))) {
    const words = name.split(".");
    for (const [index, word] of words.entries()) {
      const qualifier = words.slice(0, index).join(".");
      if (index > 0) names.set(qualifier, (names.get(qualifier) ?? new Set<string>()).add(word));
    }
  }
  return names;
}

/** Returns the packages and classes that the code imports with a wildcard. */
export function listWildcardImports({ code }: SourceFile): string[] {
  return [...code.matchAll(wildcardImport)].map(([, name = ""]) => name);
}

/** Works like `listPackages`, but leaves out what is more likely a variable, as `conf` is in `conf.TIMEOUT`. */
export function listLikelyPackages(source: SourceFile): string[] {
  const isImported = (name: string) => new RegExp(String.raw`\bimport\s+(static\s+)?${name}\.`).test(source.code);
  return [...listPackages(source)].filter((name) => isImported(name) || /^(?!this\.)\w+\./.test(name));
}

/** Returns the simple names of the types that the code imports one by one. */
export function listImportedTypes({ code }: SourceFile): Set<string> {
  return new Set([...code.matchAll(typeImport)].map(([, type = ""]) => type));
}

/** Returns the full names of classes in a text, such as `org.example.Driver`. */
export function listClassNames(text: string): string[] {
  return text.match(/(?<![\w.])(?:[a-z_]\w*\.)+[A-Z]\w*/g) ?? [];
}

/** Detects Storm 1 code: it creates a LocalCluster without handling the checked exception that Storm 2 added. */
export function looksLikeStorm1({ code }: SourceFile): boolean {
  const handlesAll = /\b(?:throws|catch)\b[^{;]*\b(?:Exception|Throwable)\b/.test(code);
  return /\bnew\s+LocalCluster\s*\(/.test(code) && !handlesAll;
}

/** Returns whether `open` or `prepare` takes a raw `Map`, as in the interfaces of Storm 1 and earlier. */
export function hasStorm1Signatures({ code }: SourceFile): boolean {
  return /\bvoid\s+(?:open|prepare)\s*\(\s*(?:final\s+|@\w+(?:\([^)]*\))?\s*)*Map\s+\w/.test(code);
}
