/** Determines how to repair a topology whose code or blobs nimbus has lost, and verifies the repair. */

import { escapeControls, isStormLabError, quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { advise, type CodeFix } from "../../../src/storm/health/index.ts";
import { type ClusterLayout, findCodeCopies, finishRestore, loadCluster, type ProvisionContext } from "../../index.ts";
import { error } from "../finding.ts";

type LostTopology = Pick<CodeFix, "cluster" | "id" | "topology">;

/** The keys of the blobs that `submit` uploads: a topology's code, its library jars, and storm-lab itself. */
const submittedKey = /^(dep|storm-lab)-|-storm(jar\.jar|code\.ser|conf\.ser)$/;

/** Returns a cluster's findings, with a fix added to each finding about lost code or blobs. */
export async function withLostCode(
  context: ProvisionContext,
  layout: ClusterLayout,
  findings: readonly Problem[],
): Promise<readonly Problem[]> {
  const cluster = layout.spec.name;
  const fix = `storm-lab doctor --fix --cluster ${cluster}`;
  const addRepair = async (finding: Problem): Promise<Problem> => {
    if (finding.code !== "SL-DOCTOR-CODE-LOST" && finding.code !== "SL-DOCTOR-BLOB-LOST") return finding;
    const id = String(finding.values.id);
    const topology = escapeControls(String(finding.values.topology));
    const lost = { cluster, id, topology };
    const { holder, unreached } = await findCodeCopies(context, layout, id);
    const restorable = holder && {
      ...finding,
      where: id,
      next: advise(fix),
      safe: { kind: "restore-code" as const, ...lost, node: holder.node },
    };
    if (finding.code === "SL-DOCTOR-BLOB-LOST") {
      const keys = String(finding.values.keys).split("\n");
      if (restorable !== null && keys.some((key) => holder?.keys.includes(key))) return restorable;
      return { ...finding, where: id, next: describeLostBlobs(lost, keys).next };
    }
    if (restorable !== null) return restorable;
    // Do not offer to discard a topology while an unreachable host may still have its code.
    if (unreached.length > 0) {
      const nodes = unreached.join(", ");
      const next = advise({
        en: `only ${nodes} may still have a copy; start that host or replace it in cluster.yaml, then run the doctor again`,
        zh: `只有 ${nodes} 上可能还有副本；请启动该主机，或在 cluster.yaml 里把它换掉，然后再运行 doctor`,
      });
      return { ...finding, where: id, next };
    }
    const next = advise({
      en: `no supervisor has a copy; to discard the topology, so that you can submit it again, run: ${fix}`,
      zh: `supervisor 上没有副本；要放弃该 topology 以便重新提交，请运行：${fix}`,
    });
    return { ...finding, where: id, next, safe: { kind: "forget-topology", ...lost } };
  };
  return Promise.all(findings.map(addRepair));
}

/**
 * Completes a restore, once all fixes have been applied. Returns null if the nimbus leader has every blob that the
 * topology needs, and otherwise what is still wrong.
 */
export async function verifyRestore(
  context: ProvisionContext,
  fix: Extract<CodeFix, { kind: "restore-code" }>,
): Promise<Problem | null> {
  const { cluster, id, topology, node } = fix;
  try {
    const missing = await finishRestore(context, await loadCluster(context, cluster), id, node);
    return missing.length === 0 ? null : describeLostBlobs(fix, missing);
  } catch (thrown) {
    if (!isStormLabError(thrown)) throw thrown;
    const values = { topology, error: thrown.messages.what };
    return error("SL-DOCTOR-RESTORE-UNVERIFIED", values, id, `storm-lab doctor --cluster ${cluster}`);
  }
}

/** Advises uploading the user's own blobs first, because nimbus rejects a submission that maps a missing blob. */
function describeLostBlobs({ cluster, id, topology }: LostTopology, keys: readonly string[]): Problem {
  const own = keys.find((key) => !submittedKey.test(key));
  const values = { topology, count: keys.length, key: own ?? keys[0] ?? "" };
  if (own !== undefined) {
    const create = `storm-lab blobstore create ${quoteTypedArg(own)} -f FILE --cluster ${cluster}`;
    return error("SL-DOCTOR-BLOB-LOST", values, id, {
      en: `no supervisor has a copy, so upload your file again: ${create}`,
      zh: `supervisor 上没有副本，请重新上传文件：${create}`,
    });
  }
  return error("SL-DOCTOR-BLOB-LOST", values, id, {
    en: "no supervisor has a copy, so resubmit the topology by running your original submit command with --replace",
    zh: "supervisor 上没有副本，请加上 --replace 重新运行原来的 submit 命令，以重新提交该 topology",
  });
}
