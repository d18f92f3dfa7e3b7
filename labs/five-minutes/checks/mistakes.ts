/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import { type Action, createAnswerAction, type Mistakes } from "storm-lab/lab";
import { question } from "./question.ts";

const submit: Action = ["submit", "topology.ts"];
const kill: Action = ["kill", "five-minutes", "-w", "0"];

export const mistakes: Mistakes = {
  up: [{ name: "starts only one supervisor", actions: [["start", "supervisor1"]], fails: "one-supervisor" }],
  count: [createOneWorkerMistake({ edit: "topology.ts", from: "setNumWorkers(2)", to: "setNumWorkers(1)" }, submit)],
  kill: [
    { name: "kills the topology", actions: [kill], fails: { reason: "topology-killed", values: ["five-minutes"] } },
    {
      name: "resubmits the topology",
      actions: [submit],
      fails: { reason: "resubmitted", values: ["five-minutes"] },
      resetsStep: true,
    },
  ],
  return: { none: "the student only watches" },
  exercise: [
    {
      name: "assumes that a worker restarts itself",
      actions: [createAnswerAction(question, ([slot = "", pid = ""]) => [slot, pid, pid])],
      fails: "wrong-value-3",
    },
  ],
};

/** `actions` submit the topology with a single worker. */
export function createOneWorkerMistake(...actions: readonly Action[]) {
  return { name: "uses only one worker", actions, fails: { reason: "too-few-workers", values: [1] }, undo: [kill] };
}
