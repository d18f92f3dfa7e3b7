/**
 * Runs `lab verify` on each kind of cluster. By default, it runs only the python lab in containers, which kills a
 * process on a node. `npm run soak -- lab-targets` runs every lab that needs a cluster. STORM_LAB_CASES selects cases
 * by a regular expression, such as `^ssh (acking|drpc) java`.
 */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { getAllCourseJars } from "../../src/software/index.ts";
import { timeouts, waitForOutput } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { program } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { shareKafka } from "./services-contract.ts";
import { type StudentMachine, startStudentMachine } from "./student-machine.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const selected = new RegExp(process.env.STORM_LAB_CASES ?? "^containers python typescript");
const clusterLabs = builtInLabs.filter(({ needs }) => needs !== null);
const hosts = ["--hosts", "node1,node2,node3"];
const clusters = [
  { name: "ssh", target: "ssh", flags: hosts, labs: clusterLabs },
  { name: "containers", target: "containers", flags: [], labs: clusterLabs },
  { name: "processes", target: "processes", flags: ["--ports", "free"], labs: clusterLabs },
  {
    name: "apache-storm",
    target: "ssh",
    flags: [...hosts, "--engine", "apache-storm"],
    labs: clusterLabs.filter(({ id }) => ["five-minutes", "word-count", "drpc"].includes(id)),
  },
] as const;

for (const { name, target, flags, labs } of clusters) {
  const cases = labs
    .flatMap((lab) => (lab.java === undefined ? [lab] : [lab, lab.java]))
    .map((lab) => ({ id: lab.id, language: lab.in ?? "typescript" }))
    .filter(({ id, language }) => selected.test(`${name} ${id} ${language}`));
  if (cases.length === 0) continue;
  describe(`lab verify: ${name}`, { skip: hostsSkipped }, () => {
    let machine: StudentMachine;
    const run = (...args: string[]) => waitForOutput(machine.start(program, ...args), timeouts.test);
    const init = async () => {
      await run("init", "--yes", "--target", target, ...flags);
      const file = join(machine.home, "cluster.yaml");
      await writeFile(file, (await readFile(file, "utf8")).replace("exposeApache: false", "exposeApache: true"));
      await run("up", "--yes");
    };
    before(async () => {
      machine = await startStudentMachine(target);
      await init();
    });
    after(async () => {
      await using _ = machine;
      await run("down", "--yes");
    });
    /**
     * Installs the labs' libraries, because the container machine has no network. Removes a cluster that
     * already has Kafka, because these labs must start without services.
     */
    const prepareForServices = async () => {
      await shareKafka(machine.home);
      await getAllCourseJars(runtime, join(machine.home, ".storm-lab"));
      if (!(await run("ps")).includes("kafka")) return;
      await run("down", "--yes");
      await rm(join(machine.home, "cluster.yaml"));
      await init();
    };
    for (const { id, language } of cases)
      it(`${name} ${id} ${language}`, async () => {
        if (id === "pipeline" || id === "access-log") await prepareForServices();
        await run("lab", "verify", id, "--in", language, "--cluster", "classroom");
        if (id === "access-log") await run("migrate", "storm-lab", "--yes");
      });
  });
}
