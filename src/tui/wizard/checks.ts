/** Checks the answers against the environment: names and ports in use, memory, and the open-file limit. */
import {
  findBusyPort,
  getTraits,
  type Host,
  inspectHosts,
  isAutomaticPorts,
  listClusterNames,
  type ProvisionContext,
  resolveClusterLayout,
} from "../../../provision/index.ts";
import { escapeControls, isStormLabError, must } from "../../platform/base/index.ts";
import { type Language, localize } from "../../platform/i18n/index.ts";
import { requireProgram } from "../../software/index.ts";
import { type Answers, computeFootprint, toClusterSpec } from "./answers.ts";
import type { QuestionKey } from "./questions.ts";
import type { WizardTranslator } from "./texts.ts";

/** Resource limits of this machine and process. Null means unknown. */
export interface MachineLimits {
  readonly availableMb: number | null;
  readonly openFiles: number | null;
}

/** Returns why storm-lab cannot be installed on hosts or containers, or null if it can. */
export async function checkProgram(context: ProvisionContext, language: Language): Promise<string | null> {
  // `up` will build the executable.
  if (context.buildExecutable !== undefined) return null;
  return describeFailure(requireProgram(context), language);
}

/** Returns why containers cannot be created, or null if a container engine responds. */
export async function checkEngine(
  context: ProvisionContext,
  answers: Answers,
  language: Language,
): Promise<string | null> {
  const layout = await resolveClusterLayout(context, toClusterSpec(answers));
  return describeFailure(context.hosts.findMissing(layout), language);
}

async function describeFailure(work: Promise<unknown>, language: Language): Promise<string | null> {
  try {
    await work;
    return null;
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    return `${localize(language, error.messages.what)}: ${localize(language, error.messages.hint)}`;
  }
}

/**
 * Returns why this answer cannot be accepted now. Returns null if it can.
 * `hosts` are the cluster's hosts, if it has any and they were reached.
 */
export async function checkAnswer(
  context: ProvisionContext,
  hosts: readonly Host[],
  key: QuestionKey,
  answers: Answers,
  t: WizardTranslator,
): Promise<string | null> {
  if (key === "name" && (await listClusterNames(context)).includes(answers.name))
    return t("nameTaken", { name: answers.name });
  if (key !== "ports") return null;
  if (getTraits(answers).usesHostList) return checkHostPorts(context, hosts, answers, t);
  if (isAutomaticPorts(answers.ports)) return null;
  const busy = await findBusyPort(context, toClusterSpec(answers));
  if (busy === null) return null;
  const { port, use, daemon, holder } = busy;
  const values = { port, use: use.en, daemon };
  if (holder === null) return t("portBusy", values);
  if ("cluster" in holder) return t("portBusyBy", { ...values, cluster: holder.cluster, holder: holder.daemon });
  const command = escapeControls(holder.command.slice(0, commandMax));
  return t("portBusyByOther", { ...values, pid: holder.pid, command });
}

async function checkHostPorts(
  context: ProvisionContext,
  hosts: readonly Host[],
  answers: Answers,
  t: WizardTranslator,
): Promise<string | null> {
  if (hosts.length === 0) return null;
  const getHost = async (_: unknown, number: number) => must(hosts[number - 1], `the host of node${number}`);
  const spec = toClusterSpec(answers);
  const inspections = await inspectHosts(
    { ...context, hosts: { ...context.hosts, getHost } },
    await resolveClusterLayout(context, spec),
  );
  for (const { node, found } of inspections) {
    const [taken] = isStormLabError(found) ? [] : found.takenPorts;
    if (taken === undefined) continue;
    const { port, use, holder } = taken;
    const values = { port, use: use.en, daemon: node };
    if (holder === null) return t("portBusy", values);
    return t("portBusyByOther", {
      ...values,
      pid: holder.pid,
      command: escapeControls(holder.command.slice(0, commandMax)),
    });
  }
  return null;
}

/** Returns warnings about potential problems. */
export function listWarnings(
  { availableMb, openFiles }: MachineLimits,
  answers: Answers,
  t: WizardTranslator,
): string[] {
  // The cluster runs on other machines, so this machine's limits do not matter.
  if (getTraits(answers).usesHostList) return [];
  const { fullMb } = computeFootprint(answers);
  return [
    ...(availableMb !== null && availableMb < fullMb ? [t("memoryShort", { free: Math.round(availableMb) })] : []),
    ...(openFiles !== null && openFiles < openFilesMin ? [t("filesShort", { limit: openFiles })] : []),
  ];
}

/** The maximum length of a command line that is shown. */
const commandMax = 60;
/** Enough for a server with some dozens of connections, its logs and its own code. */
const openFilesMin = 1024;
