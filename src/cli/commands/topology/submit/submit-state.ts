/** Prints how a submission affects the topology's stored states and source offsets. */
import { escapeControls } from "../../../../platform/base/index.ts";
import type { Text } from "../../../../platform/i18n/index.ts";
import { formatDatabase } from "../../../../storm/stateful/identity/index.ts";
import { describeStateLoss, type StateEvent, type StateNotice } from "../../../../storm/submit/index.ts";
import { describeMissingFile, formatRecoveryOptions, formatSqliteFile } from "../../../../storm/topology/states.ts";
import type { CommandContext } from "../../../command.ts";
import { warn } from "../../shared/texts.ts";

export function printStateEvent(context: CommandContext, event: StateEvent): void {
  if (event.type === "state") printStateNotice(context, event.name, event.notice);
  else if (event.type === "confInherited" || event.type === "carryingOver") printLine(context, describeEvent(event));
  else warn(context, escapeControls(describeEvent(event)[context.globals.language]));
}

/** Writes to standard error, so that it is seen with `--output json`, too. */
function printLine({ stderr, globals }: CommandContext, text: Text): void {
  stderr.write(`${escapeControls(text[globals.language])}\n`);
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
    case "carryingOver":
      return {
        en: `Topology "${event.name}" has in-memory state, which will be carried over with a savepoint: ${event.path}`,
        zh: `topology“${event.name}”有内存中的状态，将通过 savepoint 保留：${event.path}`,
      };
    case "positionUnknown": {
      const spouts = event.spouts.join(", ");
      return {
        en:
          `The state is kept, but storm-lab has no saved position for ${spouts}, so any tuples that are emitted again will ` +
          "be counted twice. To start over, submit with --replace --fresh.",
        zh: `状态会继续使用，但 storm-lab 未保存 ${spouts} 的读取位置，再次发出的 tuple 会被重复统计。如需从头开始，请在提交时加上 --replace --fresh。`,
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

function printStateNotice(context: CommandContext, name: string, notice: StateNotice): void {
  const { language } = context.globals;
  const print = (ids: readonly string[], write: (components: string) => Text) => {
    if (ids.length > 0) printLine(context, write(ids.join(", ")));
  };
  for (const state of notice.states) printLine(context, describeStart(notice.start, state));
  print(notice.resumed, (components) => ({
    en: `Topology "${name}" will resume where its last run stopped (${components}). To start over, submit it with --replace --fresh.`,
    zh: `topology“${name}”将从上次停止的位置继续（${components}）。如需从头开始，请在提交时加上 --replace --fresh。`,
  }));
  print(notice.kafka, (components) => ({
    en:
      `In topology "${name}", ${components} will resume from the offsets stored in Kafka. To start over, submit it ` +
      "with --replace --fresh.",
    zh: `topology“${name}”的 ${components} 将从 Kafka 中保存的 offset 继续读取。如需从头开始，请在提交时加上 --replace --fresh。`,
  }));
  print(notice.database, (components) => ({
    en:
      `Topology "${name}" keeps using the Trident state in your database, even with --fresh (${components}). To clear ` +
      "it and start over, submit with --replace --fresh --accept-state-loss.",
    zh: `即使指定了 --fresh，topology“${name}”仍会沿用数据库中的 Trident 状态（${components}）。如需清空并从头开始，请在提交时加上 --replace --fresh --accept-state-loss。`,
  }));
  for (const missing of notice.missing) warn(context, escapeControls(describeMissingState(name, missing)[language]));
  for (const loss of notice.losses) warn(context, escapeControls(describeStateLoss(loss)[language]));
}

function describeStart(start: StateNotice["start"], { name, database }: StateNotice["states"][number]): Text {
  const place = formatDatabase(database);
  if (start === "continued")
    return { en: `State "${name}" resumes from ${place.en}.`, zh: `沿用状态“${name}”：${place.zh}。` };
  return { en: `State "${name}" is restored to ${place.en}.`, zh: `状态 "${name}" 已恢复到 ${place.zh}。` };
}

function describeMissingState(
  name: string,
  { file, chosenHost, supervisorHosts }: StateNotice["missing"][number],
): Text {
  const path = formatSqliteFile(file);
  const what =
    chosenHost === null || file.isLost
      ? describeMissingFile(name, file)
      : {
          en:
            `${name}: its state in ${path} is on ${file.host}. Unless you have copied that file, the state on ${chosenHost} ` +
            "starts out empty",
          zh: `${name}：状态文件 ${path} 位于 ${file.host}。如未复制该文件，${chosenHost} 上的初始状态将为空`,
        };
  const { fresh, restore } = formatRecoveryOptions(file, chosenHost === null ? supervisorHosts : [chosenHost]);
  return {
    en: `${what.en}. To start over, submit it with ${fresh}. To restore a savepoint, submit it with ${restore}.`,
    zh: `${what.zh}。要从头开始，请在提交时加上 ${fresh}。要恢复 savepoint，请在提交时加上 ${restore}。`,
  };
}
