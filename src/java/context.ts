/** Defines what the functions for Java programs need, and what they report while they work. */

import type { Text } from "../platform/i18n/index.ts";
import type { Runtime } from "../runtime/index.ts";
import type { Artifact, ArtifactRepository, MissingArtifact, StormInstallEvent } from "../tools/index.ts";
import type { ResidentCompile } from "./run-javac.ts";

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
  /** The path of the jar; for a submission an absolute one. */
  readonly jar: string;
  /** The class with `main`, followed by its arguments. */
  readonly argv: readonly string[];
  /** Further jars for the program and the workers, as absolute paths. Default: none. */
  readonly jars?: readonly string[];
  /** Maven artifacts for the program and the workers. Default: none. */
  readonly artifacts?: readonly Artifact[];
  /** Further repositories for `artifacts`. Default: none. */
  readonly repositories?: readonly ArtifactRepository[];
  /**
   * Apache Storm's folder, archive or version. Absent or empty:
   * the cluster's version, or storm-lab's default without a cluster.
   */
  readonly stormHome?: string | undefined;
  /** The folder in which `main` runs, an absolute path. Absent or null: this process's own. */
  readonly workingFolder?: string | null;
  /** Further options of `java`, as Storm's STORM_JAR_JVM_OPTS has them. Default: none. */
  readonly jvmOptions?: readonly string[];
}

/** What happens while a program's jars are made to fit the running Storm. */
export type LinkEvent =
  | StormInstallEvent
  /** Jars that storm-lab knows by their checksums are downloaded, without Maven. */
  | { readonly type: "librariesDownloadStarted"; readonly coordinates: readonly string[] }
  /** The program starts, although something about its jar is wrong. */
  | { readonly type: "jarWarning"; readonly text: Text }
  /**
   * The program is for Storm 0.x or 1.x, and gets its behaviour.
   * `builtFor` is null if the jar does not name the version.
   */
  | { readonly type: "oldStormDetected"; readonly builtFor: string | null };

/** What happens before the program starts. */
export type BuildEvent =
  | LinkEvent
  | { readonly type: "artifactsDownloadStarted"; readonly artifacts: readonly Artifact[] }
  /** A library of the build file has been replaced by its release, or is left out. */
  | { readonly type: "artifactMissing"; readonly artifact: MissingArtifact }
  /** The compiler or the program has printed a line. */
  | { readonly type: "output"; readonly stream: "stdout" | "stderr"; readonly line: string }
  /** The pom in this folder generates code, and its jar is missing or older than its sources. */
  | { readonly type: "mavenBuildStarted"; readonly folder: string };

/** What happens up to the end of a program that talks to a cluster. */
export type ProgramEvent =
  | BuildEvent
  /** `main` uses an address for the first time. */
  | { readonly type: "connection"; readonly text: Text }
  /** The program has given a topology to its LocalCluster, and the cluster has got it. */
  | { readonly type: "localClusterRedirected" }
  /** Such a program has not returned, and has submitted nothing further for a while. So storm-lab has ended it. */
  | { readonly type: "idleProgramEnded" }
  /** This machine has a JDK that its supervisors have not found yet. */
  | { readonly type: "waitingForJava" };
