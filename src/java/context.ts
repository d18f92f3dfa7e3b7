/** Defines the context, options and progress events of the functions that build and run Java programs. */

import type { Text } from "../platform/i18n/index.ts";
import type { Runtime } from "../runtime/index.ts";
import type { Artifact, ArtifactRepository, MissingArtifact, StormInstallEvent } from "../software/index.ts";
import type { ResidentCompile } from "../software/javac/index.ts";

export interface JavaContext<Event = ProgramEvent> {
  readonly runtime: Runtime;
  /** STORM_LAB_HOME, an absolute path. Apache Storm and the launcher are kept there. */
  readonly labHome: string;
  readonly onEvent: (event: Event) => void;
  /** The compiler that `dev` keeps running. Default: each build starts its own. */
  readonly residentCompile?: ResidentCompile | undefined;
}

/** A program in a jar, and how Java runs it. */
export interface JarOptions {
  /** The path of the jar. It must be absolute for a submission. */
  readonly jar: string;
  /** The class with `main`, followed by its arguments. */
  readonly argv: readonly string[];
  /** Additional jars for the program and the workers, as absolute paths. Default: none. */
  readonly jars?: readonly string[];
  /** Maven artifacts for the program and the workers. Default: none. */
  readonly artifacts?: readonly Artifact[];
  /** Additional repositories for `artifacts`. Default: none. */
  readonly repositories?: readonly ArtifactRepository[];
  /**
   * Apache Storm's folder, archive or version. Absent or empty:
   * the cluster's version, or storm-lab's default without a cluster.
   */
  readonly stormHome?: string | undefined;
  /** The absolute path of the working directory for `main`. Default: the current directory. */
  readonly workingFolder?: string | null;
  /** Additional JVM options, like Storm's STORM_JAR_JVM_OPTS. Default: none. */
  readonly jvmOptions?: readonly string[];
}

/** The events emitted while a program's jars are adapted to the running Storm. */
export type LinkEvent =
  | StormInstallEvent
  /** Jars with pinned checksums are being downloaded directly, without Maven. */
  | { readonly type: "librariesDownloadStarted"; readonly coordinates: readonly string[] }
  /** The jar has a problem that does not prevent the program from starting. */
  | { readonly type: "jarWarning"; readonly text: Text }
  /**
   * The program is for Storm 0.x or 1.x, and runs with that version's behaviour. `builtFor` is null if the jar does not
   * name the version.
   */
  | { readonly type: "oldStormDetected"; readonly builtFor: string | null };

/** The events emitted while a program is built. */
export type BuildEvent =
  | LinkEvent
  | { readonly type: "artifactsDownloadStarted"; readonly artifacts: readonly Artifact[] }
  /** A library of the build file has been replaced by its release, or is left out. */
  | { readonly type: "artifactMissing"; readonly artifact: MissingArtifact }
  /** The compiler or the program has printed a line. */
  | { readonly type: "output"; readonly stream: "stdout" | "stderr"; readonly line: string }
  /** The pom in this folder generates code, and its jar is missing or older than its sources. */
  | { readonly type: "mavenBuildStarted"; readonly folder: string };

/** The events emitted while a program that uses a cluster is built and run. */
export type ProgramEvent =
  | BuildEvent
  /** `main` uses an address for the first time. */
  | { readonly type: "connection"; readonly text: Text }
  /** A topology submitted to the program's LocalCluster was redirected to the real cluster. */
  | { readonly type: "localClusterRedirected" }
  /** storm-lab stopped a redirected program, because it neither returned nor submitted anything more for a while. */
  | { readonly type: "idleProgramEnded" }
  /** This machine has a JDK that its supervisors have not found yet. */
  | { readonly type: "waitingForJava" };
