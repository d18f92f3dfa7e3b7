/** Finds the labs that are installed on this machine. */

import { labFolders, labTable } from "../../../../../labs/lab-table.ts";
import { join } from "../../../../platform/base/paths.ts";
import { getLabHome, getPackageFolder, type Runtime } from "../../../../runtime/index.ts";
import { LabCatalog } from "../../../../teaching/homework/index.ts";

export function openLabCatalog(runtime: Runtime): Promise<LabCatalog> {
  const shipped = new Map(labFolders.map((name) => [Number.parseInt(name, 10), join(getLabsRoot(), name)]));
  return LabCatalog.open(runtime, { compiled: labTable, shipped, home: getLabsHome() });
}

/** The package's folder `labs/`. */
export function getLabsRoot(): string {
  return join(getPackageFolder(), "labs");
}

/** The folder of the user's progress, and of the labs that they have received. */
export function getLabsHome(): string {
  return join(getLabHome(), "labs");
}
