/** The folders and libraries of a build file, independent of the build tool. This code is pure. */
import { type Artifact, type ArtifactName, buildPom, hasName, type Poms } from "../../software/index.ts";

export interface BuildFile {
  /** The declared Storm version, or null. For JStorm, this is JStorm's own version, such as 2.2.1. */
  readonly stormVersion: string | null;
  /** The target Java release, or null if none is declared. */
  readonly release: number | null;
  /** The dependencies, excluding Storm and test libraries. A version is empty if the file does not specify it. */
  readonly dependencies: readonly Artifact[];
  /** The poms for Maven to resolve. For other build tools, a pom is generated from `dependencies`. */
  readonly poms: Poms;
  /** Libraries declared by path. All paths in this interface are relative to the build file's folder. */
  readonly jars: readonly string[];
  /** Folders of resources besides the usual ones. */
  readonly resources: readonly ResourceFolder[];
  /** The declared main class, or null. */
  readonly mainClass: string | null;
  /** Whether a Maven plugin may generate sources, which requires `mvn package`. */
  readonly generatesCode: boolean;
}

export interface ResourceFolder {
  readonly folder: string;
  /** Where the files go in the jar. Default: to its root. */
  readonly target?: string;
  /** Patterns such as `*.yaml`. Default: all files. */
  readonly includes?: readonly string[];
  /** Patterns of files to exclude. Default: none. */
  readonly excludes?: readonly string[];
  /** True means that Maven puts the pom's properties into the files. Default: false. */
  readonly isFiltered?: boolean;
}

export const emptyBuildFile: BuildFile = {
  stormVersion: null,
  release: null,
  dependencies: [],
  poms: [],
  jars: [],
  resources: [],
  mainClass: null,
  generatesCode: false,
};

/** The artifacts of Storm itself, which storm-lab replaces with its own copy for compiling and running. */
export const stormItself: readonly ArtifactName[] = [
  ...["storm-core", "storm-client", "storm-server", "storm"].map((artifact) => ({
    group: "org.apache.storm",
    artifact,
  })),
  ...["storm", "storm-core", "storm-lib", "storm-netty"].map((artifact) => ({ group: "storm", artifact })),
  ...["core", "client", "client-extension", "server"].map((part) => ({
    group: "com.alibaba.jstorm",
    artifact: `jstorm-${part}`,
  })),
];

/** Libraries that the running Storm provides. A program's copies are dropped, because mixed versions would break. */
const ofRunningStorm = [
  /^(org\.slf4j:(?!slf4j-ext|jul-).*|org\.apache\.logging\.log4j:log4j-(api|core|slf4j.*|to-slf4j)|ch\.qos\.logback:.*)$/,
  /^(com\.esotericsoftware[\w.]*:(kryo|minlog|reflectasm)|org\.apache\.storm:(storm-)?shaded-deps)$/,
  // A dependency of storm-core 2.2. Workers would load its serializers, which need a library not on Maven Central.
  /^org\.apache\.storm:storm-clojure$/,
];

/** Excluded tools: storm-lab provides its own Lombok, and Spring Boot's devtools would abort and restart `main`. */
const developmentTools = ["org.projectlombok:lombok", "org.springframework.boot:spring-boot-devtools"];

/** Returns whether the program needs its own copy of a library. False for Storm, its logging, Kryo and IDE tools. */
export function isProgramLibrary(name: ArtifactName): boolean {
  const text = `${name.group}:${name.artifact}`;
  return !isStorm(name) && !developmentTools.includes(text) && !ofRunningStorm.some((each) => each.test(text));
}

function isStorm(name: ArtifactName): boolean {
  return stormItself.some((each) => hasName(name, each));
}

/** Separates Storm itself from the other libraries that a build file declares. */
export function splitDependencies(declared: readonly Artifact[]): Pick<BuildFile, "stormVersion" | "dependencies"> {
  return { stormVersion: declared.find(isStorm)?.version || null, dependencies: declared.filter(isProgramLibrary) };
}

/** Creates the `BuildFile` for a tool other than Maven. `urls`: the URLs of its repositories. */
export function createBuildFile(declared: readonly Artifact[], urls: readonly string[]): BuildFile {
  const split = splitDependencies(declared);
  const artifacts = split.dependencies.filter(({ version }) => version !== "");
  const repositories = [...new Set(urls)]
    .filter((url) => URL.canParse(url))
    .map((url, index) => ({ id: `declared-${index}`, url }));
  const pom = buildPom(
    artifacts.map((each) => ({ ...each, without: stormItself })),
    repositories,
  );
  return { ...emptyBuildFile, ...split, poms: [pom] };
}
