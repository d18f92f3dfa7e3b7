/** Chooses how a command inspects the databases and files on a cluster's hosts. */
import type { DataProbe } from "../../../storm/topology/index.ts";
import type { CommandContext } from "../../command.ts";
import { createProvisionContext } from "../cluster/provision-context.ts";
import { type ClientContext, findClusterByFile } from "../shared/storm-conf.ts";

/** Creates a lazy probe, which loads its code and logs in to a host only on first use. */
export function createDataProbe(context: CommandContext, { runtime, file }: ClientContext): DataProbe {
  const name = file === null ? null : findClusterByFile(file);
  const provisionContext = createProvisionContext(context, runtime, { isReadOnly: true });
  return async (host, request) => {
    if (name === null)
      return (await import("../../../../provision/processes/probe-data.ts")).probeDataFromClient(
        runtime,
        host,
        request,
      );
    const { createSite, loadCluster } = await import("../../../../provision/index.ts");
    return createSite(provisionContext, await loadCluster(provisionContext, name)).probeData(host, request);
  };
}
