/**
 * Detects a host that its own cluster refuses. This happens when a host has several addresses, and its source address
 * differs from the address that its name resolves to.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { formatAllowCommand } from "../../src/runtime/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { type ClusterLayout, createSite, getNodeHostName, getTraits, type ProvisionContext } from "../index.ts";
import { error } from "./finding.ts";
import type { PartReport } from "./part-report.ts";

/** A script whose output includes the machine's IP addresses. */
const addressScript = "PATH=$PATH:/usr/sbin:/sbin; ip -o address || hostname -I";

export async function findRefusedHosts(context: ProvisionContext, layout: ClusterLayout): Promise<Problem[]> {
  const { spec, nodes } = layout;
  if (!getTraits(spec).usesHostList) return [];
  const answers = await createSite(context, layout).examineNodes(false);
  const refused = answers.flatMap(({ answer }) =>
    isStormLabError(answer) ? [] : ((answer as PartReport).facts.refused ?? []),
  );
  if (refused.length === 0) return [];
  const found = nodes.map(async ({ name }, index) => {
    const host = await context.hosts.getHost(spec, index + 1);
    const words = (await host.run(["sh", "-c", addressScript])).stdout.split(/[\s/]+/);
    const address = refused.find((one) => words.includes(one.address))?.address;
    if (address === undefined) return [];
    const fix = formatAllowCommand({ cluster: spec.name, address });
    return [error("SL-DOCTOR-HOST-REFUSED", { node: getNodeHostName(layout, name), address }, address, fix)];
  });
  return (await Promise.all(found)).flat();
}
