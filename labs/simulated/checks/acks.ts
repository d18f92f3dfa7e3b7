/** Checks what has happened to the sentence that the student has stepped through a topology. */
import { type FolderCheckContext, type Observation, pluralize, type StepResult } from "storm-lab/lab";
import { createMissingFileEvidence, walkIn } from "./replay.ts";

/** The correct prediction, choice 3: the acker's value becomes 0 when it receives an ack. */
const zeroOnAckChoice = "3";

export async function checkAcked(context: FolderCheckContext): Promise<StepResult> {
  const file = "ack.steps";
  const where = "storm-lab simulate --step ack --steps ack.steps";
  const expected = {
    en: "the spout's ack() is called, and its fail() is not",
    zh: "spout 的 ack() 被调用，fail() 没有",
  };
  const walked = await walkIn(context, file, "ack");
  if (walked?.scene.name !== "ack") return createMissingFileEvidence(file, expected, where);
  const { acked, failed } = walked.scene.view;
  const met = acked > 0 && failed === 0;
  const isZeroWhenAcked = walked.events.some((each) => each.type === "acker-updated" && each.ackValue === null);
  return {
    met,
    expected,
    seen: describeCalls(acked, failed),
    where,
    ...(met && isZeroWhenAcked ? { actual: zeroOnAckChoice } : {}),
  };
}

/** Checks the run in which an ack is lost: the spout replays the sentence, so every word is counted twice. */
export async function checkCountedTwice(context: FolderCheckContext): Promise<StepResult> {
  const file = "lost.steps";
  const where = "storm-lab simulate --step ack --steps lost.steps";
  const expected = {
    en: "an ack is lost, so the spout's fail() is called first and its ack() later",
    zh: "丢了一个 ack：先调用 spout 的 fail()，后来调用 ack()",
  };
  const walked = await walkIn(context, file, "ack");
  if (walked?.scene.name !== "ack") return createMissingFileEvidence(file, expected, where);
  const { acked, failed, counts } = walked.scene.view;
  const counted = counts.hello ?? 0;
  const callsText = describeCalls(acked, failed);
  const seen = {
    reason: callsText.reason,
    en: `${callsText.en}; "hello" was counted ${pluralize(counted, "time")}`,
    zh: `${callsText.zh}；“hello” 被数了 ${counted} 次`,
  };
  const met = acked > 0 && failed > 0 && counted > 1;
  if (met && Object.values(counts).some((count) => count < 2)) {
    const word = {
      reason: "word-lost",
      en: `${seen.en}. However, you dropped a word instead of an ack. Delete ${file} and drop a message to the acker`,
      zh: `${seen.zh}。但你丢掉的是单词，不是 ack。请删除 ${file}，再丢掉一条发给 acker 的消息`,
    };
    return { met: false, expected, seen: word, where };
  }
  return { met, expected, seen, where, ...(met ? { actual: "2" } : {}) };
}

function describeCalls(acked: number, failed: number): Observation {
  return {
    reason: [acked === 0 ? "not-acked" : undefined, failed === 0 ? "not-failed" : undefined],
    en: `the spout received ${pluralize(acked, "ack")} and ${pluralize(failed, "fail")}`,
    zh: `ack() 调用 ${acked} 次，fail() 调用 ${failed} 次`,
  };
}
