/** Reads folders and libraries from a pom.xml and from its parents. This code is pure. Source: Maven, POM Reference. */
import { type Artifact, findXml, readXmlText, type XmlElement } from "../../../tools/index.ts";
import { type BuildFile, createRepositories, type ResourceFolder, splitDependencies } from "./build-file.ts";

type Reader = (element: XmlElement, ...path: string[]) => string | undefined;

/** A property may use another. A circle ends here. */
const propertyDepthMax = 8;
/** Plugins that write sources, or compile another language. */
const generator = /protoc|protobuf|thrift|avro|antlr|jaxb|xjc|javacc|cxf|scala|kotlin|groovy|templating|generat|2pojo/;

/** `poms`: a project's own pom, and then those of its parents that lie beside it. */
export function parsePom(poms: readonly XmlElement[]): BuildFile {
  const read = createReader(poms);
  const findAll = (...path: string[]) => poms.flatMap((pom) => findXml(pom, ...path));
  const managed = findAll("dependencyManagement", "dependencies", "dependency");
  // Programs for Storm often have one profile for the IDE and one for the cluster, which differ only in Storm's scope.
  const declared = [
    ...findAll("dependencies", "dependency"),
    ...findAll("profiles", "profile", "dependencies", "dependency"),
  ]
    .map((element) => readDependency(element, managed, read))
    .filter(({ scope }) => scope !== "test");
  const artifacts = declared.filter(({ scope }) => scope !== "system").map(({ artifact }) => artifact);
  const imported = managed.filter((element) => read(element, "scope") === "import");
  const remoteParents = poms.slice(-1).flatMap((pom) => findXml(pom, "parent"));
  const plugins = findAll("build", "plugins", "plugin");
  return {
    ...splitDependencies(artifacts.filter((each, index) => artifacts.findIndex(isSameAs(each)) === index)),
    release: readRelease(poms, plugins, read),
    managedBy: [...imported, ...remoteParents].map((element) => readArtifact(element, read)),
    repositories: createRepositories(findAll("repositories", "repository").flatMap((each) => read(each, "url") ?? [])),
    jars: declared.flatMap(({ systemPath }) => systemPath ?? []),
    resources: findAll("build", "resources", "resource").map((element) => readResources(element, read)),
    mainClass: poms.slice(0, 1).flatMap((pom) => findMainClasses(pom, read))[0] ?? null,
    generatesCode:
      plugins.some((plugin) => generator.test(read(plugin, "artifactId") ?? "")) ||
      plugins.some((plugin) => findXml(plugin, "configuration", "annotationProcessorPaths").length > 0),
  };
}

/** The reader replaces `${name}` with the properties of the poms. An unknown name stays. */
function createReader(poms: readonly XmlElement[]): Reader {
  const findFirst = (...path: string[]) =>
    poms.map((pom) => readXmlText(pom, ...path)).find((text) => text !== undefined);
  const lookUp = (name: string) => {
    if (/^(project\.|pom\.)?basedir$/.test(name)) return ".";
    const path = name.replace(/^(project|pom)\./, "").split(".");
    const ofProfile = () => findFirst("profiles", "profile", "properties", name);
    return findFirst("properties", name) ?? ofProfile() ?? findFirst(...path) ?? findFirst("parent", ...path);
  };
  const expand = (text: string, depth: number): string =>
    depth === 0
      ? text
      : text.replace(/\$\{([^}]+)\}/g, (whole, name: string) => expand(lookUp(name) ?? whole, depth - 1));
  return (element, ...path) => {
    const text = readXmlText(element, ...path);
    return text === undefined ? undefined : expand(text, propertyDepthMax);
  };
}

function readDependency(element: XmlElement, managed: readonly XmlElement[], read: Reader) {
  const own = readArtifact(element, read);
  const entry = managed.find((each) => isSameAs(own)(readArtifact(each, read)));
  const inherited = entry && readArtifact(entry, read);
  const without = [...(own.without ?? []), ...(inherited?.without ?? [])];
  return {
    artifact: { ...own, version: own.version || (inherited?.version ?? ""), without },
    scope: read(element, "scope") ?? (entry && read(entry, "scope")),
    systemPath: read(element, "systemPath"),
  };
}

function readArtifact(element: XmlElement, read: Reader): Artifact {
  const readName = (of: XmlElement) => ({ group: read(of, "groupId") ?? "", artifact: read(of, "artifactId") ?? "" });
  const version = read(element, "version") ?? "";
  const type = read(element, "type");
  const classifier = read(element, "classifier");
  return {
    ...readName(element),
    version: version.includes("${") ? "" : version,
    ...(type === undefined ? {} : { type }),
    ...(classifier === undefined ? {} : { classifier }),
    without: findXml(element, "exclusions", "exclusion").map(readName),
  };
}

function isSameAs(one: Artifact): (other: Artifact) => boolean {
  return (other) => one.group === other.group && one.artifact === other.artifact && one.classifier === other.classifier;
}

function readRelease(poms: readonly XmlElement[], plugins: readonly XmlElement[], read: Reader): number | null {
  const names = ["release", "target"];
  const releases = [
    ...poms.flatMap((pom) => names.map((name) => read(pom, "properties", `maven.compiler.${name}`))),
    ...plugins.flatMap((plugin) => names.map((name) => read(plugin, "configuration", name))),
  ];
  return releases.map((release) => Number(release?.replace(/^1\./, ""))).find((release) => release > 0) ?? null;
}

function readResources(element: XmlElement, read: Reader): ResourceFolder {
  const includes = findXml(element, "includes", "include").flatMap((each) => read(each) ?? []);
  const excludes = findXml(element, "excludes", "exclude").flatMap((each) => read(each) ?? []);
  const target = read(element, "targetPath");
  return {
    folder: read(element, "directory") ?? "src/main/resources",
    // A path with a property, or one that leads upwards, means a place outside of the jar.
    ...(target === undefined || /\$\{|\.\.|^\//.test(target) ? {} : { target }),
    ...(includes.length === 0 ? {} : { includes }),
    ...(excludes.length === 0 ? {} : { excludes }),
  };
}

/** Each plugin has the element at another depth. */
function findMainClasses(element: XmlElement, read: Reader): string[] {
  if (element.name === "mainClass") return [read(element) ?? ""].filter((name) => name !== "");
  return element.children.flatMap((child) => findMainClasses(child, read));
}
