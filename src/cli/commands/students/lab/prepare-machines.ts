/** Prepares this machine and the cluster for a lab that begins. A problem is only a warning, and the lab goes on. */
import { findMemoryShortages, loadCluster } from "../../../../../provision/index.ts";
import { translateErrorMessage } from "../../../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import type { Lab } from "../../../../teaching/lab-engine/index.ts";
import { warn } from "../../shared/texts.ts";
import type { LabContext } from "./lab-context.ts";

const texts = {
  memory: {
    en: `this lab needs about {neededMb} MB of free memory on {host}, but only {availableMb} MB is available. Kill other \
topologies or add memory.`,
    zh: "此实验在 {host} 上需要约 {neededMb} MB 可用内存，但目前只有 {availableMb} MB。请终止其他 topology 或增加内存。",
  },
  unprepared: {
    en: "Java could not be prepared in advance, so the first runs will take longer: {reason}",
    zh: "未能预先准备 Java 环境，前几次运行会较慢：{reason}",
  },
} as const satisfies Catalogue;

/** `cluster` is null if the lab has none yet. */
export async function prepareMachines(labContext: LabContext, lab: Lab, cluster: string | null): Promise<void> {
  const { context, provisionContext } = labContext;
  const layout = cluster !== null && lab.needs?.cluster === true ? await loadCluster(provisionContext, cluster) : null;
  const isJava = lab.in === "java";
  if (layout !== null && lab.needs !== null) {
    const { freeSlots: workers, services = [] } = lab.needs;
    for (const shortage of await findMemoryShortages(provisionContext, layout, { workers, services, isJava }))
      warn(context, createTranslator(texts, context.globals.language)("memory", shortage));
  }
  // This comes last, so that the memory of a dump is not reported as a shortage.
  if (isJava) await prepareJava(labContext, layout?.spec.name ?? null);
}

async function prepareJava({ context, provisionContext }: LabContext, cluster: string | null): Promise<void> {
  const { language } = context.globals;
  try {
    await (await import("./prepare-java.ts")).startPreparation(context, provisionContext, cluster);
  } catch (error) {
    context.interrupted.throwIfAborted();
    const reason = translateErrorMessage(error, language);
    warn(context, createTranslator(texts, language)("unprepared", { reason }));
  }
}
