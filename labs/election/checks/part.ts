/** Defines the election exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part } from "storm-lab/lab";
import { ElectionRun, type OnVote } from "./run.ts";
import { createScenario, type Scenario, shrink } from "./scenario.ts";

const world = { seeds: 500, starter: "no-leader" };
/** Some mistakes show in only one of a hundred runs. */
const hard = { ...world, seeds: 1000 };
const order = "a.zxid > b.zxid || (a.zxid === b.zxid && a.id > b.id)";
const half = "votes.length > me.servers / 2";
const withoutFinalVotes = [
  ["  if (isMajority(same)) me.isFinal = true;\n", ""],
  ["same.filter((each) => each.isFinal)", "same"],
] as const;

export const part: Part<Scenario, OnVote> = {
  file: "election.ts",
  exported: "onVote",
  worlds: { better: world, majority: world, late: hard, epochs: hard },
  invariants: {
    single: { en: "at most one leader per epoch", zh: "一个 epoch 只有一个 leader" },
    newest: { en: "no committed write is lost", zh: "已确认的写入不会丢" },
    elected: { en: "a majority elects a leader", zh: "过半数就能选出 leader" },
    honest: { en: "every vote has a valid zxid and epoch", zh: "选票的内容属实" },
  },
  mistakes: [
    mistake("compares only the IDs", "better", order, "a.id > b.id", { reason: ["newest", "newer-voter"] }),
    {
      name: "prefers a higher zxid or a higher ID",
      world: "better",
      edits: [[order, "a.zxid > b.zxid || a.id > b.id"], ...withoutFinalVotes],
      expected: "worse-choice",
    },
    mistake("does not break ties", "better", order, "a.zxid > b.zxid", "tie-not-broken"),
    mistake(
      "keeps its own zxid in the vote",
      "better",
      "me.choice = vote.choice",
      "me.choice = { id: vote.choice.id, zxid: me.zxid }",
      "invalid-choice",
    ),
    mistake(
      "becomes the leader while voting for another server",
      "better",
      "me.choice.id === me.id && ",
      "",
      "votes-for-other",
    ),
    mistake("treats two votes as a majority", "majority", half, "votes.length >= 2", {
      reason: "no-majority",
      values: [2, 5],
    }),
    mistake("waits for all servers", "majority", half, "votes.length === me.servers", {
      reason: "majority-ignored",
      values: [2, 3],
    }),
    mistake(
      "counts votes that may still change",
      "late",
      "same.filter((each) => each.isFinal)",
      "same",
      "non-final-counted",
    ),
    {
      name: "never makes its vote final",
      world: "late",
      edits: withoutFinalVotes,
      expected: "non-final-counted",
    },
    mistake("changes a final vote", "late", "!me.isFinal && ", "", "final-changed"),
    mistake(
      "never moves to a newer epoch",
      "epochs",
      "if (vote.epoch > me.epoch) {",
      "if (vote.epoch > me.epoch) return false;\n  if (false) {",
      "stale-epoch",
    ),
    mistake(
      "goes back to an old epoch",
      "epochs",
      "if (vote.epoch < me.epoch) return false;\n  if (vote.epoch > me.epoch)",
      "if (vote.epoch !== me.epoch)",
      "invalid-epoch",
    ),
    mistake(
      "accepts votes from an old epoch",
      "epochs",
      "  if (vote.epoch < me.epoch) return false;\n",
      "",
      "other-epoch-counted",
    ),
    mistake("keeps the old votes", "epochs", "    me.votes.clear();\n", "", "other-epoch-counted"),
    mistake("keeps the old choice", "epochs", "    me.choice = { id: me.id, zxid: me.zxid };\n", "", "stale-choice"),
    mistake("keeps its vote final in a new epoch", "epochs", "    me.isFinal = false;\n", "", "final-without-majority"),
  ],
  createScenario,
  shrink,
  listProcesses: ({ zxids }) => zxids.map((_, index) => `zk${index + 1}`),
  run: (onVote, scenario, onEvent, show) => new ElectionRun(onVote, scenario, onEvent, show).run(),
};
