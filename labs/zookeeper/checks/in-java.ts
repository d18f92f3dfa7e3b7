/** The Java variant of this lab. Only the last two steps involve a program. */
import { type JavaParts, javaEdit } from "storm-lab/lab";
import { createElectionTest } from "./actions.ts";
import { createMembersCheck } from "./registry.ts";

export const inJava: JavaParts = {
  files: ["starter/zoo_sample.cfg"],
  solution: "solution",
  edits: [
    javaEdit("Leader", "PERSISTENT_SEQUENTIAL", "EPHEMERAL_SEQUENTIAL"),
    javaEdit("Leader", '"/election", false', '"/election", event -> look()'),
  ],
  mistakes: {
    exercise: [
      {
        name: "mistakes an existing znode for its own",
        actions: [{ install: "java/exercise" }, javaEdit("Members", "gone.await();", "return;")],
        fails: { reason: ["after-restart", "not-recreated"] },
      },
    ],
  },
  solutions: { exercise: [{ install: "java/exercise" }] },
  steps: {
    election: {
      test: createElectionTest(".", "Leader"),
    },
    exercise: { check: createMembersCheck(".", "Members") },
  },
};
