/** The rules that rename the packages of Storm 0.x and JStorm to the current names. This code is pure. */
import type { Replacement } from "../rewriter/rewrite-classes.ts";
import type { ClassFile } from "./class-file.ts";

/**
 * Old and new package names; the first match wins. The later entries are libraries that each Storm shades differently.
 */
const packages: ReadonlyArray<readonly [before: string, now: string]> = [
  ["backtype/storm/", "org/apache/storm/"],
  ["storm/trident/", "org/apache/storm/trident/"],
  ["org/apache/thrift7/", "org/apache/storm/thrift/"],
  ["org/apache/storm/guava/", "org/apache/storm/shade/com/google/common/"],
  ["org/apache/storm/commons/", "org/apache/storm/shade/org/apache/commons/"],
  ["org/apache/storm/curator/", "org/apache/storm/shade/org/apache/curator/"],
  ["shade/storm/org/apache/thrift/", "org/apache/storm/thrift/"],
  ["shade/storm/", "org/apache/storm/shade/"],
];

/** Matches the start of a name, or the `L` before it in a descriptor, so that `com.example.storm.trident` is kept. */
const nameStart = String.raw`(?<![\w$./])((?:[BCDFIJSZ]*L)?)`;
const anyOldName = new RegExp(
  `${nameStart}(?:${packages.map(([before]) => before.replaceAll("/", "[./]")).join("|")})`,
);

/** Returns the current name of a class or file, with slashes. Returns null if it is in none of the old packages. */
export function findNewName(name: string): string | null {
  const [before, now] = packages.find(([prefix]) => name.startsWith(prefix)) ?? [];
  return before === undefined ? null : now + name.slice(before.length);
}

/** True if a class needs `listStorm0Replacements`. */
export function hasOldNames(file: ClassFile): boolean {
  return file.listTexts().some((text) => anyOldName.test(text));
}

/**
 * Returns the replacements that rename the packages of Storm 0.x. `kept` lists the program's own classes in those
 * packages (with slashes), which are not renamed.
 */
export function listStorm0Replacements(kept: readonly string[]): Replacement[] {
  const names = kept.map((name) => name.replaceAll("$", String.raw`\$`).replaceAll("/", "[./]"));
  const unlessKept = names.length === 0 ? "" : String.raw`(?!(?:${names.join("|")})(?![\w$]))`;
  return packages.flatMap(([before, now]) => {
    // Rename a dotted string only if it is a class name, as in a conf value. Other strings are the program's data.
    const className = String.raw`^${unlessKept}${before.replaceAll("/", "[.]")}((?:[a-z]\w*[.])*[A-Z][\w$]*)$`;
    return [
      { pattern: new RegExp(nameStart + unlessKept + before), to: `$1${now}` },
      { pattern: new RegExp(className), to: `${now.replaceAll("/", ".")}$1` },
    ];
  });
}
