/** Resolves a pom's class path with Maven, removes Storm from it, and caches the result. */
import { createHash } from "node:crypto";
import type { StormLabError } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { readTextIfExists, replaceFile } from "../../runtime/index.ts";
import {
  type ArtifactRequest,
  findLibrarySet,
  getAvailableArtifacts,
  getLibrarySet,
  hasName,
  type MissingArtifact,
  missingArtifactsError,
} from "../../software/index.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import { isProgramLibrary } from "./build-file.ts";

export interface Libraries {
  /** Absolute paths, in the order of the class path. */
  readonly jars: readonly string[];
  /** Why a library is missing, or null if all were resolved. It matters only if the program does not compile. */
  readonly failure: StormLabError | null;
  /** Caches the jars, so that later builds skip Maven. Call it once the program has compiled. */
  remember(): Promise<void>;
}

interface Resolution {
  readonly jars: readonly string[];
  /** The missing artifacts to report to the user. */
  readonly missing: readonly MissingArtifact[];
}

const incomplete = {
  en: "the program may be missing a library: Maven is not installed, has no network access, or rejected pom.xml",
  zh: "程序可能缺少某个库：本机未安装 Maven、无法连接网络，或 Maven 无法解析 pom.xml",
};

export const noLibraries: Libraries = { jars: [], failure: null, remember: async () => {} };

/**
 * Resolves the artifacts and their dependencies as far as possible. `packages` are the library packages that the code
 * uses. An incomplete result is cached only for the same `packages`, because other code may need the missing artifact.
 * It is not cached if Maven or the network was unavailable, because the program may need a driver at run time. A
 * `LibrarySet` is resolved without Maven.
 */
export async function resolveArtifacts(
  { runtime, labHome, onEvent }: JavaContext<BuildEvent>,
  request: ArtifactRequest,
  packages: readonly string[] = [],
): Promise<Libraries> {
  const { fs, random } = runtime;
  const set = findLibrarySet(request.artifacts);
  if (set !== null) {
    const onMissing = (coordinates: readonly string[]) => onEvent({ type: "librariesDownloadStarted", coordinates });
    return { ...noLibraries, jars: [...(await getLibrarySet(runtime, labHome, set, onMissing)).values()] };
  }
  const getPath = (key: unknown) =>
    `${labHome}/java/libraries/${createHash("sha256").update(JSON.stringify(key)).digest("hex").slice(0, 16)}.json`;
  const report = ({ jars, missing }: Resolution): Libraries => {
    for (const artifact of missing) onEvent({ type: "artifactMissing", artifact });
    const leftOut = missing.filter(({ release }) => release === null);
    return { ...noLibraries, jars, failure: leftOut.length === 0 ? null : missingArtifactsError(leftOut) };
  };
  const complete = getPath(request);
  const partial = getPath([request, packages]);
  for (const path of [complete, partial]) {
    const kept = JSON.parse((await readTextIfExists(fs, path)) ?? "null") as Resolution | null;
    const stats = await Promise.all(kept?.jars.map((jar) => fs.stat(jar)) ?? []);
    if (kept !== null && !stats.includes(null)) return report(kept);
  }
  onEvent({ type: "artifactsDownloadStarted", artifacts: request.artifacts });
  const { files, missing, failure } = await getAvailableArtifacts(runtime, request);
  const jars = Object.entries(files).flatMap(([coordinates, path]) => {
    const [group = "", artifact = ""] = coordinates.split(":");
    return path.endsWith(".jar") && isProgramLibrary({ group, artifact }) ? path : [];
  });
  // Even if the program compiles, it may lack a driver at run time.
  if (failure !== null)
    return { jars, failure, remember: async () => onEvent({ type: "jarWarning", text: incomplete }) };
  // Report only direct dependencies, because the UI of old Storms depends on libraries that Maven Central lacks.
  const resolution = { jars, missing: missing.filter((each) => request.artifacts.some((one) => hasName(one, each))) };
  const write = async (path: string) => {
    await fs.makeDirectory(dirname(path));
    await replaceFile(fs, path, Buffer.from(JSON.stringify(resolution)), `.${random.uint32()}`);
  };
  if (missing.some(({ release }) => release === null)) return { ...report(resolution), remember: () => write(partial) };
  await write(complete);
  return report(resolution);
}
