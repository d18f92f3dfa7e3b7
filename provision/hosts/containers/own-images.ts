/** Selects, builds and removes node images for clusters that do not specify an image. */
import type { Runtime } from "../../../src/runtime/index.ts";
import { type CopiedPrograms, hasCopiedPrograms } from "./container-config.ts";
import type { ContainerFacts, Engine } from "./engine.ts";
import type { NodeImage } from "./node-image.ts";
import { buildPinnedImage } from "./pinned-image.ts";

export interface ImageSource {
  readonly runtime: Runtime;
  /** STORM_LAB_HOME of this machine, which has the downloaded packages. */
  readonly labHome: string;
  /** If set, the image is built from these local programs instead of from the pinned packages. */
  readonly copied?: CopiedPrograms | undefined;
}

/** The `localhost/` prefix prevents Podman from searching registries for the image. */
const ownRepository = "localhost/storm-lab-node";
/** The repository of images that `keepImage` retains. Each tag is a volume name. */
const keptRepository = "localhost/storm-lab-kept";

/** True means that the engine has the image of the pinned packages, so that they need not be downloaded. */
export async function hasPinnedImage(engine: Engine, { runtime, labHome }: ImageSource): Promise<boolean> {
  return (await engine.inspectImage(`${ownRepository}:${getTag(await buildPinnedImage(runtime, labHome))}`)) !== null;
}

/** Builds the image unless the engine has it, and returns its name. Building requires the packages to be downloaded. */
export async function ensureImage(engine: Engine, { runtime, labHome, copied }: ImageSource): Promise<string> {
  const image =
    copied === undefined
      ? await buildPinnedImage(runtime, labHome)
      : await (await import("./copied-image.ts")).buildCopiedImage(runtime, copied.javaHome ?? null, copied.servers);
  const name = `${ownRepository}:${getTag(image)}`;
  if ((await engine.inspectImage(name)) === null) await engine.importImage(ownRepository, getTag(image), image);
  return name;
}

function getTag({ hash }: NodeImage): string {
  return hash.slice(0, 16);
}

/**
 * Retains an image with copied programs, so that later containers on the same volume can use it. The volume's data may
 * need those programs: for example, the pinned MySQL cannot read MariaDB's files.
 */
export async function keepImage(engine: Engine, container: ContainerFacts): Promise<void> {
  if (hasCopiedPrograms(container))
    await engine.tagImage(container.Image, keptRepository, container.Name.replace(/^\//, ""));
}

/** Returns the name of the image that `keepImage` has kept for the volume. Null means that there is none. */
export async function findKeptImage(engine: Engine, volume: string): Promise<string | null> {
  const name = `${keptRepository}:${volume}`;
  return (await engine.inspectImage(name)) === null ? null : name;
}

/**
 * Removes the images that no container uses. An image retained by `keepImage` is removed only if its volume is in
 * `removedVolumes`.
 */
export async function removeUnusedImages(engine: Engine, removedVolumes: readonly string[]): Promise<void> {
  for (const volume of removedVolumes) await engine.removeImage(`${keptRepository}:${volume}`);
  for (const id of await engine.listImportedImages(ownRepository)) await engine.removeImage(id);
}
