/** Finds out which engines are installed, so that a hint names the right one. */
import type { EngineAccess } from "./engine-access.ts";

export interface InstalledEngines {
  readonly hasDocker: boolean;
  readonly hasPodman: boolean;
  /** True if the user is root, for whom Podman uses the system socket. */
  readonly isRoot: boolean;
}

/** Detects Docker by its daemon (in sbin on Debian), because podman-docker also provides a `docker` command. */
export async function findInstalledEngines({
  runtime,
  environment,
  localUser,
}: EngineAccess): Promise<InstalledEngines> {
  const folders = (environment.PATH ?? "").split(":").filter((folder) => folder !== "");
  const withSbin = folders.flatMap((folder) => [folder, folder.replace(/\/bin$/, "/sbin")]);
  const has = async (name: string) => {
    // Best effort: like a shell, skip PATH folders that cannot be searched.
    const stats = await Promise.all(withSbin.map((folder) => runtime.fs.stat(`${folder}/${name}`).catch(() => null)));
    return stats.some((stat) => stat?.kind === "file");
  };
  return { hasDocker: await has("dockerd"), hasPodman: await has("podman"), isRoot: localUser.name === "root" };
}
