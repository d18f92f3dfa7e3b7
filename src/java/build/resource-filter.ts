/** Substitutes the properties of a pom into resources. Source: Maven Resources Plugin, "Filtering". */
import { relative, resolve } from "../../platform/base/paths.ts";
import { type FileSystem, readUserTextIfExists } from "../../runtime/index.ts";
import { createPomReader, findXml } from "../../software/index.ts";
import { parseProperties } from "../needs/settings.ts";
import { readBootVersion, readPomProperty } from "./pom.ts";
import { includesResource, type Project } from "./project.ts";

const textFile = /\.(properties|ya?ml|xml|conf|cfg|ini|json|txt)$/;
/** The resources that Spring Boot's parent pom filters. */
const bootSettings = /\/application[^/]*\.(properties|ya?ml)$/;

/** Returns the file as Maven would pack it. An unknown property stays as it is written. */
export async function readResource(fs: FileSystem, projects: readonly Project[], path: string): Promise<Uint8Array> {
  const bytes = await fs.readFile(path);
  const project = textFile.test(path) ? projects.find((each) => isFiltered(each, path)) : undefined;
  if (project === undefined) return bytes;
  const { poms } = project.build;
  const filters = await readFilters(fs, project);
  // With Spring Boot, Maven replaces only `@name@`, and leaves the dollar placeholders to Spring.
  const placeholder = readBootVersion(poms) === null ? /@[\w.-]+@|\$\{[\w.-]+\}/g : /@[\w.-]+@/g;
  // Latin-1 keeps each byte, whichever encoding the file has.
  const text = Buffer.from(bytes).toString("latin1");
  const filtered = text.replaceAll(placeholder, (whole) => {
    const name = whole.replaceAll(/[@${}]/g, "");
    const value = filters.get(name) ?? readPomProperty(poms, name);
    return value === undefined ? whole : Buffer.from(value).toString("latin1");
  });
  return Buffer.from(filtered, "latin1");
}

function isFiltered({ folder, build }: Project, path: string): boolean {
  if (readBootVersion(build.poms) !== null && path.startsWith(`${folder}/`) && bootSettings.test(path)) return true;
  return build.resources.some((each) => {
    const name = relative(resolve(folder, each.folder), path);
    return each.isFiltered === true && !name.startsWith("..") && includesResource(each, name);
  });
}

/** Returns the properties of the files that the pom names as its filters. */
async function readFilters(fs: FileSystem, { folder, root, build: { poms } }: Project): Promise<Map<string, string>> {
  const read = createPomReader(poms);
  const paths = poms
    .flatMap((pom) => findXml(pom, "build", "filters", "filter"))
    .flatMap((element) => read(element) || [])
    .map((path) => resolve(folder, path))
    // An untrusted pom must not upload files from outside the project to a cluster.
    .filter((path) => path.startsWith(`${root}/`));
  const texts = await Promise.all(paths.map((path) => readUserTextIfExists(fs, path)));
  return parseProperties(texts.join("\n"));
}
