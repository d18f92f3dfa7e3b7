/** The student's actions in this lab, shared by its solutions and its mistakes. */
import type { Action, LabStep } from "storm-lab/lab";

/** These lines of zoo_sample.cfg matter here. */
export const sample = "dataDir=./zk-data/data\ndataLogDir=./zk-data/log\nclientPort=2181\n";
export const alone: Action = { start: ["zookeeper"], name: "one", ready: /Ctrl-C/ };
export const all = "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183";

export function createNode(path: string, text: string): Action {
  return ["zk", "create", path, text, "--server", "127.0.0.1:2181"];
}

export function startServer(id: number): Action {
  return { start: ["zookeeper", "--config", `800${id}/zoo.cfg`], name: `800${id}`, ready: /Ctrl-C/ };
}

/** Starts an election candidate. `program` contains the arguments of `storm-lab run`. */
export function startCandidate(name: string, ready: RegExp, program: readonly string[] = ["leader.ts"]): Action {
  return { start: ["run", ...program, name], name, ready };
}

/** Creates the election step's test, which is the same for both languages. */
export function createElectionTest(...program: readonly string[]): NonNullable<LabStep["test"]> {
  return {
    starter: ["starter", startCandidate("anna", /^anna leads/, program)],
    fails: { reason: "persistent-node", values: ["candidate-0000000000"] },
    solution: [
      { stop: "anna" },
      ["zk", "delete", "/election", "-r", "--yes", "--server", all],
      "solution",
      startCandidate("ben", /^ben leads/, program),
      startCandidate("carla", /^carla waits/, program),
      { stop: "ben" },
    ],
  };
}
