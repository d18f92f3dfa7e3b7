/**
 * Runs `lab verify` on each target. The soak `lab-targets` does that for every lab with a cluster; by default, only the
 * labs that write files or kill a process on a node run, in containers.
 * STORM_LAB_CASES is a regular expression that selects others, such as `^ssh (2|6) java`.
 */
import { after, before, describe, it } from "node:test";
import { labTable } from "../../labs/lab-table.ts";
import { timeouts, waitForOutput } from "../kit/index.ts";
import { program } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { type StudentMachine, startStudentMachine } from "./student-machine.ts";

const selected = new RegExp(process.env.STORM_LAB_CASES ?? "^containers (12|14) typescript");
const clusterLabs = labTable.filter(({ needs }) => needs !== null);
const hosts = ["--hosts", "node1,node2,node3"];
const clusters = [
  { name: "ssh", target: "ssh", flags: hosts, labs: clusterLabs },
  { name: "containers", target: "containers", flags: [], labs: clusterLabs },
  { name: "processes", target: "processes", flags: ["--ports", "free"], labs: clusterLabs },
  {
    name: "apache-storm",
    target: "ssh",
    flags: [...hosts, "--engine", "apache-storm"],
    labs: clusterLabs.filter(({ number }) => [1, 2, 6].includes(number)),
  },
] as const;

for (const { name, target, flags, labs } of clusters) {
  const cases = labs
    .flatMap((lab) => (lab.java === undefined ? [lab] : [lab, lab.java]))
    .map((lab) => ({ number: String(lab.number), language: lab.in ?? "typescript" }))
    .filter(({ number, language }) => selected.test(`${name} ${number} ${language}`));
  if (cases.length === 0) continue;
  describe(`lab verify: ${name}`, { skip: hostsSkipped }, () => {
    let machine: StudentMachine;
    const run = (...args: string[]) => waitForOutput(machine.start(program, ...args), timeouts.test);
    before(async () => {
      machine = await startStudentMachine(target);
      await run("init", "--yes", "--target", target, ...flags, "--up");
    });
    after(async () => {
      await using _ = machine;
      await run("down", "--yes", "--accept-state-loss");
    });
    for (const { number, language } of cases)
      it(`${name} ${number} ${language}`, async () => {
        await run("lab", "verify", number, "--in", language, "--cluster", "classroom");
      });
  });
}
