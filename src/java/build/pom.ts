/**
 * Reads folders and the names of libraries from a pom.xml and its parents. Maven resolves the libraries.
 * This code is pure. Source: Maven, POM Reference.
 */
import {
  createPomReader,
  createXml,
  findXml,
  hasName,
  type PomReader,
  type Poms,
  readArtifact,
  type XmlElement,
} from "../../software/index.ts";
import { type BuildFile, type ResourceFolder, splitDependencies } from "./build-file.ts";

/** Plugins that generate sources, or compile another language. */
const generator = /protoc|protobuf|thrift|avro|antlr|jaxb|xjc|javacc|cxf|scala|kotlin|groovy|templating|generat|2pojo/;

export function parsePom(poms: Poms): BuildFile {
  const read = createPomReader(poms);
  const findAll = (...path: string[]) => poms.flatMap((pom) => findXml(pom, ...path));
  const managed = findAll("dependencyManagement", "dependencies", "dependency");
  // Read all profiles. Typically one is for the IDE and one for the cluster, and only Storm's scope differs.
  const declared = [
    ...findAll("dependencies", "dependency"),
    ...findAll("profiles", "profile", "dependencies", "dependency"),
  ]
    .map((element) => readDependency(element, managed, read))
    .filter(({ scope }) => scope !== "test");
  const artifacts = declared.filter(({ scope }) => scope !== "system").map(({ artifact }) => artifact);
  const plugins = findAll("build", "plugins", "plugin");
  return {
    ...splitDependencies(artifacts.filter((each, index) => artifacts.findIndex((one) => hasName(one, each)) === index)),
    release: readRelease(poms, plugins, read),
    poms,
    jars: declared.flatMap(({ systemPath }) => systemPath ?? []),
    resources: findAll("build", "resources", "resource").map((element) => readResources(element, read)),
    mainClass: poms.slice(0, 1).flatMap((pom) => findMainClasses(pom, read))[0] ?? null,
    generatesCode:
      plugins.some((plugin) => generator.test(read(plugin, "artifactId") ?? "")) ||
      plugins.some((plugin) => findXml(plugin, "configuration", "annotationProcessorPaths").length > 0),
  };
}

/** Returns a property's value, or undefined if the poms do not define it. */
export function readPomProperty(poms: Poms, name: string): string | undefined {
  const reference = `\${${name}}`;
  const value = createPomReader(poms)(createXml("value", reference));
  return value === reference ? undefined : value;
}

/** Returns the version of Spring Boot's parent pom, or null if the poms do not inherit from it. */
export function readBootVersion(poms: Poms): string | null {
  const read = createPomReader(poms);
  const child = poms.find((pom) => read(pom, "parent", "artifactId") === "spring-boot-starter-parent");
  return (child && read(child, "parent", "version")) ?? null;
}

/** Returns true if the poms pass `-parameters` to javac, which affects how MyBatis statements name their arguments. */
export function keepsParameterNames(poms: Poms): boolean {
  const read = createPomReader(poms);
  const asksForThem = (element: XmlElement): boolean =>
    read(element) === (/^(maven\.compiler\.)?parameters$/.test(element.name) ? "true" : "-parameters") ||
    element.children.some(asksForThem);
  return Number.parseInt(readBootVersion(poms) ?? "", 10) >= 2 || poms.some(asksForThem);
}

function readDependency(element: XmlElement, managed: readonly XmlElement[], read: PomReader) {
  const own = readArtifact(element, read);
  const entry = managed.find((each) => hasName(readArtifact(each, read), own)) ?? element;
  return {
    artifact: { ...own, version: own.version || readArtifact(entry, read).version },
    scope: read(element, "scope") ?? read(entry, "scope"),
    systemPath: read(element, "systemPath"),
  };
}

function readRelease(poms: readonly XmlElement[], plugins: readonly XmlElement[], read: PomReader): number | null {
  const names = ["release", "target"];
  const releases = [
    ...poms.flatMap((pom) => names.map((name) => read(pom, "properties", `maven.compiler.${name}`))),
    ...plugins.flatMap((plugin) => names.map((name) => read(plugin, "configuration", name))),
    ...(readBootVersion(poms) === null ? [] : poms.map((pom) => read(pom, "properties", "java.version"))),
  ];
  return releases.map((release) => Number(release?.replace(/^1\./, ""))).find((release) => release > 0) ?? null;
}

function readResources(element: XmlElement, read: PomReader): ResourceFolder {
  const includes = findXml(element, "includes", "include").flatMap((each) => read(each) ?? []);
  const excludes = findXml(element, "excludes", "exclude").flatMap((each) => read(each) ?? []);
  const target = read(element, "targetPath");
  return {
    folder: read(element, "directory") ?? "src/main/resources",
    // A target path that has a property or `..`, or is absolute, points outside the jar.
    ...(target === undefined || /\$\{|\.\.|^\//.test(target) ? {} : { target }),
    ...(includes.length === 0 ? {} : { includes }),
    ...(excludes.length === 0 ? {} : { excludes }),
    ...(read(element, "filtering") === "true" ? { isFiltered: true } : {}),
  };
}

/** Searches recursively, because each plugin declares the main class at a different depth. */
function findMainClasses(element: XmlElement, read: PomReader): string[] {
  if (element.name === "mainClass" || element.name === "start-class")
    return [read(element) ?? ""].filter((name) => name !== "");
  return element.children.flatMap((child) => findMainClasses(child, read));
}
