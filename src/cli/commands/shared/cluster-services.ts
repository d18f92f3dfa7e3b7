/** Gives access to the results stored in a cluster's services, such as Redis, from one of the cluster's nodes. */
import { type Runtime, readClusterServer } from "../../../runtime/index.ts";
import { serviceLoaders } from "../../../services/loaders.ts";
import type { ClusterServices } from "../../../storm/results/open-stored.ts";

/**
 * Creates a lookup for the services of this process's cluster. Each lookup reads the current list, because `up --with`
 * can add services while the daemons are running. A daemon that `up` did not start has no services.
 */
export function openServices(runtime: Runtime): ClusterServices {
  return {
    find: async (service) => {
      const endpoint = readClusterServer(service);
      const read = await (endpoint && serviceLoaders[service].loadResults?.());
      if (endpoint === undefined || read === undefined) return null;
      const isExternal = endpoint.isManaged !== true;
      return {
        endpoint,
        readResults: async (query) => {
          if (!isExternal)
            await (await import("../../../services/servers.ts")).refuseOtherAccount(runtime, service, endpoint);
          return read(runtime, endpoint, { ...query, isExternal });
        },
      };
    },
  };
}
