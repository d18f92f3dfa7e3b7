/** Gives access to the results stored in a cluster's services, such as Redis, from one of the cluster's nodes. */
import { dirname } from "../../../platform/base/paths.ts";
import { type Runtime, readTextIfExists } from "../../../runtime/index.ts";
import {
  findExternalEndpoint,
  getLocalEndpoint,
  getService,
  hasService,
  type ServiceEntry,
} from "../../../services/index.ts";
import { parseYaml, type StormConf } from "../../../storm/conf/index.ts";
import type { ClusterServices } from "../../../storm/results/open-stored.ts";

/** Opens the services for a daemon's `conf`. A daemon not started by `up` has no cluster.yaml, and so no services. */
export function openNodeServices(runtime: Runtime, conf: StormConf): ClusterServices {
  const folder = conf.get("storm-lab.logviewer.cluster.dir") ?? dirname(dirname(String(conf.get("storm.local.dir"))));
  const path = `${String(folder)}/cluster.yaml`;
  // Read the list each time, because `up --with` can add services while the daemons are running.
  return openServices(runtime, async () => {
    const text = await readTextIfExists(runtime.fs, path);
    return text === null
      ? []
      : ((parseYaml(text).value as { readonly services?: ServiceEntry[] } | null)?.services ?? []);
  });
}

/** Creates a lookup for a cluster's services. Each lookup calls `list` to get the current services. */
export function openServices(runtime: Runtime, list: () => Promise<readonly ServiceEntry[]>): ClusterServices {
  return {
    find: async (service) => {
      const entries = await list();
      const read = hasService(entries, service) ? await getService(service).loadResults?.() : undefined;
      const external = findExternalEndpoint(entries, service);
      const isExternal = external != null;
      const endpoint = external ?? getLocalEndpoint(service);
      return read === undefined
        ? null
        : { endpoint, readResults: (query) => read(runtime, endpoint, { ...query, isExternal }) };
    },
  };
}
