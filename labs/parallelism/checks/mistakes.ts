/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Action, Mistakes } from "storm-lab/lab";

const submit = ["submit", "topology.ts"];
const kill = (name: string): Action => ["kill", name, "-w", "0"];
const rebalance = (name: string, ...args: readonly string[]): Action => ["rebalance", name, ...args, "-w", "0"];
const eightExecutors = rebalance("parallelism", "-e", "work=8");

export const mistakes: Mistakes = {
  count: [
    {
      name: "submits the wrong file",
      actions: [["submit", "primes-topology.ts"]],
      fails: { reason: "not-running", values: ["parallelism"] },
      undo: [kill("primes")],
    },
  ],
  eight: [
    {
      name: "requests the executors for the spout",
      actions: [rebalance("parallelism", "-e", "numbers=8")],
      fails: { reason: "wrong-request", values: [2] },
    },
  ],
  tasks: [
    {
      name: "does not resubmit the topology",
      actions: ["solution", eightExecutors],
      fails: { reason: "wrong-parallelism", values: [4, 4] },
    },
    {
      name: "does not rebalance",
      actions: [kill("parallelism"), "solution", submit],
      fails: { reason: "wrong-parallelism", values: [8, 2] },
    },
    {
      name: "increases the executors instead of the tasks",
      actions: [kill("parallelism"), { edit: "topology.ts", from: "WorkBolt(), 2)", to: "WorkBolt(), 8)" }, submit],
      fails: { reason: "wrong-parallelism", values: [4, 4] },
    },
  ],
  workers: [
    {
      name: "requests executors instead of workers",
      actions: [rebalance("parallelism", "-e", "work=4")],
      fails: { reason: "too-few-workers", values: ["ACTIVE", 2] },
      undo: [eightExecutors],
    },
  ],
  full: [
    {
      name: "leaves some slots free",
      actions: [[...submit, "--name", "second"]],
      fails: { reason: "slots-available", values: ["second", "ACTIVE", 2] },
      undo: [kill("second")],
    },
  ],
  cores: [
    {
      name: 'reduces the workers of topology "second" instead',
      actions: [rebalance("second", "-n", "1"), ["submit", "primes-topology.ts"]],
      fails: { reason: "no-worker", values: ["primes"] },
    },
    {
      name: "requests workers instead of executors",
      actions: [rebalance("parallelism", "-n", "1"), rebalance("primes", "-n", "2")],
      fails: { reason: "wrong-parallelism", values: [4, 1] },
      undo: [kill("primes")],
    },
  ],
  exercise: [
    {
      name: "only rebalances",
      actions: [["submit", "shop-topology.ts"], rebalance("shop", "-e", "stock=12")],
      fails: { reason: "too-few-tasks", values: ["stock", 2, 2] },
    },
    {
      name: "uses too many executors",
      actions: [
        { edit: "shop-topology.ts", from: 'read("stock")), 2)', to: 'read("stock")), 16)' },
        ["submit", "shop-topology.ts", "--replace"],
      ],
      fails: { reason: "too-many-executors", values: ["stock", 16, 16] },
    },
  ],
};
