/** Runs `storm-lab savepoint`. */
import { escapeControls, quoteTypedArg } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { NimbusClient } from "../../../storm/client/index.ts";
import { openSavepointContext } from "../../../storm/drain/index.ts";
import { type TakenSavepoint, takeSavepoint } from "../../../storm/submit/index.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput } from "../../define-command.ts";
import { checkConfForEngine, checkNames, createRetryReporter } from "../shared/nimbus-call.ts";
import { openClient } from "../shared/storm-conf.ts";
import { printResult, warn } from "../shared/texts.ts";
import type { savepointCommand } from "./savepoint.ts";
import { formatEntries, SavepointProgressLine } from "./savepoint-output.ts";

const takingSavepoints = {
  feature: "typescript",
  purpose: { en: "take a savepoint", zh: "创建 savepoint" },
  hint: {
    en: "on this cluster, back up the database that holds the topology's state instead",
    zh: "在这个集群上，请自行备份 topology 保存状态所用的数据库",
  },
} as const;

export async function runSavepoint(
  context: CommandContext,
  input: CommandInput<typeof savepointCommand>,
): Promise<void> {
  const { name } = input.args;
  const { to = `${name}.savepoint`, kill, timeout } = input.options;
  await checkNames([name]);
  const { runtime, conf, ownEngineProblems } = await openClient(context, input, "savepoint");
  // Ctrl-C must not cancel the calls that resume the topology.
  await using client = new NimbusClient({ runtime, conf, onRetry: createRetryReporter(context) });
  await client.require(takingSavepoints);
  await checkConfForEngine(context, ownEngineProblems, client.calls);
  const path = resolve(to);
  const take = async () => {
    using line = new SavepointProgressLine(context);
    const signal = context.interrupted;
    await using savepoints = openSavepointContext(
      { runtime, client, signal, onProgress: (progress) => line.show(progress) },
      conf,
    );
    return await takeSavepoint(savepoints, { name, path, kill, timeoutSecs: timeout });
  };
  const taken = await take();
  const { language } = context.globals;
  const foreign = taken.foreignComponents.join(", ");
  if (foreign !== "") {
    const text = {
      en:
        `The savepoint does not include the state of ${foreign}, because it is stored by your own classes. Back up those ` +
        "databases separately.",
      zh: `savepoint 不包含 ${foreign} 的状态，因为这些状态使用了自定义类。请自行备份对应的数据库。`,
    };
    warn(context, text[language]);
  }
  const lines = describe(name, to, taken, kill).map((text) => `${escapeControls(text[language])}\n`);
  printResult(context, { name, path, isKilled: kill, ...taken }, lines.join(""));
}

function describe(name: string, file: string, { sections, bytes }: TakenSavepoint, isKilled: boolean): Text[] {
  const size = `${Math.ceil(bytes / 1024).toLocaleString("en-US")} KB`;
  const groups = Map.groupBy(sections, ({ component, kind, name: state }) =>
    kind === "trident" || kind === "window" ? `${component} (${state ?? kind})` : component,
  );
  const parts = [...groups].map(([title, own]): Text => {
    if (own[0]?.kind === "window") return { en: `  ${title}: open windows`, zh: `  ${title}：未关闭的窗口` };
    const isPosition = own.every(({ kind }) => kind !== "bolt" && kind !== "trident");
    const keys = formatEntries(own.reduce((sum, { entries }) => sum + entries, 0));
    const content = isPosition ? { en: "source position", zh: "读取位置" } : keys;
    return { en: `  ${title}: ${content.en}`, zh: `  ${title}：${content.zh}` };
  });
  const option = `${isKilled ? "" : "--replace "}--from ${quoteTypedArg(file)}`;
  return [
    { en: `Saved topology "${name}" to ${file} (${size}).`, zh: `已将 topology“${name}”保存到 ${file}（${size}）。` },
    ...parts,
    isKilled
      ? { en: `Topology "${name}" was killed.`, zh: `topology“${name}”已终止。` }
      : { en: `Topology "${name}" is still running.`, zh: `topology“${name}”仍在运行。` },
    { en: `To restore it, add ${option} when you submit it.`, zh: `如需恢复，请在提交时加上 ${option}。` },
  ];
}
