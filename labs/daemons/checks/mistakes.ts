/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Mistakes } from "storm-lab/lab";
import { createWaitingAnswerAction } from "./question.ts";

export const mistakes: Mistakes = {
  count: [
    {
      name: "forgets --name",
      actions: [["submit", "topology.ts"]],
      fails: { reason: "not-running", values: ["words"] },
      undo: [["kill", "five-minutes", "-w", "0"]],
    },
  ],
  "kill-nimbus": [
    { name: "pauses nimbus instead of killing it", actions: [["fault", "pause", "nimbus"]], fails: "nimbus-paused" },
  ],
  back: [
    { name: "starts the supervisors instead of nimbus", actions: [["start", "supervisor"]], fails: "nimbus-down" },
  ],
  "kill-supervisor": [
    {
      name: "kills all supervisors",
      actions: [["fault", "kill", "supervisor"]],
      fails: "all-supervisors-down",
      undo: [["start", "supervisor"]],
    },
  ],
  "kill-workers": [
    {
      name: "restarts the supervisor first",
      actions: [["start", "supervisor1"]],
      fails: { reason: ["no-worker-moved", "supervisors-running"] },
      undo: [["fault", "kill", "supervisor1"]],
    },
  ],
  exercise: [
    {
      name: "does not restart the supervisor",
      actions: [{ write: "answer.txt", text: "supervisor1 0x1 0x2\n" }],
      fails: { reason: "daemons-down", values: ["supervisor1"] },
      holdMs: 0,
    },
    {
      name: "uses the process name as the supervisor ID",
      actions: [["start"], createWaitingAnswerAction((values) => values.with(0, "supervisor1"))],
      fails: { reason: "wrong-value-1", values: ["supervisor1"] },
      holdMs: 0,
    },
  ],
};
