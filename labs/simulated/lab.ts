/** An election and an ack, step by step, and simulated clusters that are reproducible from their seeds. */
import type { Action, FolderLab } from "storm-lab/lab";
import { accidentStep } from "./checks/accident.ts";
import { checkAcked, checkCountedTwice } from "./checks/acks.ts";
import { checkElected, checkUpset } from "./checks/elections.ts";
import { mistakes } from "./checks/mistakes.ts";
import { checkTakeoverFound } from "./checks/runs.ts";

export const lab: FolderLab = {
  id: "simulated",
  minutes: 30,
  reading: { chapter: "10-zab", source: "src/zookeeper/server/quorum/quorum-peer.ts" },
  needs: null,
  mistakes,
  steps: [
    { id: "candidates", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "elect",
      kind: "do",
      check: checkElected,
      reveals: "candidates",
      test: {
        starter: [beginWalk("election", "election.steps")],
        fails: { reason: "too-few-serving", values: ["zk1: LOOKING"] },
        solution: ["solution"],
      },
    },
    {
      id: "upset",
      kind: "break",
      check: checkUpset,
      test: {
        starter: [beginWalk("election", "upset.steps")],
        fails: { reason: "too-few-serving", values: ["zk1: LOOKING"] },
        solution: ["solution"],
      },
    },
    { id: "ledger", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "ack",
      kind: "do",
      check: checkAcked,
      reveals: "ledger",
      test: { starter: [beginWalk("ack", "ack.steps")], fails: "not-acked", solution: ["solution"] },
    },
    { id: "twice", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "lose",
      kind: "break",
      check: checkCountedTwice,
      reveals: "twice",
      test: { starter: [beginWalk("ack", "lost.steps")], fails: "not-failed", solution: ["solution"] },
    },
    {
      id: "search",
      kind: "do",
      check: checkTakeoverFound,
      test: {
        starter: [saveRun("1")],
        fails: [
          { reason: "too-few-leaders", values: [1, "nimbus1"] },
          { reason: "too-few-leaders", values: [1, "nimbus2"] },
        ],
        solution: [saveRun("9")],
      },
    },
    accidentStep,
  ],
};

/** Starts a step-by-step simulation without advancing it. */
function beginWalk(scene: "election" | "ack", file: string): Action {
  return { write: file, text: `storm-lab simulate --step ${scene} --seed 3\n` };
}

function saveRun(seed: string): readonly string[] {
  return ["simulate", "--seed", seed, "--duration", "10", "--faults", "crash", "--save", "found.txt"];
}
