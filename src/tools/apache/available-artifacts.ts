/**
 * Has Maven resolve a stranger's pom, as far as its libraries can still be had.
 * Old projects name repositories that are gone, and often a program does not need what was only there.
 */
import type { StormLabError } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { type ArtifactFiles, artifactDownloadError, listArtifactFiles } from "./get-artifacts.ts";
import { readMavenSettings } from "./maven-settings.ts";
import { findRelease, parseMissingArtifacts } from "./missing-artifacts.ts";
import { type Artifact, type ArtifactName, hasName, type Poms } from "./pom.ts";
import { copyPoms } from "./pom-copy.ts";
import { findXml } from "./xml.ts";

export interface ArtifactRequest {
  readonly poms: Poms;
  /** The libraries that the poms name. */
  readonly artifacts: readonly Artifact[];
  /** These are not needed, nor is what only they need. */
  readonly excluded: readonly ArtifactName[];
}

/** An artifact that Maven could not get. */
export interface MissingArtifact extends Artifact {
  /** The version that has taken its place. Null means that it is left out. */
  readonly release: string | null;
}

export interface AvailableArtifacts {
  /** In the order of Maven's class path. */
  readonly files: ArtifactFiles;
  readonly missing: readonly MissingArtifact[];
  /**
   * SL-JAR-ARTIFACTS if Maven is missing, has refused the pom, or has not reached Maven Central.
   * A later attempt may then get more.
   */
  readonly failure: StormLabError | null;
}

/** Each attempt starts Maven, which stops at a missing parent, then at missing poms, and then at missing jars. */
const attemptsMax = 10;
const pluginMissing = /Plugin \S+ or one of its dependencies/;

/**
 * Replaces or leaves out what Maven cannot get, and tries again. The project's own repositories are asked only if
 * something is missing without them, and only while they help, since a dead one answers slowly.
 */
export async function getAvailableArtifacts(runtime: Runtime, request: ArtifactRequest): Promise<AvailableArtifacts> {
  let missing: readonly MissingArtifact[] = [];
  let failure: StormLabError | null = null;
  let hasRepositories = false;
  let mayAskRepositories = request.poms.some((pom) =>
    [pom, ...findXml(pom, "profiles", "profile")].some(
      (each) => findXml(each, "repositories", "repository").length > 0,
    ),
  );
  for (let attempt = 1; ; attempt++) {
    const { files, run, lacking } = await resolve(runtime, request, missing, hasRepositories);
    if (files !== null) return { files, missing, failure };
    if (run === null || pluginMissing.test(run.output) || lacking.length === 0 || attempt === attemptsMax)
      return { files: {}, missing: [], failure: failure ?? artifactDownloadError(run) };
    if (await isCentralUnreachable(runtime, run.output)) failure ??= artifactDownloadError(run);
    if (mayAskRepositories) {
      mayAskRepositories = false;
      const further = await resolve(runtime, request, missing, true);
      if (further.files !== null) return { files: further.files, missing, failure: null };
      const hasCome = ({ artifact }: Artifact) => further.lacking.every((each) => each.artifact !== artifact);
      hasRepositories = further.lacking.length > 0 && lacking.some(hasCome);
      if (hasRepositories) continue;
    }
    missing = lacking.reduce(addMissing, missing);
  }
}

async function resolve(
  runtime: Runtime,
  { poms, artifacts, excluded }: ArtifactRequest,
  missing: readonly MissingArtifact[],
  hasRepositories: boolean,
) {
  const copies = copyPoms(poms, {
    excluded: [...excluded, ...missing.filter(({ release }) => release === null)],
    replaced: missing.flatMap(({ release, ...each }) => (release === null ? [] : { ...each, version: release })),
    hasRepositories,
  });
  const lines: string[] = [];
  const { files, run } = await listArtifactFiles(runtime, copies, (line) => lines.push(line));
  const lacking = parseMissingArtifacts(lines).flatMap((each) => {
    const known = [...missing, ...artifacts].find((one) => hasName(one, each));
    // A release needs its group, which the error of a later attempt names.
    if (known === undefined) return each.group === "*" && findRelease(each) !== null ? [] : each;
    return { ...each, group: known.group };
  });
  return { files, run, lacking };
}

/** A mirror counts as Maven Central. A library's own pom may name a further repository, which does not. */
async function isCentralUnreachable(runtime: Runtime, output: string): Promise<boolean> {
  const { url } = await readMavenSettings(runtime);
  const failures = [...output.matchAll(/(?:Could not transfer \S+ \S+ from\/to|Cannot access) (.+?) \((\S+?)\/*\)/g)];
  return failures.some(([, id, address]) => id === "central" || address === url);
}

/** An artifact keeps the version that was first asked for. */
function addMissing(missing: readonly MissingArtifact[], artifact: Artifact): readonly MissingArtifact[] {
  const earlier = missing.find((each) => hasName(each, artifact));
  return [...missing.filter((each) => each !== earlier), { ...(earlier ?? artifact), release: findRelease(artifact) }];
}
