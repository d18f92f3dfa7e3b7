/** What differs when lab 7 is done in Java. Only its last step has a program. */
import { type Action, type JavaParts, javaEdit } from "storm-lab/lab";
import { all } from "./actions.ts";

const startCandidate = (name: string, ready: RegExp): Action => ({ start: ["run", ".", name], name, ready });

export const zooKeeperLabInJava: JavaParts = {
  files: ["07-zookeeper/starter/zoo_sample.cfg"],
  solution: "07-zookeeper/solution",
  edits: [
    javaEdit("Leader", "PERSISTENT_SEQUENTIAL", "EPHEMERAL_SEQUENTIAL"),
    javaEdit("Leader", '"/election", false', '"/election", event -> look()'),
  ],
  mistakes: {},
  steps: {
    election: {
      proof: {
        starter: ["starter", startCandidate("anna", /^anna leads/)],
        fails: /^candidate-0+ stays when its program ends/,
        solution: [
          { stop: "anna" },
          ["zk", "delete", "/election", "-r", "--yes", "--server", all],
          "solution",
          startCandidate("ben", /^ben leads/),
          startCandidate("carla", /^carla waits/),
          { stop: "ben" },
        ],
      },
    },
  },
};
