/** What storm-lab takes from a build file, whichever tool it is for: folders and libraries. This code is pure. */
import type { Artifact, ArtifactName, ArtifactRepository } from "../../../tools/index.ts";

export interface BuildFile {
  /** Null means that it names no Storm. That of JStorm is its own number, such as 2.2.1. */
  readonly stormVersion: string | null;
  /** The Java that it compiles for. Null means that it names none. */
  readonly release: number | null;
  /** The libraries besides Storm, without those for tests. A version is empty if the file does not tell it. */
  readonly dependencies: readonly Artifact[];
  /** The poms from which Maven can learn an empty version. */
  readonly managedBy: readonly Artifact[];
  readonly repositories: readonly ArtifactRepository[];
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
}

export const emptyBuildFile: BuildFile = {
  stormVersion: null,
  release: null,
  dependencies: [],
  managedBy: [],
  repositories: [],
  jars: [],
  resources: [],
  mainClass: null,
  generatesCode: false,
};

/** Each of these is Storm itself. storm-lab has its own for the compiler and for the run. */
const stormItself: readonly ArtifactName[] = [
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

/**
 * Storm's own jars hold the logging, and come first on each class path.
 * storm-lab has its own Lombok, which knows today's javac.
 */
const notNeeded =
  /^(org\.slf4j:.*|org\.apache\.logging\.log4j:log4j-(api|core|slf4j.*)|ch\.qos\.logback:.*|org\.projectlombok:lombok)$/;

/** Separates Storm itself from the other libraries that a build file declares. */
export function splitDependencies(declared: readonly Artifact[]): Pick<BuildFile, "stormVersion" | "dependencies"> {
  const isStorm = ({ group, artifact }: Artifact) =>
    stormItself.some((one) => one.group === group && one.artifact === artifact);
  const others = declared.filter((each) => !isStorm(each) && !notNeeded.test(`${each.group}:${each.artifact}`));
  return {
    stormVersion: declared.find(isStorm)?.version || null,
    dependencies: others.map((each) => ({ ...each, without: [...(each.without ?? []), ...stormItself] })),
  };
}

/** Maven refuses plain HTTP since 3.8.1, and the repositories that still exist have HTTPS. */
export function createRepositories(urls: readonly string[]): ArtifactRepository[] {
  const secure = urls.map((url) => url.replace(/^http:/, "https:"));
  return [...new Set(secure)]
    .filter((url) => URL.canParse(url))
    .map((url, index) => ({ id: `declared-${index}`, url }));
}
