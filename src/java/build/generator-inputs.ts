/** Finds the files from which a Maven plugin generates code, such as Avro schemas. */
import type { FileSystem } from "../../runtime/index.ts";
import type { Project } from "./project.ts";
import type { SourceFile } from "./source-file.ts";
import type { SourceTree } from "./source-tree.ts";

/** The inputs of the plugins that pom.ts recognizes. A pom may keep them in any folder. */
const inputFile = /\.(avsc|avdl|avpr|proto|thrift|g4?|xsd|xjb|wsdl|jjt?|scala|kt|groovy)$/;
/** Each plugin also has a default folder in src/main, where other names occur. */
const pluginFolder = /\/src\/main\/(?!java\/|resources\/|webapp\/)[^/]+\//;
/** The headers that Avro, Thrift, protoc, ANTLR, JAXB and JavaCC write. */
const generatedHeader = /DO NOT EDIT|\bGenerated (by|from)\b/i;
const headerCharacters = 600;
/** Unpacking or cloning a project writes its files at slightly different times, and zip rounds to two seconds. */
const copyMsMax = 3000;

export async function listGeneratorInputs(tree: SourceTree, { build, folder }: Project): Promise<string[]> {
  if (!build.generatesCode) return [];
  return (await tree.listBelow(folder)).filter((path) => inputFile.test(path) || pluginFolder.test(path));
}

/**
 * Returns true if `sources` include generated code that is older than a generator's input. Many poms write that code
 * into src/main/java, where it still compiles after a schema has changed.
 */
export async function hasOutdatedCode(
  tree: SourceTree,
  project: Project,
  sources: readonly SourceFile[],
): Promise<boolean> {
  if (!project.build.generatesCode) return false;
  const isGenerated = ({ text }: SourceFile) => generatedHeader.test(text.slice(0, headerCharacters));
  if (!sources.some(isGenerated)) return false;
  // A plugin rewrites only the classes of the changed schema, which this program may not use.
  const generated = (await tree.readBelow(project.folder)).filter(isGenerated).map(({ path }) => path);
  const inputs = await listGeneratorInputs(tree, project);
  return (await findNewestMs(tree.fs, inputs)) > (await findNewestMs(tree.fs, generated)) + copyMsMax;
}

async function findNewestMs(fs: FileSystem, paths: readonly string[]): Promise<number> {
  let newestMs = 0;
  for (const path of paths) newestMs = Math.max(newestMs, (await fs.stat(path))?.modifiedMs ?? 0);
  return newestMs;
}
