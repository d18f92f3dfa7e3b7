/** Selects the cluster for `status` and `dashboard`, which also work with a cluster that storm-lab did not create. */
import type { ClusterLayout, ClusterStatus, ProvisionContext } from "../../../../provision/index.ts";
import { isStormLabError } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import type { CommandContext, OptionSpec } from "../../command.ts";
import type { OptionsInput } from "../../define-command.ts";
import {
  type ClientContext,
  conflictingOptionsError,
  findClusterByFile,
  findDefaultConfFile,
  openClientFrom,
} from "../shared/storm-conf.ts";
import { type ClusterInput, getClusterOption, resolveTargetCluster } from "./provision-context.ts";

export const handBuiltOption = {
  flags: "--config <file>",
  summary: { en: "the storm.yaml of a manually installed cluster", zh: "手动搭建的集群的 storm.yaml" },
} as const satisfies OptionSpec;

export type WatchedCluster = { readonly fetchStatus: () => Promise<ClusterStatus> } & (
  | { readonly layout: ClusterLayout }
  | { readonly layout: null; readonly client: ClientContext; readonly confFile: string }
);

/**
 * Opens the cluster of `--config`, or else the one that `resolveTargetCluster` selects. A user who has no cluster gets
 * the storm.yaml that Storm's own commands would read. `clusterFile` is a cluster.yaml. Throws SL-STORM-VERSION for
 * Storm 0.
 */
export async function openWatchedCluster(
  context: CommandContext,
  provisionContext: ProvisionContext,
  input: ClusterInput & OptionsInput<typeof handBuiltOption>,
  clusterFile?: string,
): Promise<WatchedCluster> {
  const provision = await import("../../../../provision/index.ts");
  const { config, cluster } = input.options;
  if (config !== undefined && cluster !== undefined) throw conflictingOptionsError(cluster, config);
  const isNamed = getClusterOption(input) !== null || clusterFile !== undefined;
  const mayGuess = !isNamed && (await provision.listClusterNames(provisionContext)).length === 0;
  const file = config === undefined ? mayGuess && findDefaultConfFile() : resolve(config);
  const own = file ? findClusterByFile(file) : null;
  if (file && own === null) {
    const client = await openClientFrom(context, { file }, "status");
    await refuseStorm0(context, client);
    return { layout: null, client, confFile: file, fetchStatus: () => provision.fetchHandBuiltStatus(client) };
  }
  const name = own ?? (await resolveTargetCluster(provisionContext, input, clusterFile));
  const layout = await provision.loadCluster(provisionContext, name);
  return watchOwnCluster(provisionContext, layout);
}

export function watchOwnCluster(context: ProvisionContext, layout: ClusterLayout): WatchedCluster {
  const fetchStatus = async () => (await import("../../../../provision/index.ts")).fetchClusterStatus(context, layout);
  return { layout, fetchStatus };
}

async function refuseStorm0({ interrupted: signal }: CommandContext, { runtime, conf }: ClientContext): Promise<void> {
  const { NimbusClient } = await import("../../../storm/client/index.ts");
  await using client = new NimbusClient({ runtime, conf, signal, retryTimes: 0 });
  // The diagnosis explains any other failure.
  await client.getVersion().catch((error: unknown) => {
    if (isStormLabError(error, "SL-STORM-VERSION")) throw error;
  });
}
