/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Action, ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";
import { otherTransport } from "./transport.ts";

const run = (file: string, name: string, ...args: readonly string[]): Action => ({
  start: ["run", file, ...args],
  name,
  ready: /^\w+/,
});
const moveTasks = (to: string): Action => ({ edit: "places.ts", from: "tcp://127.0.0.1:5557", to });
const choose = (to: string): Action => ({ edit: "worker.ts", from: "count % workers.length", to });
const first = run("worker.ts", "worker 1", "1");
const second = run("worker.ts", "worker 2", "2");

export const mistakes: Mistakes = {
  alone: [
    {
      name: "pulls before the check does",
      actions: [run("push.ts", "push"), { start: ["run", "pull.ts"], name: "pull", ready: /^pull: task/ }],
      fails: "tasks-taken",
      undo: [{ stop: "pull" }, { stop: "push" }],
    },
  ],
  share: [startOnly("subscribe.ts", { reason: "too-few-receivers", values: [1] })],
  full: [startOnly("slow.ts", "no-message")],
  late: [startOnly("subscribe.ts", "no-message")],
  ask: [startOnly("ask.ts", "no-reply")],
  ways: [
    {
      name: "does not restart push.ts",
      actions: [moveTasks(otherTransport.address)],
      fails: { reason: "no-message", values: [`${otherTransport.name}:`] },
    },
    {
      name: "uses the inproc transport",
      actions: [moveTasks("inproc://tasks")],
      fails: { reason: "wrong-transport", values: ["inproc:"] },
      holdMs: 0,
    },
  ],
  workers: [
    { name: "restarts only one worker", actions: ["solution", first], fails: ["all-words", "inconsistent-routing"] },
    {
      name: "chooses a worker at random",
      actions: [choose("Math.floor(Math.random() * workers.length)"), first, second],
      fails: ["all-words", "inconsistent-routing"],
    },
    {
      name: "lets the choice depend on the sender",
      actions: [choose("(word.length * self) % workers.length"), first, second],
      fails: "inconsistent-routing",
    },
  ],
};

/** The student starts a program that waits for another one. */
function startOnly(file: string, fails: ExpectedFailure): Mistake {
  return {
    name: `starts only ${file}`,
    actions: [{ start: ["run", file], name: file }],
    fails,
    undo: [{ stop: file }],
  };
}
