/** Defines the election exercise: its simulated worlds, required properties and typical mistakes. */
import { mistake, type Part } from "storm-lab/lab";
import { ElectionRun, type OnVote } from "./run.ts";
import { createScenario, type Scenario, shrink } from "./scenario.ts";

const world = { seeds: 500, starter: /^Nobody leads: / };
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
    single: { en: "one leader in an epoch", zh: "一个 epoch 只有一个 leader" },
    newest: { en: "no confirmed write is lost", zh: "已确认的写入不会丢" },
    elected: { en: "a majority gets a leader", zh: "过半数就能选出 leader" },
    honest: { en: "a vote tells the truth", zh: "选票的内容属实" },
  },
  mistakes: [
    mistake(
      "compares ids alone",
      "better",
      order,
      "a.id > b.id",
      /without write \d, .* with a higher zxid voted for it/,
    ),
    {
      name: "takes a higher zxid or a higher id",
      world: "better",
      edits: [[order, "a.zxid > b.zxid || a.id > b.id"], ...withoutFinalVotes],
      expected: /gave up zk\d \(zxid \d\) for zk\d \(zxid \d\), which is worse/,
    },
    mistake("breaks no tie", "better", order, "a.zxid > b.zxid", /the same zxid, and zk\d does not take the higher id/),
    mistake(
      "keeps its own zxid in the vote",
      "better",
      "me.choice = vote.choice",
      "me.choice = { id: vote.choice.id, zxid: me.zxid }",
      /the id and the zxid of one server/,
    ),
    mistake("leads for another", "better", "me.choice.id === me.id && ", "", /zk\d itself votes for zk\d/),
    mistake("takes two for a majority", "majority", half, "votes.length >= 2", /has 2 of 5 votes/),
    mistake("waits for everybody", "majority", half, "votes.length === me.servers", /2 of 3 servers vote for zk\d/),
    mistake(
      "counts votes that may change",
      "late",
      "same.filter((each) => each.isFinal)",
      "same",
      /a vote that was not final was counted/,
    ),
    {
      name: "gives no final vote",
      world: "late",
      edits: withoutFinalVotes,
      expected: /a vote that was not final was counted/,
    },
    mistake("changes a final vote", "late", "!me.isFinal && ", "", /changed a vote that was final/),
    mistake(
      "stays in its epoch",
      "epochs",
      "if (vote.epoch > me.epoch) {",
      "if (vote.epoch > me.epoch) return false;\n  if (false) {",
      /stays in epoch \d/,
    ),
    mistake(
      "goes back to an old epoch",
      "epochs",
      "if (vote.epoch < me.epoch) return false;\n  if (vote.epoch > me.epoch)",
      "if (vote.epoch !== me.epoch)",
      /may only take a newer epoch/,
    ),
    mistake(
      "listens to an old epoch",
      "epochs",
      "  if (vote.epoch < me.epoch) return false;\n",
      "",
      /counted a vote of another epoch/,
    ),
    mistake("keeps the old votes", "epochs", "    me.votes.clear();\n", "", /counted a vote of another epoch/),
    mistake(
      "keeps the old choice",
      "epochs",
      "    me.choice = { id: me.id, zxid: me.zxid };\n",
      "",
      /has kept its choice of an earlier epoch/,
    ),
    mistake("stays final", "epochs", "    me.isFinal = false;\n", "", /is final, though no majority shares it/),
  ],
  createScenario,
  shrink,
  listProcesses: ({ zxids }) => zxids.map((_, index) => `zk${index + 1}`),
  run: (onVote, scenario, onEvent, show) => new ElectionRun(onVote, scenario, onEvent, show).run(),
};
