/** Reads which Storm and Java a jar was built for, from the files that Maven or storm-lab put into it. */
import { findXml, isXmlProblem, parseXml, readXmlText } from "../../software/index.ts";
import { isBuiltForJava8 } from "../java-8/locale-data.ts";
import type { JarFile } from "./jar-file.ts";

/** A jar that storm-lab has compiled has this file, with the version of the Storm that its sources were written for. */
export const builtForFile = "META-INF/storm-lab/storm-version";

/** Each jar that storm-lab has compiled has this empty file. Such a jar contains no library. */
export const compiledMark = "META-INF/storm-lab/compiled";

/** A jar that storm-lab has compiled has this empty file if its build file is for Java 8. Its classes may be newer. */
export const java8Mark = "META-INF/storm-lab/java-8";

const stormArtifact = /^storm-(core|client|server)$/;

/** Returns the Storm version that the jar was built for, or null if it declares none or several. */
export async function readBuiltFor(jar: JarFile): Promise<string | null> {
  const readText = (name: string) => jar.read(name)?.toString() ?? "";
  if (jar.has(builtForFile)) return readText(builtForFile);
  for (const artifact of ["storm-core", "storm-client"]) {
    const [, bundled] =
      /^version=(\S+)/m.exec(readText(`META-INF/maven/org.apache.storm/${artifact}/pom.properties`)) ?? [];
    if (bundled !== undefined) return bundled;
  }
  const poms = [...jar.names].filter((name) => name.startsWith("META-INF/maven/") && name.endsWith("/pom.xml"));
  const named = await Promise.all(poms.map((name) => parseStormVersion(jar.read(name))));
  const versions = new Set(named.filter((version) => version !== null));
  return versions.size === 1 ? ([...versions][0] ?? null) : null;
}

/** `release`: the target Java of the main class. `builtFor`: the result of `readBuiltFor`. Null means unknown. */
export function isJarForJava8(jar: JarFile, release: number | null, builtFor: string | null): boolean {
  return jar.has(compiledMark) ? jar.has(java8Mark) : isBuiltForJava8(release, builtFor);
}

/** Returns the Storm version in a pom, or null if the pom is invalid or does not mention Storm. */
async function parseStormVersion(bytes: Buffer | null): Promise<string | null> {
  if (!bytes?.includes("storm-")) return null;
  const pom = await parseXml(bytes);
  if (isXmlProblem(pom)) return null;
  const sections = [pom, ...findXml(pom, "dependencyManagement"), ...findXml(pom, "profiles", "profile")];
  const findProperty = (name: string) => sections.flatMap((each) => readXmlText(each, "properties", name) ?? [])[0];
  const [written = ""] = sections
    .flatMap((section) => findXml(section, "dependencies", "dependency"))
    .filter((dependency) => stormArtifact.test(readXmlText(dependency, "artifactId") ?? ""))
    .flatMap((dependency) => readXmlText(dependency, "version") ?? []);
  const version = written.replace(/^\$\{(.+)\}$/, (_, name: string) => findProperty(name) ?? "");
  return /^\d[\w.-]*$/.test(version) ? version : null;
}
