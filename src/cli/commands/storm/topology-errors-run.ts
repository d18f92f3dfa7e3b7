/** Prints the errors that `storm-lab get-errors` found or acknowledged. */
import { escapeControls } from "../../../platform/base/index.ts";
import { createTranslator } from "../../../platform/i18n/index.ts";
import { NotAliveException } from "../../../platform/wire/thrift/index.ts";
import { fetchComponentNames, type NamedNode } from "../../../storm/client/index.ts";
import {
  acknowledgeProblems,
  type ClusterClient,
  describeProblem,
  fetchLastingProblems,
} from "../../../storm/health/index.ts";
import type { CommandContext } from "../../command.ts";
import { formatComponentErrors } from "../daemons/component-errors.ts";
import { formatProblems } from "../shared/problem-lines.ts";
import { getCommandTranslator, printResult } from "../shared/texts.ts";

const texts = {
  acknowledged: { en: "Acknowledged: {what}", zh: "已确认：{what}" },
  unreported: {
    en: "Not all workers have reported yet; they may still be starting. Try again in a moment.",
    zh: "部分 worker 尚未上报，可能仍在启动。请稍后重试。",
  },
  nothing: { en: 'Topology "{name}" has no errors to acknowledge.', zh: "topology“{name}”没有需要确认的错误。" },
} as const;
const options = { num_err_choice: "ONE" } as const;

export async function printErrors(
  context: CommandContext,
  client: ClusterClient,
  name: string,
  clusterOption: string,
  nodes: readonly NamedNode[],
): Promise<void> {
  const info = await client.calls.getTopologyInfoByNameWithOpts({ name, options });
  const names = await fetchComponentNames(client.calls, info.id);
  const byName = new Map([...info.errors].map(([id, own]) => [names.getName(id), own]));
  const lasting = (await fetchLastingProblems(client, name)).map((problem) => describeProblem(problem, clusterOption));
  const text = formatComponentErrors(context, byName, Date.now(), nodes) + formatProblems(context, lasting);
  context.stdout.write(
    text || `${getCommandTranslator(context)("noComponentErrors", { name: escapeControls(name) })}\n`,
  );
  if (text === "" && info.executors.some(({ stats }) => stats === undefined))
    context.stdout.write(`${texts.unreported[context.globals.language]}\n`);
}

/** Prints the errors in Storm's JSON format. As in Storm, an unknown topology does not make the command fail. */
export async function printErrorsAsJson(
  { stdout }: CommandContext,
  { calls }: ClusterClient,
  name: string,
): Promise<void> {
  try {
    const info = await calls.getTopologyInfoByNameWithOpts({ name, options });
    const errors = [...info.errors].flatMap(([id, [newest]]) => (newest === undefined ? [] : [[id, newest.error]]));
    const answer = { "Comp-Errors": Object.fromEntries(errors), "Topology Name": info.name, Losses: info.losses };
    stdout.write(`${JSON.stringify(answer)}\n`);
  } catch (error) {
    if (!NotAliveException.is(error)) throw error;
    stdout.write(`${JSON.stringify({ Failure: `No topologies running with name ${name}` })}\n`);
  }
}

export async function acknowledgeErrors(context: CommandContext, client: ClusterClient, name: string): Promise<void> {
  const t = createTranslator(texts, context.globals.language);
  const sentences = (await acknowledgeProblems(client, name)).map((problem) => describeProblem(problem, "").what);
  const text =
    sentences.map((what) => t("acknowledged", { what })).join("\n") || t("nothing", { name: escapeControls(name) });
  printResult(context, { acknowledged: sentences.map(({ en }) => en) }, `${text}\n`);
}
