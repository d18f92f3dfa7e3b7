/** Explains why a run keeps waiting for input, and how to send it a record. */
import { escapeControls } from "../../../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import type { StayEvent } from "../../../../storm/java/local/index.ts";
import { getShellCommand } from "../../../shell.ts";
import type { Screen } from "./screen.ts";

export const waitingTexts = {
  waits: {
    en: "The topology is ready and waiting for records from {topics}. Press Ctrl-C to stop.",
    zh: "topology 已就绪，正在等待 {topics} 中的记录。按 Ctrl-C 停止。",
  },
  starting: {
    en: "! The topology reads from {topics}, but open or prepare has not returned in {count|task}. Press Ctrl-C to stop.",
    zh: "! topology 读取 {topics}，但有 {count} 个 task 的 open 或 prepare 尚未返回。按 Ctrl-C 停止。",
  },
  topic: { en: "topic {names}", zh: "topic {names}" },
  topics: { en: "topics {names}", zh: "topic {names}" },
  send: {
    en: "In another terminal, run this command and type one record per line:",
    zh: "在另一个终端里运行下面的命令，然后每行输入一条记录：",
  },
  held: {
    en: "The program tried to stop its topology, but is being held until you press Ctrl-C. Use --until idle to let it continue.",
    zh: "程序请求停止 topology，但会保持运行直到你按下 Ctrl-C；加上 --until idle 可取消等待。",
  },
} as const satisfies Catalogue;

/**
 * Prints why the run is still waiting. `isKafkaHere` is true if `storm-lab kafka send` reaches the topology's broker.
 */
export function printStayEvent(screen: Screen, event: StayEvent, isKafkaHere: boolean): void {
  const t = createTranslator(waitingTexts, screen.t.language);
  if (event.type === "held") {
    screen.printNote(t("held"));
    return;
  }
  const { topics: list, startingTasks: count } = event;
  const names = escapeControls(list.join(", "));
  const topics = list.length === 0 ? "Kafka" : t(list.length === 1 ? "topic" : "topics", { names });
  screen.printNote(count === 0 ? t("waits", { topics }) : t("starting", { topics, count }));
  if (!isKafkaHere) return;
  screen.printNote(t("send"));
  for (const topic of list.length === 0 ? ["TOPIC"] : list)
    screen.printNote(`    ${getShellCommand()} kafka send ${escapeControls(topic)}`);
}
