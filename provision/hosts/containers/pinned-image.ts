/**
 * Builds the image for nodes from pinned packages: glibc, a shell with the usual tools, and Python.
 * It runs no program and unpacks nothing on this machine, so it works on every system.
 */
import { createHash } from "node:crypto";
import { must } from "../../../src/platform/base/index.ts";
import { type TarEntry, writeTar } from "../../../src/platform/base/tar.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import {
  findPackageSet,
  type PackageSet,
  readPackageSet,
  selectionVersion,
} from "../../../src/software/conda/index.ts";
import { imageArch } from "../../cluster/image-system.ts";
import { buildBaseEntries, createFileEntry, createLinkEntry, type NodeImage } from "./node-image.ts";

export function getImageSet(): PackageSet {
  return must(findPackageSet("image", `linux-${imageArch}`), "the packages of the image");
}

/** Describes the image. The packages need not be downloaded to `labHome` until `streamArchive` is called. */
export async function buildPinnedImage(runtime: Runtime, labHome: string): Promise<NodeImage> {
  const set = getImageSet();
  const own = [
    ...buildBaseEntries(),
    // The loader searches only /lib64 and /usr/lib64.
    createLinkEntry("usr/lib64", "lib"),
    createLinkEntry("usr/bin/sh", "bash"),
    createFileEntry("usr/bin/hostname", '#!/bin/sh\nexec uname -n "$@"\n', 0o755),
  ];
  const hash = createHash("sha256").update(JSON.stringify([selectionVersion, set]));
  for await (const bytes of writeTar(own)) hash.update(bytes);
  async function* listEntries(): AsyncGenerator<TarEntry> {
    yield* own;
    // Docker refuses an archive that has a path twice.
    for await (const entry of readPackageSet(runtime, labHome, set))
      if (!own.some(({ path }) => path === entry.path)) yield entry;
  }
  return { hash: hash.digest("hex"), platform: "linux/amd64", streamArchive: () => writeTar(listEntries()) };
}
