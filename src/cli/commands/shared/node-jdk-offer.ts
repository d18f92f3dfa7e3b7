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
    en: "Continue? Other Java installations on the nodes are not affected.",
    zh: "是否继续？节点上原有的 Java 不受影响。",
  },
  skipped: {
    en: "Java topologies will not run on {hosts} because Java {version} is not installed there. Use --fetch-jdk to install it.",
    zh: "{hosts} 上未安装 Java {version}，无法运行 Java topology。可加上 --fetch-jdk 进行安装。",
  },
} as const satisfies Catalogue;

const nodeJdkError = defineError({
  code: "SL-NODE-JDK",
  meaning: {
    en: "The nodes need a newer JDK to run Java topologies, and storm-lab does not install one without confirmation.",
    zh: "节点需要更新的 JDK 才能运行 Java topology，而 storm-lab 只有经你同意才会安装。",
  },
  hint: { en: "Run the command again with --fetch-jdk.", zh: "请加上 --fetch-jdk 重新运行此命令。" },
  exitCode: exitCodes.preflight,
  describe: (hosts: string, hint?: Hint) => ({
    what: { en: `Java ${javaMin} is not installed on ${hosts}`, zh: `${hosts} 上未安装 Java ${javaMin}` },
    why: {
      en: "Java topologies require it. With your confirmation, storm-lab can install a JDK in the storm-lab folder there",
      zh: "运行 Java topology 需要该版本。经你确认后，storm-lab 可将 JDK 安装到主机上的 storm-lab 文件夹中",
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
