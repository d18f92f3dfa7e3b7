/** Reads which Storm a jar was built for, from the files that Maven or storm-lab put into it. */
import type { JarFile } from "./jar-file.ts";

/** A jar that storm-lab has compiled has this file, with the version of the Storm that its sources were written for. */
export const builtForFile = "META-INF/storm-lab/storm-version";

const stormArtifact = /<artifactId>\s*storm-(core|client|server)\s*<\/artifactId>/;

/** Returns null if the jar does not tell, or if its poms name several versions. */
export function readBuiltFor(jar: JarFile): string | null {
  const readText = (name: string) => jar.read(name)?.toString() ?? "";
  if (jar.has(builtForFile)) return readText(builtForFile);
  for (const artifact of ["storm-core", "storm-client"]) {
    const [, bundled] =
      /^version=(\S+)/m.exec(readText(`META-INF/maven/org.apache.storm/${artifact}/pom.properties`)) ?? [];
    if (bundled !== undefined) return bundled;
  }
  const poms = [...jar.names].filter((name) => name.startsWith("META-INF/maven/") && name.endsWith("/pom.xml"));
  const versions = new Set(poms.flatMap((name) => parseStormVersion(readText(name)) ?? []));
  return versions.size === 1 ? ([...versions][0] ?? null) : null;
}

function parseStormVersion(text: string): string | null {
  const pom = text.replaceAll(/<!--[\s\S]*?-->|<exclusions>[\s\S]*?<\/exclusions>/g, "");
  const readElement = (xml: string, name: string) => xml.split(`<${name}>`)[1]?.split("<")[0]?.trim() ?? "";
  const dependency = pom.match(/<dependency>[\s\S]*?<\/dependency>/g)?.find((each) => stormArtifact.test(each));
  const version = readElement(dependency ?? "", "version").replace(/^\$\{(.+)\}$/, (_, name: string) =>
    readElement(pom, name),
  );
  return /^\d[\w.-]*$/.test(version) ? version : null;
}
