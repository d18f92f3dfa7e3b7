/** Lets a command on one of a cluster's hosts see the other nodes. */
import type { Runtime } from "../../src/runtime/index.ts";
import { toInternalLayout } from "../cluster/compute-layout.ts";
import { getNodePartPath } from "../cluster/files.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { readClusterFile } from "../cluster/read-cluster-file.ts";
import { getTraits } from "../cluster/target-traits.ts";

/** Returns the whole cluster's internal layout if `layout` is a single node's part, and otherwise `layout` itself. */
export async function readWholeLayout(runtime: Runtime, layout: ClusterLayout): Promise<ClusterLayout> {
  const { spec, folder } = layout;
  if (!getTraits(spec).sharesMachine || (await runtime.fs.stat(getNodePartPath(folder))) === null) return layout;
  return toInternalLayout({ ...layout, spec: await readClusterFile(runtime, `${folder}/cluster.yaml`) });
}
