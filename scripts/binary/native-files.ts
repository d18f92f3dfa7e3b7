/** Finds the parts of the executable that belong to one kind of processor: Node, and ZeroMQ's native part. */

import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { realFileSystem } from "../../src/runtime/index.ts";
import { unpackTar } from "../../src/tools/index.ts";
import { runTool } from "./tools.ts";

export const architectures = ["x64", "arm64"] as const;
export type Architecture = (typeof architectures)[number];

/** The ZeroMQ addon build that supports the oldest systems (glibc 2.25). The digests detect a package update. */
const addonBuild = "glibc-127-Release";
const addonDigests: Record<Architecture, string> = {
  x64: "a6508e8a090d5e9ca1e1f36a2d7d8de2f9dcc431bddde97d3c4e2d4bced3be6f",
  arm64: "f41356679c246f7d1c9789982ccd952a7a7ea821d5e662def69f1161a52f3158",
};

export function readZeromqAddon(root: string, arch: Architecture): Uint8Array {
  const file = join(root, "node_modules", "zeromq", "build", "linux", arch, "node", addonBuild, "addon.node");
  const bytes = readFileSync(file);
  const digest = createHash("sha256").update(bytes).digest("hex");
  if (digest !== addonDigests[arch]) throw new Error(`${file} is not the tested version: its SHA-256 is ${digest}`);
  return bytes;
}

interface Locked {
  readonly packages: Readonly<Record<string, { readonly version: string; readonly integrity: string }>>;
}

/**
 * Returns the path of Node's executable for `arch`. For another platform, it is downloaded into `folder` and checked
 * against the lockfile.
 */
export async function resolveNode(root: string, folder: string, arch: Architecture): Promise<string> {
  const name = `node-linux-${arch}`;
  const installed = join(root, "node_modules", name, "bin", "node");
  if (existsSync(installed)) return installed;
  const unpacked = join(folder, name, "package", "bin", "node");
  const lock = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8")) as Locked;
  const entry = lock.packages[`node_modules/${name}`];
  if (entry === undefined) throw new Error(`package-lock.json has no ${name}`);
  const archive = runTool("npm", ["pack", `${name}@${entry.version}`, "--silent"], folder).trim();
  const bytes = readFileSync(join(folder, archive));
  const digest = createHash("sha512").update(bytes).digest("base64");
  if (`sha512-${digest}` !== entry.integrity) throw new Error(`${archive} does not match package-lock.json`);
  if (!(await unpackTar(realFileSystem, gunzipSync(bytes), join(folder, name))))
    throw new Error(`${archive} is damaged`);
  return unpacked;
}
