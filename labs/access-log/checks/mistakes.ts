/** Wrong designs for the project. test/unit/labs/access-log.test.ts gives the judges more, without running them. */
import type { Action, Mistakes } from "storm-lab/lab";
import { installStage, java, submitStats, typeScript } from "./projects.ts";

const submit = submitStats(typeScript);

export const mistakes: Mistakes = {
  views: [
    {
      name: "assumes that every line has five fields",
      actions: change("views", "parse-bolt.ts", 'status === "200"', 'status.trim() === "200"'),
      fails: { reason: "SL-COMPONENT-FAILED", values: ["trim"] },
    },
  ],
  totals: [
    {
      name: "shuffles the views",
      actions: change("totals", "totals.ts", 'fieldsGrouping("parse", ["page"])', 'shuffleGrouping("parse")'),
      fails: "missing-views",
    },
  ],
  top: [
    {
      name: "uses processing time instead of event time",
      actions: change("top", "top.ts", '.withTimestampField("time")', ""),
      fails: "wrong-window-end",
    },
  ],
  services: { none: "the step is a single command, and its starter already tests a missing service" },
  store: { none: 'stage "totals" uses the same comparison, and every mistake in stage "crash" runs this test first' },
  crash: [
    {
      name: "skips a known ID even though its total was never written",
      actions: [...change("crash", "stats.ts", 'await this.mysql.update("BEGIN");', ""), submit],
      fails: { reason: ["after-kill", "in-flight-lost"], values: ["order", "PV 1"] },
    },
  ],
  apache: { none: 'it runs the same test as stage "store"' },
};

/** Only a run shows that Apache's spout commits its offsets before the kill. */
export const javaMistakes: Mistakes = {
  crash: [{ name: "keeps the totals in memory", actions: [submitStats(java)], fails: "state-lost" }],
};

function change(stage: string, edit: string, from: string, to: string): Action[] {
  return [...installStage(typeScript, stage), { edit, from, to }];
}
