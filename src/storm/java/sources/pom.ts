/** Reads from a pom.xml what a build without Maven needs, and whether such a build is right. This code is pure. */
import {
  type Artifact,
  type ArtifactRepository,
  findXml,
  parseXml,
  readXmlText,
  type XmlElement,
} from "../../../../provision/index.ts";

export interface Pom {
  /** True: only Maven builds it right. It has a parent, modules, profiles, folders of its own, or a plugin that may make code. */
  readonly needsMaven: boolean;
  /** Null: it names no Storm. */
  readonly stormVersion: string | null;
  /** The Java that it compiles for. Null: it names none. */
  readonly release: number | null;
  /** The libraries that the program needs besides Storm. */
  readonly dependencies: readonly Artifact[];
  /** The libraries that only the compiler needs. */
  readonly provided: readonly Artifact[];
  readonly repositories: readonly ArtifactRepository[];
  /** Null: it names none. */
  readonly mainClass: string | null;
}

const stormItself = ["storm-core", "storm-client", "storm-server"].map((artifact) => ({
  group: "org.apache.storm",
  artifact,
}));
/** Storm's own jars hold these, and come first on each class path. */
const inStorm =
  /^(org\.slf4j:(slf4j-api|slf4j-log4j12|log4j-over-slf4j)|org\.apache\.logging\.log4j:log4j-(api|core))$/;
/** These plugins change no class. */
const plainPlugin =
  /^(maven-(clean|resources|compiler|surefire|jar|shade|assembly|dependency|source|javadoc|install|deploy|site)-plugin|exec-maven-plugin)$/;
const forMavenAlone = [
  ["parent"],
  ["modules", "module"],
  ["profiles", "profile"],
  ["dependencyManagement", "dependencies", "dependency"],
  ["dependencies", "dependency", "systemPath"],
  ["build", "resources", "resource"],
];

export function parsePom(text: string): Pom {
  const project = parseXml(text);
  const read = createReader(project);
  const declared = findXml(project, "dependencies", "dependency").map((element) => ({
    scope: read(element, "scope") ?? "compile",
    artifact: readArtifact(element, read),
  }));
  const isStorm = ({ group, artifact }: Artifact) =>
    stormItself.some((one) => one.group === group && one.artifact === artifact);
  const others = declared.filter(
    ({ artifact }) => !isStorm(artifact) && !inStorm.test(`${artifact.group}:${artifact.artifact}`),
  );
  const withScope = (...scopes: string[]) =>
    others.filter(({ scope }) => scopes.includes(scope)).map(({ artifact }) => artifact);
  const [dependencies, provided] = [withScope("compile", "runtime"), withScope("provided")];
  const plugins = findXml(project, "build", "plugins", "plugin");
  const releases = [
    ...["release", "target"].map((name) => read(project, "properties", `maven.compiler.${name}`)),
    ...plugins.flatMap((plugin) => ["release", "target"].map((name) => read(plugin, "configuration", name))),
  ];
  const mainClass = /<mainClass>\s*([^<\s]+)/.exec(text.replace(/<!--[\s\S]*?-->/g, ""))?.[1] ?? null;
  return {
    needsMaven:
      project.name !== "project" ||
      forMavenAlone.some((path) => findXml(project, ...path).length > 0) ||
      !/^(\$\{(project\.)?basedir\}\/)?src\/main\/java\/?$/.test(
        read(project, "build", "sourceDirectory") ?? "src/main/java",
      ) ||
      plugins.some((plugin) => !plainPlugin.test(read(plugin, "artifactId") ?? "")) ||
      /<(relocation|annotationProcessorPaths|compilerArgs?|compilerArgument)>/.test(text) ||
      [...dependencies, ...provided].some(({ version, artifact }) => /^$|\$\{/.test(version) || artifact === "lombok"),
    stormVersion: declared.find(({ artifact }) => isStorm(artifact))?.artifact.version ?? null,
    release: releases.map((release) => Number(release?.replace(/^1\./, ""))).find((release) => release > 0) ?? null,
    ...{ dependencies, provided, mainClass },
    repositories: findXml(project, "repositories", "repository").map((element) => ({
      id: read(element, "id") ?? "",
      url: read(element, "url") ?? "",
    })),
  };
}

type Reader = (element: XmlElement, ...path: string[]) => string | undefined;

/** The reader replaces `${name}` with the pom's properties. An unknown name stays. */
function createReader(project: XmlElement): Reader {
  const lookUp = (name: string) =>
    readXmlText(project, "properties", name) ??
    (name.startsWith("project.") ? readXmlText(project, name.slice("project.".length)) : undefined);
  return (element, ...path) =>
    readXmlText(element, ...path)?.replace(/\$\{([^}]+)\}/g, (whole, name: string) => lookUp(name) ?? whole);
}

function readArtifact(element: XmlElement, read: Reader): Artifact {
  const readName = (of: XmlElement) => ({ group: read(of, "groupId") ?? "", artifact: read(of, "artifactId") ?? "" });
  const [type, classifier] = [read(element, "type"), read(element, "classifier")];
  return {
    ...readName(element),
    version: read(element, "version") ?? "",
    ...(type === undefined ? {} : { type }),
    ...(classifier === undefined ? {} : { classifier }),
    without: [...findXml(element, "exclusions", "exclusion").map(readName), ...stormItself],
  };
}
