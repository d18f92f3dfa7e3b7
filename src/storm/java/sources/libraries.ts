/**
 * Gets the libraries that a program needs: those of its build files, and those that old Storms or Java 8 brought along.
 */
import { createHash } from "node:crypto";
import type { StormLabError } from "../../../platform/base/index.ts";
import { basename, dirname } from "../../../platform/base/paths.ts";
import { type FileSystem, readTextIfExists, replaceFile } from "../../../runtime/index.ts";
import {
  type ArtifactRequest,
  findLibrarySet,
  getAvailableArtifacts,
  getLibrarySet,
  getPinnedLibraries,
  type PinnedLibrary,
} from "../../../tools/index.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import { hasStorm } from "../link/adapt-jars.ts";
import { JarFile } from "../link/jar-file.ts";
import type { ProgramFiles } from "./program.ts";
import { listClassNames, listLikelyPackages, listPackages, type SourceFile } from "./source-file.ts";

export interface Libraries {
  /** Absolute paths. */
  readonly jars: readonly string[];
  /** Why a library is missing. Null means that none is. It matters only if the program does not compile. */
  readonly failure: StormLabError | null;
  /** Call it when the program has compiled. Later builds then take the same jars, without Maven. */
  remember(): Promise<void>;
}

/** `file` matches the name of a jar that has the package, too. */
const implied: ReadonlyArray<{ packageName: string; file: RegExp; libraries: readonly PinnedLibrary[] }> = [
  { packageName: "com.google.common", file: /^guava-/, libraries: ["guava"] },
  { packageName: "org.json.simple", file: /^json[-_]simple/, libraries: ["jsonSimple"] },
  { packageName: "org.joda.time", file: /^joda-time-/, libraries: ["jodaTime"] },
  { packageName: "org.apache.commons.collections", file: /^commons-collections-3/, libraries: ["commonsCollections"] },
  { packageName: "clojure", file: /^clojure-\d/, libraries: ["clojure"] },
  { packageName: "javax.xml.bind", file: /^jaxb-(impl|runtime)-/, libraries: ["jaxbApi", "jaxbRuntime"] },
  { packageName: "com.alibaba.jstorm", file: /^jstorm-core-/, libraries: ["jstorm"] },
];

/** Other jars are not read, since Kafka and Scala alone have 10,000 classes. */
const connectorFile = /storm|trident|spout|bolt/i;
/** In a jar with all its libraries, the connectors of Storm 0.x have these packages. */
const connectorClass = /^(storm|backtype\/storm\/contrib)\/.*\.class$/;

/**
 * Java, Storm and its logging have these packages.
 * Connectors such as `org.apache.storm.kafka` are told by their libraries.
 */
const presentPackage =
  /^(java|backtype\.storm(?!\.contrib)|storm\.trident|org\.apache\.(storm|thrift7|log4j|logging)|org\.slf4j|lombok)(\.|$)/;

/** The group is the first word below one of Storm's packages. */
const belowStorm = /^(?:org\.apache\.storm|backtype\.storm|storm\.trident)\.(\w+)/;

/**
 * Maven runs only if the code names a package that is not there without it.
 * So a library that no needed file uses cannot stop it.
 */
export async function findLibraries(context: JavaContext<BuildEvent>, files: ProgramFiles): Promise<Libraries> {
  const { sources } = files;
  const request = createRequest(files);
  const packages = listLibraryPackages(sources, [
    ...request.artifacts.map(({ artifact }) => artifact),
    ...files.jars.map((path) => basename(path)),
  ]);
  const declared = await resolveArtifacts(
    context,
    packages.length > 0 ? request : { ...request, artifacts: [] },
    packages,
  );
  const jars = [...declared.jars, ...(packages.length > 0 ? files.jars : [])];
  const absent = implied.filter(({ file }) => !jars.some((path) => file.test(basename(path))));
  const connectors = await readConnectorClasses(context.runtime.fs, jars);
  const lacking = absent.filter(
    ({ packageName }) =>
      usesPackage(sources, packageName) || connectors.some((bytes) => bytes.includes(toFolder(packageName))),
  );
  const supplied = await installLibraries(
    context,
    lacking.flatMap(({ libraries }) => libraries),
  );
  return { ...declared, jars: [...jars, ...supplied] };
}

/**
 * Returns the libraries that the connectors in a program's finished jars take for granted, and that these jars lack.
 * Such a jar is built without Storm, and so without what its Storm brought along. Throws SL-APACHE-MAVEN.
 */
export async function findImpliedLibraries(
  context: JavaContext<BuildEvent>,
  paths: readonly string[],
): Promise<string[]> {
  const jars = await openWithoutStorm(context.runtime.fs, paths);
  const names = jars.flatMap((jar) => [...jar.names]);
  const connectors = jars.flatMap((jar) => readClasses(jar, connectorClass));
  const lacking = implied.filter(({ packageName }) => {
    const folder = toFolder(packageName);
    return connectors.some((bytes) => bytes.includes(folder)) && !names.some((name) => name.startsWith(folder));
  });
  return installLibraries(
    context,
    lacking.flatMap(({ libraries }) => libraries),
  );
}

/** A library for Storm takes for granted what its Storm brought along, as storm-kafka 0.9 does with json-simple. */
async function readConnectorClasses(fs: FileSystem, jars: readonly string[]): Promise<Buffer[]> {
  const paths = jars.filter((path) => connectorFile.test(basename(path)));
  return (await openWithoutStorm(fs, paths)).flatMap((jar) => readClasses(jar, /\.class$/));
}

/** Leaves out a jar that contains Storm, and a broken one. The link step says what is wrong with these. */
async function openWithoutStorm(fs: FileSystem, paths: readonly string[]): Promise<JarFile[]> {
  // Best effort: the link step opens these jars again.
  const opened = await Promise.all(paths.map((path) => JarFile.open(fs, path).catch(() => null)));
  return opened.filter((jar) => jar !== null).filter((jar) => !hasStorm(jar));
}

function readClasses(jar: JarFile, names: RegExp): Buffer[] {
  return [...jar.names].flatMap((name) => (names.test(name) ? (jar.read(name) ?? []) : []));
}

function toFolder(packageName: string): string {
  return `${packageName.replaceAll(".", "/")}/`;
}

/** Returns the paths of the jars. Throws SL-APACHE-MAVEN. */
export function installLibraries(context: JavaContext<BuildEvent>, names: readonly PinnedLibrary[]): Promise<string[]> {
  return getPinnedLibraries(context.runtime, context.labHome, names, (coordinates) =>
    context.onEvent({ type: "librariesDownloadStarted", coordinates }),
  );
}

/**
 * Gets the artifacts and all that they need, as far as Maven can. `packages`: those that the code takes from libraries.
 * A list that lacks an artifact is kept only for code with the same ones, since other code may need what is missing.
 * It is not kept if Maven or the network was missing, since the program may need a driver when it runs.
 * The artifacts of a `LibrarySet` need no Maven.
 */
export async function resolveArtifacts(
  { runtime, labHome, onEvent }: JavaContext<BuildEvent>,
  request: ArtifactRequest,
  packages: readonly string[] = [],
): Promise<Libraries> {
  const { fs, random } = runtime;
  const known = { failure: null, remember: async () => {} };
  if (request.artifacts.length === 0) return { ...known, jars: [] };
  const set = findLibrarySet(request.artifacts);
  if (set !== null) {
    const onMissing = (coordinates: readonly string[]) => onEvent({ type: "librariesDownloadStarted", coordinates });
    return { ...known, jars: [...(await getLibrarySet(runtime, labHome, set, onMissing)).values()] };
  }
  const getPath = (key: unknown) =>
    `${labHome}/java/libraries/${createHash("sha256").update(JSON.stringify(key)).digest("hex").slice(0, 16)}.txt`;
  const complete = getPath(request);
  const partial = getPath([request, packages]);
  for (const list of [complete, partial]) {
    const jars = (await readTextIfExists(fs, list))?.split("\n").filter((line) => line !== "");
    const stats = await Promise.all(jars?.map((path) => fs.stat(path)) ?? []);
    if (jars !== undefined && !stats.includes(null)) return { ...known, jars };
  }
  onEvent({ type: "artifactsDownloadStarted", artifacts: request.artifacts });
  const { files, failure, isOffline } = await getAvailableArtifacts(runtime, request);
  const jars = Object.values(files).filter((path) => path.endsWith(".jar"));
  const write = async (list: string) => {
    await fs.makeDirectory(dirname(list));
    await replaceFile(fs, list, Buffer.from(jars.join("\n")), `.${random.uint32()}`);
  };
  if (failure !== null && isOffline) return { ...known, jars, failure };
  if (failure !== null) return { jars, failure, remember: () => write(partial) };
  await write(complete);
  return { ...known, jars };
}

/** True if the code names this package, or one below it. */
export function usesPackage(sources: readonly SourceFile[], packageName: string): boolean {
  return sources.some((source) => [...listPackages(source)].some((each) => `${each}.`.startsWith(`${packageName}.`)));
}

function createRequest({ projects, sources }: ProgramFiles): ArtifactRequest {
  const builds = projects.map(({ build }) => build);
  const artifacts = builds
    .flatMap(({ dependencies }) => dependencies)
    // The sources of a sibling are compiled with the program.
    .filter(({ artifact }) => !projects.some(({ artifactId }) => artifactId === artifact))
    // Many poms name JUnit without the scope `test`.
    .filter(({ group }) => group !== "junit" || sources.some(({ code }) => /\bjunit\./.test(code)));
  return {
    artifacts: [
      ...new Map(artifacts.toReversed().map((each) => [`${each.group}:${each.artifact}`, each])).values(),
    ].reverse(),
    repositories: [
      ...new Map(builds.flatMap(({ repositories }) => repositories).map((each) => [each.id, each])).values(),
    ],
    managedBy: builds.flatMap(({ managedBy }) => managedBy),
  };
}

/**
 * Returns the packages that the code takes from libraries. `libraries`: the names of the project's artifacts and jars.
 */
export function listLibraryPackages(sources: readonly SourceFile[], libraries: readonly string[]): string[] {
  const own = new Set(sources.map(({ packageName }) => packageName));
  const connectors = libraries.flatMap((name) => /^(?:storm-|trident-)?([a-z]+)/.exec(name)?.[1] ?? []);
  const isConnector = (name: string) => connectors.includes(belowStorm.exec(name)?.[1] ?? "");
  const named = sources.flatMap((source) => [
    ...listLikelyPackages(source),
    ...source.literals.flatMap(listClassNames).map((name) => name.slice(0, name.lastIndexOf("."))),
  ]);
  const isForeign = (name: string) => !own.has(name) && (isConnector(name) || !presentPackage.test(name));
  // Code in a connector's own package, such as `storm.kafka`, uses its classes without an import.
  const shared = [...own].filter((name) =>
    connectors.includes(/^(?:org\.apache\.)?storm\.(\w+)/.exec(name)?.[1] ?? ""),
  );
  // No import names the driver of a database.
  return [...new Set([...named.filter((name) => name === "java.sql" || isForeign(name)), ...shared])].sort();
}
