/** Tells from the cluster's folder which services it has, and whether their processes run. */

import { type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { isService, serviceTitles } from "../../services/index.ts";
import type { UiService } from "../../storm/client/index.ts";
import { readStormYaml } from "./log-folders.ts";
import type { UiSettings } from "./settings.ts";

/** They run on node1, so a daemon on another machine lists none. */
export async function listServices(
  runtime: Runtime,
  { clusterFolder }: Pick<UiSettings, "clusterFolder">,
): Promise<UiService[]> {
  if (clusterFolder === null) return [];
  const { services } = await readStormYaml(runtime, `${clusterFolder}/cluster.yaml`);
  if (!Array.isArray(services)) return [];
  const { "storm.local.hostname": host } = await readStormYaml(runtime, `${clusterFolder}/node1/conf/storm.yaml`);
  if (typeof host !== "string") return [];
  return Promise.all(
    services.filter(isService).map(async (service) => {
      const text = await readTextIfExists(runtime.fs, `${clusterFolder}/run/${service}1.pid.identity`);
      const [pid, identity] = text?.trim().split(" ") ?? [];
      const isRunning = identity !== undefined && runtime.processes.getIdentity(Number(pid)) === identity;
      return { name: serviceTitles[service], host, isRunning };
    }),
  );
}
