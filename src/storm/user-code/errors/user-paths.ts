/** Maps the unpacked file paths in a worker's errors back to the paths on the user's machine. */

import { fileURLToPath, pathToFileURL } from "node:url";
import { toSlashes } from "../../../platform/base/paths.ts";

/**
 * `entry`: a file below `resources`; both are paths on this machine. `root`: the user's folder that became `resources`.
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
