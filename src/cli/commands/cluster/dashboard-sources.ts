/** Connects the dashboard to a cluster: to its ui daemon or, for a hand-built cluster, to one in this process. */
import {
  type ClusterLayout,
  diagnoseCluster,
  diagnoseHandBuiltCluster,
  listClusterNames,
  loadCluster,
  type ProvisionContext,
  toInternalLayout,
} from "../../../../provision/index.ts";
import { loopbackAddress, type Scope } from "../../../runtime/index.ts";
import { StormConf } from "../../../storm/conf/index.ts";
import type { DashboardOptions } from "../../../tui/dashboard/index.ts";
import { withConfigOption } from "../../cluster-options.ts";
import type { CommandContext, CommandSpec } from "../../command.ts";
import { needsOwnClusterError } from "../../refused-options.ts";
import { type ClientContext, findDefaultConfFile } from "../shared/storm-conf.ts";
import { findUiUrl } from "./open.ts";
import { openProvisionContext } from "./provision-context.ts";

export type DashboardSource = Pick<
  DashboardOptions,
  "cluster" | "url" | "isOnlyCluster" | "nodes" | "diagnose" | "openLabs" | "withConfigOption"
>;

export async function openOwnSource(
  context: CommandContext,
  provisionContext: ProvisionContext,
  layout: ClusterLayout,
): Promise<DashboardSource> {
  const { name } = layout.spec;
  const url = await findUiUrl(provisionContext, layout);
  // Log in first, because the dashboard would overwrite the login prompts.
  await provisionContext.hosts.enter(layout.spec);
  const quiet = openProvisionContext(context, "dashboard", { isReadOnly: true, isQuiet: true });
  return {
    cluster: name,
    url,
    isOnlyCluster: findDefaultConfFile() === null && (await listClusterNames(provisionContext)).length === 1,
    // The node names that the daemons themselves use.
    nodes: toInternalLayout(layout).nodes.map(({ name, address }) => ({ name, host: address })),
    diagnose: async () => (await diagnoseCluster(quiet, await loadCluster(quiet, name))).report,
    openLabs: async () => (await import("../students/lab/lab-source.ts")).openLabSource(context, name),
  };
}

/** The private ui daemon only reads: it must not delete the logs that storm.yaml tells Storm's logviewer to delete. */
const privateUiConf = {
  "ui.host": loopbackAddress,
  "ui.port": 0,
  "ui.actions.enabled": false,
  "logviewer.port": -1,
  "logviewer.cleanup.interval.secs": undefined,
};

/** The ui daemon lasts as long as `scope`. */
export async function openHandBuiltSource(
  scope: Scope,
  client: ClientContext,
  confFile: string,
  commands: readonly CommandSpec[],
): Promise<DashboardSource> {
  const { startUi } = await import("../../../web/ui/index.ts");
  const { runtime } = client;
  const conf = new StormConf({ ...client.conf.values, ...privateUiConf });
  const { ports } = scope.own(await startUi({ runtime, conf, pageFolder: null }), (ui) => ui.stop());
  return {
    cluster: client.cluster,
    url: `http://${loopbackAddress}:${ports.port}`,
    isOnlyCluster: true,
    nodes: [],
    diagnose: async () => (await diagnoseHandBuiltCluster(client)).report,
    openLabs: () => Promise.reject(needsOwnClusterError("lab")),
    withConfigOption: (args) => withConfigOption(args, confFile, commands),
  };
}
