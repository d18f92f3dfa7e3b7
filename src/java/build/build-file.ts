/** What storm-lab takes from a build file, whichever tool it is for: folders and libraries. This code is pure. */
import { type Artifact, type ArtifactName, buildPom, hasName, type Poms } from "../../tools/index.ts";

export interface BuildFile {
  /** Null means that it names no Storm. That of JStorm is its own number, such as 2.2.1. */
  readonly stormVersion: string | null;
  /** The Java that it compiles for. Null means that it names none. */
  readonly release: number | null;
  /** The libraries besides Storm, without those for tests. A version is empty if the file does not tell it. */
  readonly dependencies: readonly Artifact[];
  /** What Maven resolves. For another build tool, this is a pom with its `dependencies`. */
  readonly poms: Poms;
  /** Libraries that it names by their paths. Like all paths here, they count from its folder. */
  readonly jars: readonly string[];
  /** Folders of resources besides the usual ones. */
  readonly resources: readonly ResourceFolder[];
  /** Null means that it names none. */
  readonly mainClass: string | null;
  /** True means that a plugin of Maven may write sources, which only `mvn package` can do. */
  readonly generatesCode: boolean;
}

export interface ResourceFolder {
  readonly folder: string;
  /** Where the files go in the jar. Default: to its root. */
  readonly target?: string;
  /** Patterns such as `*.yaml`. Default: all files. */
  readonly includes?: readonly string[];
  /** Patterns of files that stay out. Default: none. */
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

/** Each of these is Storm itself. storm-lab has its own for the compiler and for the run. */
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

/** The running Storm has these, and comes first on each class path. Parts of another version would not fit them. */
const ofRunningStorm = [
  /^(org\.slf4j:(?!slf4j-ext|jul-).*|org\.apache\.logging\.log4j:log4j-(api|core|slf4j.*|to-slf4j)|ch\.qos\.logback:.*)$/,
  /^(com\.esotericsoftware[\w.]*:(kryo|minlog|reflectasm)|org\.apache\.storm:(storm-)?shaded-deps)$/,
  // storm-core 2.2 depends on this. Each worker would load its serializers, whose library Maven Central lacks.
  /^org\.apache\.storm:storm-clojure$/,
];

/** storm-lab has its own Lombok. Spring Boot's tools would end `main` with an exception, and start it again. */
const developmentTools = ["org.projectlombok:lombok", "org.springframework.boot:spring-boot-devtools"];

/** False for Storm itself, for its logging and its serializer, and for the tools of an IDE. */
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

/** Returns the build file of another tool than Maven. `urls`: those of its repositories. */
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
