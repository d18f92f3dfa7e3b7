/**
 * Downloads the platform-specific packages for a bundle: Node, and koffi on Windows. All other packages are portable;
 * zeromq ships native binaries for every platform.
 */
import { gunzipSync } from "node:zlib";
import packageFile from "../../package.json" with { type: "json" };
import { join } from "../../src/platform/base/paths.ts";
import { createTemporaryFolder, type Runtime } from "../../src/runtime/index.ts";
import { runTool, unpackTar } from "../../src/tools/index.ts";
import { nodeUnavailableError } from "./errors.ts";

/** Downloaded npm packages. Disposing this object deletes their folders. */
export interface FetchedPackages extends AsyncDisposable {
  /** Each package's folder, by its name. */
  readonly folders: ReadonlyMap<string, string>;
}

const versions: Readonly<Record<string, string>> = packageFile.optionalDependencies;

/**
 * Returns the versions of the platform-specific packages by name, or none if Node is not bundled for `system`, such as
 * `darwin-arm64`.
 */
export function listSystemPackages(system: string): Map<string, string> {
  const { koffi } = packageFile.optionalDependencies;
  const isNode = ([name]: [string, string]) => name.endsWith(`-${system.replace("win32", "win")}`);
  const node = Object.entries(versions).find(isNode);
  if (node === undefined) return new Map();
  if (!system.startsWith("win32")) return new Map([node]);
  return new Map([node, ["koffi", koffi], [`@koromix/koffi-${system}`, koffi]]);
}

/** Returns true if the package is bundled only for some platforms. */
export function isSystemPackage(name: string): boolean {
  return name in versions;
}

/** Throws SL-BUNDLE-INCOMPLETE. */
export async function fetchSystemPackages(runtime: Runtime, system: string): Promise<FetchedPackages> {
  const { fs } = runtime;
  await using cleanup = new AsyncDisposableStack();
  const work = cleanup.use(await createTemporaryFolder(runtime, "storm-lab-")).path;
  const folders = new Map<string, string>();
  for (const [name, version] of listSystemPackages(system)) {
    const folder = join(work, `${folders.size}`);
    await fs.makeDirectory(folder);
    // Avoid `npm install`, which refuses packages that were built for another platform.
    const run = await runTool(runtime, "npm", [
      "pack",
      `${name}@${version}`,
      "--pack-destination",
      folder,
      "--loglevel=error",
    ]);
    const [archive] = await fs.list(folder);
    if (run?.code !== 0 || archive === undefined)
      throw nodeUnavailableError(system, run?.output.split("\n", 1)[0] ?? null);
    if (!(await unpackTar(fs, gunzipSync(await fs.readFile(join(folder, archive))), folder)))
      throw nodeUnavailableError(system, `${archive} is damaged`);
    folders.set(name, join(folder, "package"));
  }
  const kept = cleanup.move();
  return { folders, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}
