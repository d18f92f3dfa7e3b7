/** Defines the acker exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part } from "storm-lab/lab";
import { type Acker, AckerRun } from "./run.ts";
import { createScenario, type Scenario, shrink } from "./word-count.ts";

const world = { seeds: 500, starter: "word-not-counted" };
const fold = "  else entry.xor ^= message.xor;";
const waits = "  if (entry.spout === 0) return null;\n";

export const part: Part<Scenario, Acker> = {
  file: "acker.ts",
  exported: "acker",
  worlds: {
    calm: world,
    fails: { ...world, starter: "fail-not-reported" },
    overtaking: { ...world, starter: ["processed", "fail-not-reported", "early-fail-lost"] },
    losses: { ...world, starter: ["processed", "fail-not-reported", "early-fail-lost"] },
  },
  invariants: {
    processed: { en: "acked means fully processed", zh: "ack 就表示处理完了" },
    answered: { en: "every sentence gets an ack or a fail", zh: "不漏掉任何句子" },
    once: { en: "the right spout gets exactly one correct result", zh: "如实回答一次，给对的 spout" },
    empty: { en: "finished and expired entries leave the ledger", zh: "ledger 不会越来越大" },
  },
  mistakes: [
    mistake("adds instead of XORing", "calm", fold, "  else entry.xor += message.xor;", "ack-not-reported"),
    mistake("acks as soon as the init arrives", "calm", "entry.xor !== 0", 'message.kind !== "init"', "not-split-yet"),
    mistake("keeps finished entries", "calm", "  ledger.delete(message.root);\n", "", "entry-kept"),
    mistake("supports only one spout", "calm", "{ spout: entry.spout,", "{ spout: 1,", {
      reason: "wrong-spout",
      values: [1, 2],
    }),
    mistake("ignores a fail", "fails", "entry.failed = true", "return null", "fail-not-reported"),
    mistake("acks a failed sentence", "fails", 'entry.failed ? "fail" : "ack"', '"ack"', "failed-but-acked"),
    mistake("does not wait for the init", "overtaking", waits, "", "before-init"),
    mistake(
      "drops an early fail",
      "overtaking",
      "entry.failed = true",
      "entry.failed = entry.spout !== 0",
      "early-fail-lost",
    ),
    mistake("drops an early ack", "overtaking", fold, "  else if (entry.spout !== 0) entry.xor ^= message.xor;", [
      "early-ack-lost",
      "init-came-last",
    ]),
    mistake(
      "never responds to an init",
      "overtaking",
      waits,
      '  if (entry.spout === 0 || (message.kind === "init" && !entry.failed)) return null;\n',
      "init-came-last",
    ),
    mistake("expires entries at the first tick", "losses", "entry.ticks === 3", "entry.ticks === 1", {
      reason: "expired-early",
      values: [1],
    }),
    mistake(
      "never expires initialized entries",
      "losses",
      "entry.ticks === 3",
      "entry.ticks === 3 && entry.spout === 0",
      "not-expired",
    ),
    mistake(
      "waits for a lost init",
      "losses",
      "entry.ticks === 3",
      "entry.ticks === 3 && entry.spout !== 0",
      "uninitialized-not-expired",
    ),
  ],
  createScenario,
  shrink,
  listProcesses: ({ sentences }) => [
    ...new Set(sentences.map(({ spout }) => `spout${spout}`).sort()),
    "split",
    "count",
    "acker",
  ],
  run: (acker, scenario, onEvent, show) => new AckerRun(acker, onEvent, show).run(scenario),
};
