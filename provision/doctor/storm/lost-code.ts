/** Names the topologies whose code no nimbus has, and finds out how each can be repaired. */
import { escapeControls } from "../../../src/platform/base/index.ts";
import { type ClusterLayout, createSite, findCodeCopies, findLostCode, type ProvisionContext } from "../../index.ts";
import { error, type Finding } from "../finding.ts";

/**
 * Returns the findings of one cluster.
 * If lost code is why no nimbus leads, its findings replace the one that only says so.
 */
export async function withLostCode(
  context: ProvisionContext,
  layout: ClusterLayout,
  findings: readonly Finding[],
): Promise<readonly Finding[]> {
  const others = findings.filter(({ code }) => code !== "SL-DOCTOR-NIMBUS-LEADER");
  if (!findings.some(({ severity }) => severity === "error")) return findings;
  if (findings.some(({ code }) => code === "SL-DOCTOR-ZK-AWAY" || code === "SL-DOCTOR-ZK-MAJORITY")) return findings;
  const lost = await findLostCode(context.runtime, layout, createSite(context, layout));
  if (lost.length === 0) return findings;
  const cluster = layout.spec.name;
  const fix = `storm-lab doctor --fix --cluster ${cluster}`;
  const found = lost.map(async ({ id, name }) => {
    const topology = escapeControls(name);
    const { holders, unreached } = await findCodeCopies(context, layout, id);
    const [node] = holders;
    if (node !== undefined)
      return error("SL-DOCTOR-CODE-LOST", { topology }, id, fix, { kind: "restore-code", cluster, id, topology, node });
    // A topology is not given up while a host that is off may have its code.
    if (unreached.length > 0) return error("SL-DOCTOR-CODE-UNREACHABLE", { topology, nodes: unreached.join(", ") }, id);
    return error("SL-DOCTOR-CODE-GONE", { topology }, id, fix, { kind: "forget-topology", cluster, id, topology });
  });
  return [...(await Promise.all(found)), ...others];
}
