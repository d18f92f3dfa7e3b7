/**
 * Java 8 let libraries look into its own classes. Old versions of Spring need that, and so does Kryo for a persistent
 * window. Java 17 allows it only for packages that are opened at its start.
 */
import { dirname } from "../platform/base/paths.ts";
import type { FileSystem } from "../runtime/index.ts";

const packages = [
  ...["java.lang", "java.lang.invoke", "java.lang.reflect", "java.io", "java.math", "java.net", "java.nio"],
  ...["java.text", "java.time", "java.util", "java.util.concurrent", "java.util.concurrent.atomic", "sun.nio.ch"],
];

/** `java`: the path of that program. Java 8 has no modules, and would refuse these options. */
export async function listOpenOptions(fs: FileSystem, java: string): Promise<string[]> {
  if ((await fs.stat(`${dirname(dirname(java))}/lib/modules`)) === null) return [];
  return packages.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`);
}
