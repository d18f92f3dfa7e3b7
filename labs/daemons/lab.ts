/**
 * The daemons lab: Storm's daemons keep their state in ZooKeeper. Each is killed while a topology keeps running, and
 * resumes where it left off.
 */
import { type Action, type ClusterLab, createQuestionStep, workerFaults } from "storm-lab/lab";
import {
  checkCounting,
  checkKnownAgain,
  checkRunsWithoutNimbus,
  checkRunsWithoutSupervisor,
  checkWorkersMoved,
  listWorkerAddresses,
  listWorkerPids,
  topology,
} from "./checks/checks.ts";
import { mistakes } from "./checks/mistakes.ts";
import { createWaitingAnswerAction, question } from "./checks/question.ts";

const kill = (what: string): Action => ["fault", "kill", what];
const choices = ["1", "2", "3"];

export const lab: ClusterLab = {
  id: "daemons",
  minutes: 25,
  reading: { chapter: "07-when-a-worker-dies", source: "src/storm/supervisor/slot-state.ts" },
  needs: { cluster: true, supervisors: 2, freeSlots: 2 },
  topologies: [topology],
  // The lab uses the program of the lab `five-minutes`, which the student knows.
  solution: "starter",
  mistakes,
  steps: [
    {
      id: "count",
      kind: "do",
      check: checkCounting,
      test: {
        fails: { reason: "not-running", values: ["words"] },
        solution: [["submit", "topology.ts", "--name", topology]],
      },
    },
    { id: "guess-nimbus", kind: "predict", choices },
    {
      id: "kill-nimbus",
      kind: "break",
      faults: ["nimbus"],
      baseline: ({ cluster }) => listWorkerPids(cluster),
      check: checkRunsWithoutNimbus,
      reveals: "guess-nimbus",
      test: { fails: "nimbus-running", solution: [kill("nimbus")] },
    },
    { id: "look", kind: "read" },
    { id: "guess-back", kind: "predict", choices },
    {
      id: "back",
      kind: "do",
      faults: ["nimbus"],
      baseline: ({ cluster }) => listWorkerPids(cluster),
      check: checkKnownAgain,
      reveals: "guess-back",
      test: { fails: "nimbus-down", solution: [["start", "nimbus"]] },
    },
    { id: "guess-supervisor", kind: "predict", choices },
    {
      id: "kill-supervisor",
      kind: "break",
      faults: ["supervisor"],
      baseline: ({ cluster }) => listWorkerPids(cluster),
      check: checkRunsWithoutSupervisor,
      reveals: "guess-supervisor",
      test: { fails: "supervisors-running", solution: [kill("supervisor1")] },
    },
    { id: "guess-moved", kind: "predict", choices },
    {
      id: "kill-workers",
      kind: "break",
      faults: ["supervisor", ...workerFaults],
      baseline: ({ cluster }) => listWorkerAddresses(cluster),
      check: checkWorkersMoved,
      reveals: "guess-moved",
      test: { fails: "no-worker-moved", solution: [kill("worker")] },
    },
    {
      ...createQuestionStep(question),
      faults: ["supervisor", ...workerFaults],
      test: { fails: "no-answer", solution: [["start"], createWaitingAnswerAction()] },
    },
  ],
};
