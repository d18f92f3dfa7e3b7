/** ZeroMQ's patterns, with a small program for each, and what Storm has used of them. */
import type { Action, FolderLab } from "storm-lab/lab";
import { mistakes } from "./checks/mistakes.ts";
import { checkPubSub, checkRequestReply, checkWordRouting, usesOtherTransport } from "./checks/other-checks.ts";
import { checkFullQueue, pushWaits, sharesTasks } from "./checks/pipeline-checks.ts";
import { otherTransport } from "./checks/transport.ts";

const push = startProgram("push.ts", "push");
const workers = [startProgram("worker.ts", "worker 1", "1"), startProgram("worker.ts", "worker 2", "2")];
const stopWorkers: readonly Action[] = [{ stop: "worker 1" }, { stop: "worker 2" }];

export const lab: FolderLab = {
  id: "zeromq",
  minutes: 25,
  reading: { chapter: "01-streams-and-topologies", source: "src/storm/transport/zeromq/links.ts" },
  in: "typescript",
  needs: null,
  ports: [5557, 5556, 5558, 5559, 5560, 5561, 5562, 5563],
  edits: [
    { edit: "places.ts", from: 'tasks = "tcp://127.0.0.1:5557"', to: `tasks = "${otherTransport.address}"` },
    { edit: "worker.ts", from: "= count % workers", to: "= word.length % workers" },
  ],
  mistakes,
  steps: [
    { id: "guess-alone", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "alone",
      kind: "do",
      check: pushWaits,
      reveals: "guess-alone",
      test: { fails: { reason: "no-message", values: ["tcp:"] }, solution: [push] },
    },
    { id: "guess-share", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "share",
      kind: "do",
      check: sharesTasks,
      reveals: "guess-share",
      test: {
        starter: [startProgram("pull.ts", "pull 1")],
        fails: { reason: "too-few-receivers", values: [1] },
        solution: [startProgram("pull.ts", "pull 2")],
      },
    },
    { id: "guess-full", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "full",
      kind: "do",
      check: checkFullQueue,
      reveals: "guess-full",
      test: { fails: { reason: "no-message", values: ["tcp:"] }, solution: [startProgram("flood.ts", "flood")] },
    },
    { id: "guess-late", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "late",
      kind: "do",
      check: checkPubSub,
      reveals: "guess-late",
      test: { fails: { reason: "no-message", values: ["tcp:"] }, solution: [startProgram("publish.ts", "publish")] },
    },
    { id: "guess-ask", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "ask",
      kind: "do",
      check: checkRequestReply,
      reveals: "guess-ask",
      test: { fails: { reason: "no-reply", values: ["tcp:"] }, solution: [startProgram("answer.ts", "answer")] },
    },
    { id: "guess-ways", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "ways",
      kind: "do",
      check: usesOtherTransport,
      reveals: "guess-ways",
      test: { fails: { reason: "wrong-transport", values: ["tcp:"] }, solution: [{ stop: "push" }, "solution", push] },
    },
    {
      id: "workers",
      kind: "do",
      check: checkWordRouting,
      test: {
        starter: ["starter", ...workers],
        fails: { reason: "all-words", values: [3, 8] },
        solution: [...stopWorkers, "solution", ...workers],
      },
    },
    { id: "storm", kind: "read" },
  ],
};

/** Runs a program in a terminal of its own, and waits for its first line. */
function startProgram(file: string, name: string, ...args: readonly string[]): Action {
  return { start: ["run", file, ...args], name, ready: /^\w+/ };
}
