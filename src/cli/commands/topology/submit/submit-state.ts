/** Prints how a submission affects the topology's stored states and source offsets. */
import { escapeControls } from "../../../../platform/base/index.ts";
import type { Text } from "../../../../platform/i18n/index.ts";
import type { StateEvent, StateNotice } from "../../../../storm/submit/index.ts";
import { describeMissingFile, formatRecoveryOptions } from "../../../../storm/topology/states.ts";
import type { CommandContext } from "../../../command.ts";
import { warn } from "../../shared/texts.ts";

export function printStateEvent(context: CommandContext, event: StateEvent): void {
  const { language } = context.globals;
  const text = event.type === "state" ? describeStart(event.name, event.notice) : describeEvent(event);
  if (text === null) return;
  const isWarning =
    event.type === "state"
      ? "losses" in event.notice && event.notice.losses.length > 0
      : event.type !== "confInherited";
  // Standard error is seen with `--output json`, too.
  if (isWarning) warn(context, escapeControls(text[language]));
  else context.stderr.write(`${escapeControls(text[language])}\n`);
}

/** Returns null for a first run, and for a fresh start that the user has asked for. */
function describeStart(name: string, notice: StateNotice): Text | null {
  const topology = { en: `Topology "${name}"`, zh: `topology“${name}”` };
  if (notice.start === "restored")
    return { en: `${topology.en} continues from the savepoint.`, zh: `${topology.zh}已从 savepoint 恢复。` };
  if (notice.start === "over") {
    if (notice.why === null) return null;
    const back = notice.canGoBack
      ? {
          en: " To get its progress back, submit the earlier program again.",
          zh: "如需找回之前的进度，请重新提交原来的程序。",
        }
      : { en: "", zh: "" };
    return {
      en: `${topology.en} starts over, because ${notice.why.en}.${back.en}`,
      zh: `${topology.zh}将从头开始，因为${notice.why.zh}。${back.zh}`,
    };
  }
  const { start, resumed, hasRunBefore, ignoresFresh, spoutsWithoutPosition: spouts, losses } = notice;
  if (resumed.length === 0 && losses.length === 0)
    return hasRunBefore
      ? { en: `${topology.en} has no stored progress to continue.`, zh: `${topology.zh}没有可沿用的进度。` }
      : null;
  const from =
    start === "previous"
      ? { en: "this program stopped before the topology last started over", zh: "上一次从头开始之前该程序停止" }
      : { en: "its last run stopped", zh: "上次停止" };
  const options = ignoresFresh ? "--replace --fresh --accept-state-loss" : "--replace --fresh";
  const sentences: Text[] = [
    {
      en: `${topology.en} continues where ${from.en} (${resumed.join(", ")}).`,
      zh: `${topology.zh}将从${from.zh}的位置继续（${resumed.join("、")}）。`,
    },
    ...losses.map(({ en, zh }) => ({
      en: `Its results are incomplete, because ${en}.`,
      zh: `结果不完整，因为${zh}。`,
    })),
    ...spouts.map((spout) => ({
      en: `Whatever spout "${spout}" emits again counts again.`,
      zh: `spout“${spout}”再次发出的 tuple 会再次计入。`,
    })),
    { en: `To start over, submit it with ${options}.`, zh: `如需从头开始，请在提交时加上 ${options}。` },
  ];
  return { en: sentences.map(({ en }) => en).join(" "), zh: sentences.map(({ zh }) => zh).join("") };
}

function describeEvent(event: Exclude<StateEvent, { type: "state" }>): Text {
  switch (event.type) {
    case "confInherited": {
      const keys = Object.entries(event.conf)
        .map(([key, value]) => `${key}=${String(value)}`)
        .join(", ");
      return {
        en: `topology "${event.name}" reuses the state location from its last run: ${keys}`,
        zh: `topology“${event.name}”沿用上次运行的状态存储位置：${keys}`,
      };
    }
    case "statesUnchecked":
      return {
        en:
          `ZooKeeper did not respond, so the state of topology "${event.name}" was not checked. Tasks will report any ` +
          "incompatible state.",
        zh: `ZooKeeper 无响应，未能检查 topology“${event.name}”的状态。状态不兼容时 task 会报告错误。`,
      };
    case "hostAwaited": {
      const what = describeMissingFile(event.name, event.file);
      const { fresh, restore } = formatRecoveryOptions(event.file, event.supervisorHosts);
      return {
        en: `${what.en}. To start over, submit it with ${fresh}. To restore a savepoint, submit it with ${restore}.`,
        zh: `${what.zh}。要从头开始，请在提交时加上 ${fresh}。要恢复 savepoint，请在提交时加上 ${restore}。`,
      };
    }
    case "notInSavepoint": {
      const components = event.components.join(", ");
      return {
        en: `The savepoint has no data for ${components}. Their stored data may not match the restored state and positions.`,
        zh: `savepoint 中没有 ${components} 的数据，其已存储的数据可能与恢复的状态和位置不一致。`,
      };
    }
    case "stateDivided": {
      const components = event.components.join(", ");
      return {
        en:
          `All keys of ${components} were held by one task. They are only redistributed correctly if each key is the value ` +
          "of the grouping fields.",
        zh: `${components} 的所有 key 原来都在一个 task 里。只有每个 key 都是 grouping 字段的值，它们才会被正确分配。`,
      };
    }
  }
}
