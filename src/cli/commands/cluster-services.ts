/** Gives the reader of stored results the services of a cluster that has a node on this machine. */
import { dirname } from "../../platform/base/paths.ts";
import { type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { getLocalEndpoint, getService } from "../../services/index.ts";
import { parseStormYaml, type StormConf } from "../../storm/conf/index.ts";
import type { ClusterServices } from "../../storm/results/open-stored.ts";

/** `conf`: a daemon's. One that `up` has not started finds no cluster.yaml, and so no services. */
export function openNodeServices(runtime: Runtime, conf: StormConf): ClusterServices {
  const folder = conf.get("storm-lab.logviewer.cluster.dir") ?? dirname(dirname(String(conf.get("storm.local.dir"))));
  const path = `${String(folder)}/cluster.yaml`;
  // `up --with` adds services while the daemons go on.
  return openServices(runtime, async () => {
    const text = await readTextIfExists(runtime.fs, path);
    return text === null ? [] : [parseStormYaml(text, path).values.services].flat();
  });
}

/** `list` returns the names of the cluster's services. */
export function openServices(runtime: Runtime, list: () => Promise<readonly unknown[]>): ClusterServices {
  return {
    find: async (service) => {
      const read = (await list()).includes(service) ? await getService(service).loadResults?.() : undefined;
      const endpoint = getLocalEndpoint(service);
      return read === undefined ? null : { endpoint, readResults: (query) => read(runtime, endpoint, query) };
    },
  };
}
