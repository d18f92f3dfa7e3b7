/** Defines the acker exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part } from "storm-lab/lab";
import { type Acker, AckerRun } from "./run.ts";
import { createScenario, type Scenario, shrink } from "./word-count.ts";

const world = { seeds: 500, starter: /^You ack s\d, but its word "\w+" is not counted yet/ };
const fold = "  else entry.xor ^= message.xor;";
const waits = "  if (entry.spout === 0) return null;\n";

export const part: Part<Scenario, Acker> = {
  file: "acker.ts",
  exported: "acker",
  worlds: {
    calm: world,
    fails: { ...world, starter: /^A bolt has failed a tuple of s\d, and you do not tell/ },
    overtaking: { ...world, starter: /^You ack|^A bolt has failed|^The fail/ },
    losses: { ...world, starter: /^You ack|^A bolt has failed|^The fail/ },
  },
  invariants: {
    processed: { en: "acked means fully processed", zh: "ack 就表示处理完了" },
    answered: { en: "no sentence is forgotten", zh: "不漏掉任何句子" },
    once: { en: "one true answer, to the right spout", zh: "如实回答一次，给对的 spout" },
    empty: { en: "the ledger does not grow", zh: "ledger 不会越来越大" },
  },
  mistakes: [
    mistake("adds instead of XOR", "calm", fold, "  else entry.xor += message.xor;", /is complete, since \d+ \^ /),
    mistake("acks at the init", "calm", "entry.xor !== 0", 'message.kind !== "init"', /before split has got it/),
    mistake(
      "keeps what is finished",
      "calm",
      "  ledger.delete(message.root);\n",
      "",
      /answered about s\d, but it stays/,
    ),
    mistake("knows one spout only", "calm", "{ spout: entry.spout,", "{ spout: 1,", /its init named spout 2/),
    mistake("ignores a fail", "fails", "entry.failed = true", "return null", /do not tell the spout/),
    mistake("acks what has failed", "fails", 'entry.failed ? "fail" : "ack"', '"ack"', /a bolt has failed one of/),
    mistake("does not wait for the init", "overtaking", waits, "", /before its init has said which spout/),
    mistake(
      "drops an early fail",
      "overtaking",
      "entry.failed = true",
      "entry.failed = entry.spout !== 0",
      /fail of s\d came before its init/,
    ),
    mistake(
      "drops an early ack",
      "overtaking",
      fold,
      "  else if (entry.spout !== 0) entry.xor ^= message.xor;",
      /before its init and was not kept|came last/,
    ),
    mistake(
      "never answers at an init",
      "overtaking",
      waits,
      '  if (entry.spout === 0 || (message.kind === "init" && !entry.failed)) return null;\n',
      /came last and completed it/,
    ),
    mistake(
      "forgets at the first tick",
      "losses",
      "entry.ticks === 3",
      "entry.ticks === 1",
      /forgot s\d at its tick number 1/,
    ),
    mistake(
      "forgets nothing",
      "losses",
      "entry.ticks === 3",
      "entry.ticks === 3 && entry.spout === 0",
      /three ticks have passed/,
    ),
    mistake(
      "waits for a lost init",
      "losses",
      "entry.ticks === 3",
      "entry.ticks === 3 && entry.spout !== 0",
      /never got its init/,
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
