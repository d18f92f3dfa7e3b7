/** Finds out which engines are installed, so that a hint names the right one. */
import type { EngineAccess } from "./engine.ts";

export interface InstalledEngines {
  readonly hasDocker: boolean;
  readonly hasPodman: boolean;
  /** True means that the user is root, whose Podman has the system's socket. */
  readonly isRoot: boolean;
}

/** The package podman-docker has a command `docker`, too. So Docker's daemon counts, which Debian has in sbin. */
export async function findInstalledEngines({
  runtime,
  environment,
  localUser,
}: EngineAccess): Promise<InstalledEngines> {
  const folders = (environment.PATH ?? "").split(":").filter((folder) => folder !== "");
  const withSbin = folders.flatMap((folder) => [folder, folder.replace(/\/bin$/, "/sbin")]);
  const has = async (name: string) => {
    // Best effort: a shell, too, passes over a folder of PATH that it cannot search.
    const stats = await Promise.all(withSbin.map((folder) => runtime.fs.stat(`${folder}/${name}`).catch(() => null)));
    return stats.some((stat) => stat?.kind === "file");
  };
  return { hasDocker: await has("dockerd"), hasPodman: await has("podman"), isRoot: localUser.name === "root" };
}
