/** Plans the downloads of pinned packages, so that the user sees them with their sizes before anything happens. */

import type { Runtime } from "../../src/runtime/index.ts";
import { listMissingPackages, type PackageSet } from "../../src/software/conda/index.ts";
import type { Action } from "./actions.ts";

/** Returns a download action for each incomplete set. A package shared by several sets is counted once. */
export async function planDownloads(
  { runtime, home }: { readonly runtime: Runtime; readonly home: string },
  sets: readonly PackageSet[],
): Promise<Extract<Action, { readonly kind: "download" }>[]> {
  const unplanned = new Set((await listMissingPackages(runtime, home, sets)).map(({ file }) => file));
  return sets.flatMap((set) => {
    const bytes = set.packages.filter(({ file }) => unplanned.delete(file)).reduce((sum, one) => sum + one.bytes, 0);
    return bytes === 0 ? [] : [{ kind: "download", set, bytes, labHome: home }];
  });
}

/** Returns the sets that these plans, or parts of a plan, install. */
export function listPackageSets(parts: readonly { readonly actions: readonly Action[] }[]): PackageSet[] {
  return parts.flatMap(({ actions }) => actions.flatMap((action) => (action.kind === "packages" ? [action.set] : [])));
}
