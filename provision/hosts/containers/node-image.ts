/**
 * Defines the content common to all node images. storm-lab itself is not included, because `up` copies it into the
 * node's volume. This code is pure.
 */
import { type TarEntry, toTarContent } from "../../../src/platform/base/tar.ts";

export interface NodeImage {
  /** A hash of the image's content. */
  readonly hash: string;
  /** The image's platform, such as `linux/amd64`. Default: the engine's platform. */
  readonly platform?: string;
  streamArchive(): AsyncIterable<Uint8Array>;
}

/** The tools that every node requires. */
export const neededTools = `bash cat chmod cut dd dirname env grep gzip head mkdir mktemp mv nohup readlink rm sed sh
  sha256sum sleep tail tar uname wc`.split(/\s+/);

/** Returns the folders and the settings of a system whose programs are in /usr/bin. */
export function buildBaseEntries(): TarEntry[] {
  return [
    ...["dev", "etc", "proc", "run", "sys", "usr", "usr/bin"].map((path) => createFolderEntry(path)),
    createFolderEntry("tmp", 0o1777),
    createFolderEntry("root", 0o700),
    createLinkEntry("bin", "usr/bin"),
    createFileEntry("etc/passwd", "root:x:0:0:root:/root:/bin/bash\n"),
    createFileEntry("etc/group", "root:x:0:\n"),
    createFileEntry("etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n"),
  ];
}

export function createLinkEntry(path: string, to: string): TarEntry {
  return { path, mode: 0o777, content: { kind: "link", to } };
}

export function createFileEntry(path: string, text: string, mode = 0o644): TarEntry {
  return { path, mode, content: toTarContent(text) };
}

function createFolderEntry(path: string, mode = 0o755): TarEntry {
  return { path, mode, content: { kind: "folder" } };
}
