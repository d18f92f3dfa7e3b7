/**
 * Adds likely causes to a failed check: a topology error, workers that are still starting, or an unreachable cluster.
 */
import type { StormLabError } from "../../platform/base/index.ts";
import { localize } from "../../platform/i18n/index.ts";
import type { Evidence, Lab } from "./lab.ts";
import type { LabCluster } from "./lab-cluster.ts";

/** Notes if a topology has errors or is still starting, which may explain why the step is not complete. */
export async function explainEvidence(lab: Lab, cluster: LabCluster, evidence: Evidence): Promise<Evidence> {
  if (evidence.met || lab.needs === null) return evidence;
  const { en, zh } = evidence.seen;
  const error = await cluster.findNewestError(lab.topologies);
  if (error !== null) {
    const seen = { en: `${en}; newest error: ${error}`, zh: `${zh}；最近的错误：${error}` };
    return en.includes(error) ? evidence : { ...evidence, seen };
  }
  // Ignore failures, because some steps stop nimbus on purpose.
  const answers = await Promise.allSettled(lab.topologies.map((name) => cluster.hasUnreportedWorkers(name)));
  if (!answers.some((answer) => answer.status === "fulfilled" && answer.value)) return evidence;
  const seen = { en: `${en}; the workers are still starting`, zh: `${zh}；worker 还在启动` };
  return { ...evidence, isUnfinished: true, seen };
}

/** Returns the check result for a cluster that could not be queried. */
export function toErrorEvidence({ needs }: Lab, { code, message, messages, hint, retriable }: StormLabError): Evidence {
  const expected =
    needs === null ? { en: "an answer", zh: "有应答" } : { en: "a cluster that answers", zh: "一个有应答的集群" };
  const seen =
    code === "SL-UI-UNREACHABLE"
      ? {
          en: `${message}; is the cluster restarting?`,
          zh: `集群没有应答，可能正在重启（${localize("zh", messages.what)}）`,
        }
      : { en: message, zh: localize("zh", messages.what) };
  return { met: false, expected, seen, where: hint, ...(retriable && { isUnfinished: true }) };
}
