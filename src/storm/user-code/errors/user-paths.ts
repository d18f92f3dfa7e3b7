/** Maps the unpacked file paths in a worker's errors back to the paths on the user's machine. */

import { fileURLToPath, pathToFileURL } from "node:url";
import { toSlashes } from "../../../platform/base/paths.ts";

/**
 * Returns a function that replaces unpacked paths in a text with the user's original paths. `resources` is the unpacked
 * folder on this machine, `entry` is a file in it, and `root` is the user's folder that was packed.
 */
export function createUserPathMapper(entry: string, resources: string, root: string): (text: string) => string {
  // Node's stack traces contain paths with symbolic links resolved.
  const realPath = toSlashes(fileURLToPath(import.meta.resolve(pathToFileURL(entry).href)));
  const inside = entry.slice(resources.length);
  const folders = realPath.endsWith(inside) ? [realPath.slice(0, -inside.length), resources] : [resources];
  const home = withTrailingSlash(root);
  const homeUrl = pathToFileURL(home).href;
  const pairs = folders.flatMap((folder) => [
    [pathToFileURL(withTrailingSlash(folder)).href, homeUrl] as const,
    [withTrailingSlash(folder), home] as const,
  ]);
  return (text) => pairs.reduce((mapped, [here, there]) => mapped.replaceAll(here, there), text);
}

function withTrailingSlash(path: string): string {
  return path.endsWith("/") ? path : `${path}/`;
}
