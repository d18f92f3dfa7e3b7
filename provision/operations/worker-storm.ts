/** Gives the nodes of a cluster on storm-lab's engine the Apache Storm that their Java workers run. */
import type { NimbusClient } from "../../src/storm/client/index.ts";
import type { JavaEvent } from "../../src/storm/java/index.ts";
import { getWorkerStormVersion } from "../cluster/cluster-spec.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { createSite } from "./create-site.ts";

/** Uploads Storm to nimbus, unless nimbus has it, or the nodes use this machine's copy. */
export async function uploadWorkerStorm(
  context: ProvisionContext,
  layout: ClusterLayout,
  client: NimbusClient,
  onEvent: (event: JavaEvent) => void,
): Promise<void> {
  if (createSite(context, layout).sharesDownloads) return;
  const { resolveStorm } = await import("../../src/java/toolchain.ts");
  const { uploadStorm } = await import("../../src/storm/java/index.ts");
  const version = getWorkerStormVersion(layout.spec);
  const { runtime, home: labHome } = context;
  await uploadStorm({ runtime, labHome, onEvent }, client, resolveStorm(labHome, version).home, version);
}
