/**
 * Storm 1 had copies of some libraries below its own package, and IDEs offered them for import. Today's Storm lacks
 * them, so a program gets the original libraries in their place. This code is pure.
 */
import type { Replacement } from "../rewriter/rewrite-classes.ts";
import type { JarFile } from "./jar-file.ts";

const removedPackages = ["org.json.simple", "org.joda.time", "org.apache.commons.collections"];

/** Returns the names by which code may know a library's package: its own, and that of Storm's former copy. */
export function listPackageNames(packageName: string): string[] {
  return removedPackages.includes(packageName) ? [packageName, `org.apache.storm.shade.${packageName}`] : [packageName];
}

/** Renames only the libraries that `jars` contain. The link check explains the others. */
export function listUnshadingReplacements(jars: readonly JarFile[]): Replacement[] {
  const names = jars.flatMap((jar) => [...jar.names]);
  return removedPackages
    .map((name) => `${name.replaceAll(".", "/")}/`)
    .filter((folder) => names.some((name) => name.startsWith(folder)))
    .map((folder) => ({ pattern: new RegExp(`org/apache/storm/shade/${folder}`), to: folder }));
}
