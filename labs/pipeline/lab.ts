/**
 * The pipeline lab: orders go from Kafka through a count to Redis. A killed worker corrupts the totals, and Trident
 * makes them exact.
 */
import { type ClusterLab, withJava, workerFaults } from "storm-lab/lab";
import {
  addServices,
  killExact,
  killSales,
  killWorker,
  sendMonday,
  sendTuesday,
  submit,
  trialTimeoutMs,
  writeExact,
  writeSales,
} from "./checks/actions.ts";
import {
  checkChart,
  checkCounted,
  checkExact,
  checkForgotten,
  checkSent,
  checkStillExact,
  countCups,
  createBaseline,
} from "./checks/checks.ts";
import { checkSlowest, createTopic } from "./checks/exercise-check.ts";
import { inJava } from "./checks/in-java.ts";
import { mistakes } from "./checks/mistakes.ts";

const inTypeScript: ClusterLab = {
  id: "pipeline",
  minutes: 80,
  reading: { chapter: "04-exactly-once", source: "src/trident/state/map-state.ts" },
  needs: { cluster: true, supervisors: 1, freeSlots: 1, services: ["kafka", "redis"] },
  topologies: ["sales", "exact", "slowest"],
  submissions: [
    { steps: ["count"], topology: "sales", args: ["sales.ts"], needsRunNumber: true },
    { steps: ["exact"], topology: "exact", args: ["exact.ts"], needsRunNumber: true },
    { steps: ["exercise"], topology: "slowest", args: ["slowest.ts"], needsRunNumber: true },
  ],
  fetches: "Apache Kafka",
  files: ["monday.txt", "tuesday.txt"],
  edits: [...writeSales, writeExact],
  mistakes,
  steps: [
    {
      id: "send",
      kind: "do",
      check: checkSent,
      test: { fails: { reason: "missing-services", values: ["kafka", "redis"] }, solution: [addServices, sendMonday] },
    },
    {
      id: "count",
      kind: "do",
      check: checkCounted,
      test: { fails: { reason: "not-running", values: ["sales"] }, solution: [...writeSales, submit("sales.ts", "1")] },
    },
    { id: "guess", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "kill",
      kind: "break",
      faults: workerFaults,
      baseline: createBaseline("sales"),
      check: checkForgotten,
      reveals: "guess",
      test: { fails: "no-new-worker", solution: [killWorker, sendTuesday] },
    },
    {
      id: "exact",
      kind: "do",
      check: checkExact,
      test: {
        starter: [killSales],
        fails: { reason: "not-running", values: ["exact"] },
        solution: [writeExact, submit("exact.ts", "1")],
      },
    },
    {
      id: "kill-again",
      kind: "break",
      faults: workerFaults,
      baseline: createBaseline("exact"),
      check: checkStillExact,
      test: { fails: "no-new-worker", solution: [sendMonday, killWorker, sendTuesday] },
    },
    {
      id: "chart",
      kind: "do",
      baseline: countCups,
      check: checkChart,
      test: { fails: "no-new-orders", solution: [sendMonday] },
    },
    {
      id: "exercise",
      kind: "exercise",
      faults: workerFaults,
      baseline: createTopic,
      check: checkSlowest,
      test: {
        starter: [killExact],
        fails: { reason: "not-running", values: ["slowest"] },
        timeoutMs: trialTimeoutMs,
        solution: [{ install: "exercise" }, submit("slowest.ts", "1")],
      },
    },
  ],
};

export const lab = withJava(inTypeScript, inJava);
