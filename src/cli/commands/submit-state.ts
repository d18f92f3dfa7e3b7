/** Says after a submit which components go on where an earlier topology stopped. */
import { escapeControls } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { StateNotice } from "../../storm/submit/index.ts";
import { describeMissingFile, formatRecoveryOptions, formatSqliteFile } from "../../storm/topology/states.ts";
import type { CommandContext } from "../command.ts";
import { warn } from "./texts.ts";

/** Writes to standard error, so that it is seen with `--output json`, too. */
export function printStateNotice(context: CommandContext, name: string, notice: StateNotice): void {
  const { language } = context.globals;
  const print = (ids: readonly string[], write: (components: string) => Text) => {
    if (ids.length > 0) context.stderr.write(`${escapeControls(write(ids.join(", "))[language])}\n`);
  };
  print(notice.resumed, (components) => ({
    en: `${name} goes on where its last run stopped (${components}). To start anew, submit it with --replace --fresh.`,
    zh: `${name} 从上次运行停下的地方继续（${components}）。要从头开始，请在提交时加上 --replace --fresh。`,
  }));
  print(notice.maybeResumed, (components) => ({
    en:
      `If the database has a state of an earlier ${name}, this run goes on with it (${components}). ` +
      "To start anew, submit it with --replace --fresh.",
    zh: `如果数据库里有以前的 ${name} 留下的状态，这次运行会接着使用它（${components}）。要从头开始，请在提交时加上 --replace --fresh。`,
  }));
  print(notice.kafka, (components) => ({
    en: `${name} reads on from the offsets of its Kafka group, also with --fresh (${components}). To start anew, choose another groupId.`,
    zh: `${name} 从它的 Kafka group 的 offset 继续读，加了 --fresh 也一样（${components}）。要从头开始，请换一个 groupId。`,
  }));
  print(notice.database, (components) => ({
    en:
      `${name} goes on with the Trident state in your database, also with --fresh (${components}). ` +
      "To start anew, give the stream and the state new names.",
    zh: `${name} 接着使用你的数据库里的 Trident 状态，加了 --fresh 也一样（${components}）。要从头开始，请给 stream 和状态都换个名字。`,
  }));
  for (const missing of notice.missing) warn(context, escapeControls(describeMissingState(name, missing)[language]));
  for (const { id, before, now } of notice.resized) {
    const text: Text = {
      en:
        `The number of tasks of ${id} was ${before} when its state began, and is ${now} now. ` +
        `Keys go to other tasks, so its results are wrong. Go back to ${before}, or submit with --replace --fresh.`,
      zh: `${id} 的状态开始时有 ${before} 个 task，现在有 ${now} 个。key 会分到别的 task，所以结果是错的。请改回 ${before} 个，或在提交时加上 --replace --fresh。`,
    };
    warn(context, text[language]);
  }
}

/** `ids`: the components that keep something, but get nothing from the savepoint. */
export function warnOfUnsavedComponents(context: CommandContext, ids: readonly string[]): void {
  const components = escapeControls(ids.join(", "));
  const text: Text = {
    en: `The savepoint has nothing for ${components}. What is kept there may not fit the restored states and positions.`,
    zh: `savepoint 里没有 ${components} 的内容。那里保存的东西可能与恢复的状态和位置不一致。`,
  };
  warn(context, text[context.globals.language]);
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
          en: `${name}: its state in ${path} is on ${file.host}. Unless you have copied that file, the state on ${chosenHost} begins empty`,
          zh: `${name}：${path} 里的状态在 ${file.host} 上。除非你复制过这个文件，否则 ${chosenHost} 上的状态从空开始`,
        };
  const { fresh, restore } = formatRecoveryOptions(file, chosenHost === null ? supervisorHosts : [chosenHost]);
  return {
    en: `${what.en}. To begin anew, submit it with ${fresh}. To restore a savepoint, submit it with ${restore}.`,
    zh: `${what.zh}。要从头开始，请在提交时加上 ${fresh}。要恢复 savepoint，请在提交时加上 ${restore}。`,
  };
}
