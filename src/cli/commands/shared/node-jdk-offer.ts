/** Offers a JDK to the nodes of a cluster, before a Java lab or a Java topology needs it there. */
import {
  type ClusterLayout,
  getTraits,
  listClusterNames,
  listSteps,
  loadCluster,
  type ProvisionContext,
  planJavaOnNodes,
  withClusterLock,
} from "../../../../provision/index.ts";
import { defineError, exitCodes, type Hint } from "../../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../../platform/i18n/index.ts";
import { javaMin } from "../../../software/index.ts";
import { fetchJavaEngineInfo, type NimbusClient } from "../../../storm/client/index.ts";
import type { CommandContext } from "../../command.ts";
import { canPromptAtKeyboard, confirm } from "../cluster/confirm.ts";
import { createProvisionContext } from "../cluster/provision-context.ts";
import { StepPrinter, showPlan } from "../cluster/steps.ts";
import type { ClientContext } from "./storm-conf.ts";
import { warn } from "./texts.ts";

const texts = {
  question: {
    en: "Continue? Other Java installations on the nodes are not changed.",
    zh: "继续吗？节点上原有的 Java 保持不变。",
  },
  skipped: {
    en: "Java topologies will not run on {hosts}, for lack of Java {version}. The option --fetch-jdk installs it there.",
    zh: "{hosts} 上没有 Java {version}，所以 Java topology 不会在那里运行。加上 --fetch-jdk 可以安装它。",
  },
} as const satisfies Catalogue;

const nodeJdkError = defineError({
  code: "SL-NODE-JDK",
  meaning: {
    en: "The nodes need a newer JDK for Java topologies, and storm-lab installs one only if you agree.",
    zh: "节点需要更新的 JDK 才能运行 Java topology，而 storm-lab 只有经你同意才会安装。",
  },
  hint: { en: "Add --fetch-jdk to the same command.", zh: "在同一条命令后加上 --fetch-jdk。" },
  exitCode: exitCodes.preflight,
  describe: (hosts: string, hint?: Hint) => ({
    what: { en: `there is no Java ${javaMin} on ${hosts}`, zh: `${hosts} 上没有 Java ${javaMin}` },
    why: {
      en: "Java topologies need it. If you agree, storm-lab puts a JDK into its own folder there",
      zh: "Java topology 需要它。经你同意，storm-lab 会把 JDK 放到那里它自己的文件夹中",
    },
    ...(hint === undefined ? {} : { hint }),
  }),
});

export interface NodeJdkOffer {
  /** True if the user has already agreed with a command-line option. */
  readonly isAgreed: boolean;
  /** Tells the user how to accept the offer later. Default: add --fetch-jdk. */
  readonly hint?: Hint;
}

/**
 * Returns the addresses of the nodes that now have a JDK, or none if the offer was declined. Containers get the JDK
 * even without a prompt, because storm-lab owns them. Throws SL-NODE-JDK if no node would have a JDK.
 */
export async function offerJdkToNodes(
  context: CommandContext,
  provisionContext: ProvisionContext,
  layout: ClusterLayout,
  { isAgreed, hint }: NodeJdkOffer,
): Promise<readonly string[]> {
  const { sharesMachine, createsMachines } = getTraits(layout.spec);
  if (sharesMachine) return [];
  const plan = await planJavaOnNodes(provisionContext, layout);
  if (plan.actions.length === 0) return plan.readyNodes;
  const t = createTranslator(texts, context.globals.language);
  if (context.globals.output === "text") showPlan(context, plan);
  const canAsk = canPromptAtKeyboard(context);
  if (!(isAgreed || (canAsk ? await confirm(context, t("question"), true) : createsMachines))) {
    context.interrupted.throwIfAborted();
    const hosts = listSteps(plan)
      .flatMap(({ host }) => host ?? [])
      .join(", ");
    if (!plan.hasJava) throw nodeJdkError(hosts, hint);
    warn(context, t("skipped", { hosts, version: javaMin }));
    return [];
  }
  const lines = new StepPrinter(context);
  const apply = () => plan.apply({ onStep: (step) => lines.step(step), interrupted: context.interrupted });
  await withClusterLock(provisionContext, layout.spec.name, apply).finally(() => lines.flush());
  return plan.readyNodes;
}

/** Like `offerJdkToNodes`, but it logs in to the nodes only if nimbus reports that one of them lacks Java. */
export async function offerJdkIfMissing(
  context: CommandContext,
  { runtime, cluster }: ClientContext,
  client: NimbusClient,
  offer: NodeJdkOffer,
): Promise<readonly string[]> {
  const provisionContext = createProvisionContext(context, runtime);
  if (!(await listClusterNames(provisionContext)).includes(cluster)) return [];
  const layout = await loadCluster(provisionContext, cluster);
  if (getTraits(layout.spec).sharesMachine) return [];
  const { whyNoJava, hostsWithoutJava } = await fetchJavaEngineInfo(client.calls);
  if (whyNoJava === null && hostsWithoutJava.length === 0) return [];
  return offerJdkToNodes(context, provisionContext, layout, offer);
}
