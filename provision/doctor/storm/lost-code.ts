/** Determines how to repair a topology whose code is missing on every nimbus. */
import { escapeControls } from "../../../src/platform/base/index.ts";
import { type ClusterLayout, findCodeCopies, type ProvisionContext } from "../../index.ts";
import { error, type Finding } from "../finding.ts";

/** Returns a cluster's findings, with a fix added to each finding about lost code. */
export async function withLostCode(
  context: ProvisionContext,
  layout: ClusterLayout,
  findings: readonly Finding[],
): Promise<readonly Finding[]> {
  const cluster = layout.spec.name;
  const fix = `storm-lab doctor --fix --cluster ${cluster}`;
  const findRepair = async (id: string, topology: string) => {
    const { holders, unreached } = await findCodeCopies(context, layout, id);
    const [node] = holders;
    if (node !== undefined)
      return error("SL-DOCTOR-CODE-LOST", { topology }, id, fix, { kind: "restore-code", cluster, id, topology, node });
    // Do not offer to discard a topology while an unreachable host may still have its code.
    if (unreached.length > 0) return error("SL-DOCTOR-CODE-UNREACHABLE", { topology, nodes: unreached.join(", ") }, id);
    return error("SL-DOCTOR-CODE-GONE", { topology }, id, fix, { kind: "forget-topology", cluster, id, topology });
  };
  const addRepair = async (finding: Finding) => {
    if (finding.code !== "SL-DOCTOR-CODE-LOST") return finding;
    return {
      ...finding,
      ...(await findRepair(String(finding.values.id), escapeControls(String(finding.values.topology)))),
    };
  };
  return Promise.all(findings.map(addRepair));
}
