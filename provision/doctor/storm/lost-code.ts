/** Determines how to repair a topology whose code or blobs nimbus has lost, and verifies the repair. */
import { escapeControls, isStormLabError, quoteTypedArg } from "../../../src/platform/base/index.ts";
import { type ClusterLayout, findCodeCopies, finishRestore, loadCluster, type ProvisionContext } from "../../index.ts";
import { type CodeFix, error, type Finding } from "../finding.ts";

type LostTopology = Pick<CodeFix, "cluster" | "id" | "topology">;

/** The keys of the blobs that `submit` uploads: a topology's code, its library jars, and storm-lab itself. */
const submittedKey = /^(dep|storm-lab)-|-storm(jar\.jar|code\.ser|conf\.ser)$/;

/** Returns a cluster's findings, with a fix added to each finding about lost code or blobs. */
export async function withLostCode(
  context: ProvisionContext,
  layout: ClusterLayout,
  findings: readonly Finding[],
): Promise<readonly Finding[]> {
  const cluster = layout.spec.name;
  const fix = `storm-lab doctor --fix --cluster ${cluster}`;
  const addRepair = async (finding: Finding): Promise<Finding> => {
    if (finding.code !== "SL-DOCTOR-CODE-LOST" && finding.code !== "SL-DOCTOR-BLOB-LOST") return finding;
    const id = String(finding.values.id);
    const topology = escapeControls(String(finding.values.topology));
    const lost = { cluster, id, topology };
    const { holder, unreached } = await findCodeCopies(context, layout, id);
    const restorable = holder && {
      ...finding,
      where: id,
      fix,
      safe: { kind: "restore-code" as const, ...lost, node: holder.node },
    };
    if (finding.code === "SL-DOCTOR-BLOB-LOST") {
      const keys = String(finding.values.keys).split("\n");
      if (restorable !== null && keys.some((key) => holder?.keys.includes(key))) return restorable;
      return { ...finding, ...describeLostBlobs(lost, keys), severity: finding.severity };
    }
    if (restorable !== null) return restorable;
    // Do not offer to discard a topology while an unreachable host may still have its code.
    if (unreached.length > 0)
      return { ...finding, ...error("SL-DOCTOR-CODE-UNREACHABLE", { topology, nodes: unreached.join(", ") }, id) };
    return { ...finding, ...error("SL-DOCTOR-CODE-GONE", { topology }, id, fix, { kind: "forget-topology", ...lost }) };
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
): Promise<Finding | null> {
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
function describeLostBlobs({ cluster, id, topology }: LostTopology, keys: readonly string[]): Finding {
  const own = keys.find((key) => !submittedKey.test(key));
  const values = { topology, key: own ?? keys[0] ?? "" };
  if (own !== undefined) {
    const create = `storm-lab blobstore create ${quoteTypedArg(own)} -f FILE --cluster ${cluster}`;
    return error("SL-DOCTOR-BLOB-GONE", values, id, {
      en: `upload your file again: ${create}`,
      zh: `请重新上传文件：${create}`,
    });
  }
  return error("SL-DOCTOR-BLOB-GONE", values, id, {
    en: "resubmit the topology by running your original submit command with --replace",
    zh: "请加上 --replace 重新运行原来的 submit 命令，以重新提交该 topology",
  });
}
