/** Renders one sentence's tuple tree as text: tuples, the acker's XOR value, in-flight messages and the last event. */
import { formatLeftTable, type Row } from "../../../../platform/i18n/index.ts";
import { type AckEvent, type AckView, findXorIds, type Message } from "../ack-events.ts";
import type { SteppingKey, SteppingTranslator } from "./stepping-messages.ts";

export const kindKeys = {
  tuple: "tuple",
  init: "init",
  ack: "tellsAck",
  fail: "tellsFail",
  complete: "complete",
  failed: "failed",
} as const satisfies Readonly<Record<Message["kind"], SteppingKey>>;

/** Returns a function that formats an XOR value with one letter per tuple id, such as `a ^ b`. */
export function createIdFormatter(tree: AckView["tree"]): (xor: string) => string {
  const letters = new Map(tree.map(({ id }, index) => [id, String.fromCharCode(firstLetter + index)]));
  return (xor) => (findXorIds(xor, [...letters.keys()]) ?? []).map((id) => letters.get(id)).join(" ^ ");
}

export function ackLines({ tree, ackValue, messages, root, counts }: AckView, t: SteppingTranslator): string[] {
  const sum = createIdFormatter(tree);
  const head = ["", t("way"), t("tuple"), t("id"), t("state")];
  const tuples: Row[] = tree.map(({ id, from, to, values, depth, state }) => [
    sum(id),
    `${"  ".repeat(depth)}${from} → ${to}`,
    values.replace(/^\[(.*)\]$/, "$1"),
    id,
    t(state),
  ]);
  const counted = Object.entries(counts).map(([word, count]) => `${word} ${count}`);
  const known: Row[] = [
    ["", "", t("ledger"), ackValue ?? t("ledgerEmpty"), ackValue === null ? "" : `= ${sum(ackValue)}`],
    ["", "", t("counted"), counted.join(", ") || "–", ""],
  ];
  const waiting = messages.filter(({ from, to }, index) => index === findFirstIndex(messages, from, to));
  const coming: Row[] = waiting.map(({ from, to, kind, xor, text, root: of }, index) => {
    const isAnswer = kind === "complete" || kind === "failed";
    const what = kind === "tuple" ? text : t(kindKeys[kind]);
    const behind = messages.filter((other) => other.from === from && other.to === to).length - 1;
    let remark = "";
    if (of !== root) remark = t("givenUp");
    else if (!isAnswer) remark = `= ${sum(xor)}`;
    return [
      String(index + 1),
      `${from} → ${to}`,
      what,
      isAnswer ? "" : xor,
      behind > 0 ? `${remark}, ${t("behind", { count: behind })}` : remark,
    ];
  });
  const [headLine = "", ...lines] = formatLeftTable([head, ...tuples, ...known, ...coming]);
  const title = t(coming.length === 0 ? "nothingOnTheWay" : "onTheWay");
  const knownAt = tuples.length;
  const comingAt = knownAt + known.length;
  const above = lines.slice(0, knownAt);
  const between = lines.slice(knownAt, comingAt);
  return [headLine, ...above, "", ...between, "", title, ...lines.slice(comingAt)];
}

export function formatAckEvent(event: AckEvent, t: SteppingTranslator): string {
  switch (event.type) {
    case "executed":
      return t(event.emitted === 0 ? "executes" : "executesAndEmits", event);
    case "executed-twice":
      return t("executesTwice", event);
    case "acker-updated":
      return t(event.ackValue === null ? "zero" : "toldAcker", { by: event.by });
    case "late-ack":
      return t("toldTooLate");
    case "acked":
      return t("spoutAcked");
    case "failed":
      return t("spoutFailed", { seconds: Math.round(event.forMs / 1000) });
    case "replayed":
      return t("emittedAgain");
    case "lost":
      return t("lostMessage", event);
    case "nothing":
      return t("nothing", { seconds: (event.forMs / 1000).toFixed(1) });
  }
}

const firstLetter = "a".charCodeAt(0);

function findFirstIndex(messages: AckView["messages"], from: string, to: string): number {
  return messages.findIndex((message) => message.from === from && message.to === to);
}
