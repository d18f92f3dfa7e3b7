/** What differs when lab 6 is done in Java. */
import { type JavaParts, javaEdit, mavenBuild } from "storm-lab/lab";
import { checkOutlivesWorkers } from "./lab.ts";
import { createLocalRunCheck } from "./local-run.ts";
import { mistakes } from "./mistakes.ts";

const exclamation = ["target/drpc.jar", "org.example.Exclamation"] as const;
const reach = ["submit", "target/drpc.jar", "org.example.ReachTopology"];
const byFollower = 'fieldsGrouping(new Fields("id", "follower"))';

const mark = javaEdit("ExclaimBolt", "tuple.getString(1)", 'tuple.getString(1) + "!"');
const once = javaEdit(
  "ReachTopology",
  "PartialUniquer(), tasks).shuffleGrouping()",
  `PartialUniquer(), tasks).${byFollower}`,
);

export const functionCallsInJava: JavaParts = {
  files: [],
  edits: [mark, once],
  starterEdits: [{ edit: "pom.xml", from: "<artifactId>word-count", to: "<artifactId>drpc" }],
  mistakes: {
    ...mistakes,
    here: [
      {
        name: "puts the mark first",
        actions: [{ ...mark, to: `"!" + ${mark.from}` }, mavenBuild],
        fails: /: !hello$/,
      },
    ],
    answer: [
      {
        name: "always answers hello!",
        actions: [
          { ...mark, from: mark.to, to: '"hello!"' },
          mavenBuild,
          ["submit", ...exclamation, "exclamation-drpc"],
        ],
        fails: /must come from the argument/,
        undo: [["kill", "exclamation-drpc", "-w", "0"], mavenBuild],
      },
    ],
    once: [
      {
        name: "groups by id alone",
        actions: [
          { ...once, to: once.to.replace(', "follower"', "") },
          ["kill", "reach-drpc", "-w", "0"],
          mavenBuild,
          reach,
        ],
        fails: /one task counts the whole call/,
      },
    ],
  },
  steps: {
    here: {
      check: createLocalRunCheck(...exclamation),
      proof: { starter: [mavenBuild], fails: /^Results for 'hello': hello$/, solution: [mark, mavenBuild] },
    },
    answer: {
      proof: {
        fails: /^no topology exclamation-drpc runs/,
        solution: [["submit", ...exclamation, "exclamation-drpc"]],
      },
    },
    parts: {
      proof: {
        starter: [reach],
        fails: /^0 of 4 tasks have counted/,
        solution: [["drpc", "call", "reach", "http://baidu.com"]],
      },
    },
    once: {
      proof: {
        fails: /^reach says [1-9]\d*, by 4 tasks$/,
        solution: [once, ["kill", "reach-drpc", "-w", "0"], mavenBuild, reach],
      },
    },
    kill: { check: (context) => checkOutlivesWorkers(context, "lost") },
  },
};
