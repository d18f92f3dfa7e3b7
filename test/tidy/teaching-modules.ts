/** The part of the table in modules.ts that describes `src/teaching`. */
import type { Module } from "./module.ts";

// biome-ignore format: a line for each name would make this file too long
export const teachingModules: readonly Module[] = [
  {
    path: "src/teaching/simulation",
    job: "whole clusters of the real daemons in a simulated world, under faults, with a timeline and checks; runs that are stepped " +
      "by hand (`stepping/`); the world behind the playground (`playground/`)",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "zookeeper", "client", "user-code", "nimbus", "transport", "executor",
      "worker", "supervisor",
    ],
    entryPoints: ["index.ts", "playground/messages.ts", "lab-replays.ts"],
  },
  {
    path: "src/teaching/scenarios",
    job: "the example runs of [the book](../book/README.md): runs real topologies and servers in a simulated world, and prints text",
    mayImport: ["base", "runtime", "i18n", "topology", "wire", "zookeeper", "local", "coordination", "drpc", "trident", "simulation"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/teaching/lab-engine",
    job: "lab definitions, student progress, and checks against the live cluster; loads, starts, resets and verifies " +
      "labs; tests a part that a student has written with many seeds, and draws its shortest failing run (`parts/`)",
    mayImport: ["base", "runtime", "i18n", "topology", "conf", "wire", "client", "results", "user-code", "software", "provision",
      "services", "health", "java", "zookeeper"],
    entryPoints: ["index.ts", "new-project.ts", "parts/index.ts"],
  },
  {
    path: "src/teaching/classroom",
    job: "a class: students' identities, progress, files and marks, and the teacher's board",
    mayImport: ["base", "runtime", "i18n", "lab-engine", "homework", "health"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/teaching/topology-check",
    job: "finds out which guarantee a user's topology has: runs it in parallel and with faults (`stages/`, on the runners in `node/`" +
      " and `java/`), and names the cause of each difference (`analysis/`)",
    mayImport: [
      "stateful", "base", "runtime", "i18n", "topology", "results", "user-code", "transport", "executor", "worker", "drpc", "local",
      "java", "software", "lab-engine", "trident", "connectors", "zookeeper", "services", "wire", "client",
    ],
    entryPoints: ["index.ts", "published.ts", "node/check-process.ts", "java/index.ts", "final-values.ts"],
  },
  {
    path: "src/teaching/homework",
    job: "turns a `lab.yaml` into a lab, evaluates a topology against it, and packs a lab's copy for students; grades " +
      "submissions in a sandbox (`grading/`)",
    mayImport: ["base", "runtime", "i18n", "conf", "results", "user-code", "software", "bundle", "lab-engine", "topology-check"],
    entryPoints: ["index.ts", "grading/index.ts"],
  },
];
