/**
 * Gets those libraries of a stranger's build file that can still be had.
 * Old projects name repositories that are gone, and often a program does not need what was only there.
 */
import type { StormLabError } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { type ArtifactFiles, artifactDownloadError, listArtifactFiles } from "./get-artifacts.ts";
import { type Artifact, type ArtifactName, type ArtifactRepository, buildPom } from "./maven.ts";

export interface ArtifactRequest {
  /** An empty version must come from `managedBy`. */
  readonly artifacts: readonly Artifact[];
  readonly repositories: readonly ArtifactRepository[];
  /** Poms whose `dependencyManagement` counts. */
  readonly managedBy: readonly Artifact[];
}

export interface AvailableArtifacts {
  readonly files: ArtifactFiles;
  /** SL-JAR-ARTIFACTS for the first artifact that was left out. Null means that all have come. */
  readonly failure: StormLabError | null;
  /** True means that Maven is missing, or has not reached Maven Central. So a later attempt may get more. */
  readonly isOffline: boolean;
}

/** Each attempt starts Maven, which names only the first artifact that it cannot find. */
const attemptsMax = 8;

/** How Maven 3 names what it cannot get. The first form that occurs counts. */
const complaints = [
  /Failed to read artifact descriptor for (\S+)/,
  /artifacts could not be resolved: (.+?): (?:Could not|Failure|Cannot)/,
  /(?:Could not find artifact|Could not transfer artifact|Failure to find|No versions available for) (\S+)/,
];

/**
 * A library's own pom may name a further repository, so only a failure at Central, or with Maven's own plugin, counts.
 */
const centralUnreachable =
  /Could not transfer \S+ \S+ from\/to central |Cannot access central |Plugin \S+ or one of its dependencies/;

/**
 * Leaves out what Maven cannot get, and tries again.
 * The first attempt asks no further repository, since a dead one answers slowly.
 */
export async function getAvailableArtifacts(runtime: Runtime, request: ArtifactRequest): Promise<AvailableArtifacts> {
  let artifacts = request.artifacts.filter(({ version }) => version !== "" || request.managedBy.length > 0);
  let repositories: readonly ArtifactRepository[] = [];
  let failure: StormLabError | null = null;
  let isOffline = false;
  for (let attempt = 0; attempt < attemptsMax && artifacts.length > 0; attempt++) {
    const versioned = artifacts.filter(({ version }) => version !== "");
    const managedBy = versioned.length < artifacts.length ? request.managedBy : [];
    const { files, run } = await listArtifactFiles(runtime, buildPom(artifacts, repositories, managedBy));
    if (files !== null) return { files, failure, isOffline };
    // Later attempts also ask repositories that may be gone for good.
    if (attempt === 0) isOffline = run === null || centralUnreachable.test(run.output);
    if (run !== null && repositories.length < request.repositories.length) {
      repositories = request.repositories;
      continue;
    }
    failure ??= artifactDownloadError(run);
    if (run === null) break;
    const missing = parseMissingArtifacts(run.output);
    if (missing.length === 0 && managedBy.length === 0) break;
    const isManagementMissing = missing.length === 0 || managedBy.some((each) => isAmong(each, missing));
    artifacts = isManagementMissing ? versioned : leaveOut(artifacts, missing);
  }
  return { files: {}, failure, isOffline };
}

export function parseMissingArtifacts(output: string): ArtifactName[] {
  const named = complaints.map((complaint) => complaint.exec(output)?.[1]).find((found) => found !== undefined) ?? "";
  return [...named.matchAll(/([\w.-]+):([\w.-]+):\S+/g)].map(([, group = "", artifact = ""]) => ({ group, artifact }));
}

function leaveOut(artifacts: readonly Artifact[], missing: readonly ArtifactName[]): Artifact[] {
  const kept = artifacts.filter((artifact) => !isAmong(artifact, missing));
  return kept.map((artifact) => ({ ...artifact, without: [...(artifact.without ?? []), ...missing] }));
}

function isAmong({ group, artifact }: ArtifactName, names: readonly ArtifactName[]): boolean {
  return names.some((name) => name.group === group && name.artifact === artifact);
}
