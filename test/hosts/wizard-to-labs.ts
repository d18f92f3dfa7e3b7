/**
 * Tests a student's workflow, with the executable in one terminal and default settings. The wizard starts a cluster,
 * the dashboard guides through labs, and stop-all.sh and start-all.sh restart the cluster. With SSH hosts, the student
 * works on the first of three hosts like CentOS 7, with a bundle that is exported and imported as the teacher's guide
 * and the handout say. The short journeys do lab 1, and the one in Java does labs 2, 6 and 16.
 */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import type { LabLanguage } from "../../src/teaching/lab-engine/index.ts";
import { dashboardMessages } from "../../src/tui/dashboard/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { countUp, listProcessStates, readStatus } from "../e2e/cluster-reports.ts";
import { readReadmeExample } from "../e2e/readme-topology.ts";
import { eventually, inOrder, textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import type { TestTerminal } from "../tui/terminal.ts";
import { readHandoutCommands } from "./course-commands.ts";
import { type CourseMachines, startCourseMachines } from "./course-machines.ts";
import { doLab } from "./dashboard-student.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { type StudentMachine, startStudentMachine } from "./student-machine.ts";
import { questionPattern, wizardQuestions } from "./wizard-questions.ts";

const enter = "\r";
const down = "\u001b[B";

export function describeWizardToLabs(target: "ssh" | "containers", language: LabLanguage): void {
  describe(`from the wizard to the finished labs: ${target}, ${language}`, { skip: hostsSkipped }, () => {
    const isJava = language === "java";
    let machine: StudentMachine;
    let course: CourseMachines;
    let terminal: TestTerminal;
    before(async () => {
      if (target === "ssh") course = await startCourseMachines(isJava);
      machine = target === "ssh" ? course : await startStudentMachine(target);
      const [program, ...args] = readHandoutCommands("virtual machines").join(" ").split(" ");
      assert.equal(program, "storm-lab");
      terminal = machine.openTerminal(...args);
    });
    after(async () => {
      await terminal?.[Symbol.asyncDispose]();
      await machine?.[Symbol.asyncDispose]();
    });
    const run = (...argv: string[]) => waitForOutput(machine.start(...argv), timeouts.largeCluster);

    it("starts the cluster, and continues to the list of labs", async () => {
      await terminal.waitFor(questionPattern("targetAsk"));
      terminal.type(down.repeat(target === "ssh" ? 1 : 2) + enter);
      for (const question of wizardQuestions[target === "ssh" ? "ssh" : "local"]) {
        await terminal.waitFor(questionPattern(question));
        terminal.type(enter);
      }
      await terminal.waitFor(
        inOrder(textPattern(commandTexts.isUp, { name: "classroom" }), textPattern(wizardTexts.offerLabs)),
        timeouts.job,
      );
      terminal.type(enter);
      await terminal.waitFor(/▸ 1 {2}\S/);
    });

    if (target === "ssh")
      it("stops the forwarding of :open on Ctrl-C, and keeps running", async () => {
        terminal.type(`:open${enter}`);
        await terminal.waitFor(inOrder("┌ ", textPattern(dashboardMessages.output), "Ctrl-C"));
        terminal.type("\u0003");
        await terminal.waitFor(new RegExp(`open {2}${textPattern(dashboardMessages.interrupted).source}`));
      });

    for (const id of isJava ? ["word-count", "drpc", "pipeline"] : ["five-minutes"])
      it(`finishes lab ${id} in the dashboard`, async () => {
        assert.match(terminal.text, textPattern(dashboardMessages.chooseLab), "the part before this lab has failed");
        await doLab(
          { terminal, home: machine.home, target, language, run: (...args) => run(machine.program, ...args) },
          id,
        );
      });

    it("serves the logs of other nodes through the ui daemon", async () => {
      // Filter for one topology, because the logs of all topologies do not fit on the screen.
      const prefix = isJava ? "wordcount2-4-" : "five-minutes-";
      terminal.type(`6/${prefix}${enter}`);
      await terminal.waitFor(new RegExp(`${prefix}.*worker\\.log +node3`));
      terminal.type(`/\u0015supervisor.log${enter}${enter}`);
      await terminal.waitFor(/INFO.*(five-minutes|reach-drpc|winner-drpc|wordcount2|sales|exact|slowest)-/);
    });

    it("stops and starts the cluster with stop-all.sh and start-all.sh", async () => {
      terminal.type("q");
      assert.equal(await terminal.exit(), 0);
      const folder = join(".storm-lab", "clusters", "classroom");
      await run(join(folder, "stop-all.sh"));
      const stormLab = (...args: string[]) => run(machine.program, ...args);
      const stopped = await listProcessStates(stormLab);
      assert.match(stopped, /^nimbus1 node1 stopped$/m);
      assert.doesNotMatch(stopped, /running/);
      await run(join(folder, "start-all.sh"));
      // The script waits neither for Kafka nor for the worker of the pipeline lab.
      const isWell = async () => !/^[✗?]/m.test(await run(machine.program, "status")) || undefined;
      if (isJava) await eventually(isWell, timeouts.largeCluster, "the pipeline");
      assert.equal(countUp(await readStatus(stormLab, "--exit-code"), "supervisor"), "2/2");
    });

    if (!isJava)
      it("runs the topology of the README, with the output that is printed there", async () => {
        const { code, submit, call, output } = readReadmeExample();
        await writeFile(join(machine.home, "words.mjs"), code);
        await run(machine.program, ...submit);
        assert.equal(await run(machine.program, ...call), output);
      });

    if (!isJava)
      it("shows no log of an earlier topology of the same name from another node", async () => {
        await run(machine.program, "submit", "lab-1-five-minutes/topology.ts", "-c", "topology.workers=1");
        const readLog = async () => (await run(machine.program, "logs", "five-minutes")) || undefined;
        assert.doesNotMatch(
          await eventually(readLog, timeouts.cluster, "the worker's log"),
          /Shut down worker|five-minutes-\d+-\d+ \|/,
        );
      });

    if (target === "ssh")
      it("leaves the user's JDK 8, profile and ZooKeeper untouched, even after down", async () => {
        await course.assertUntouched();
        await run(machine.program, "down", "--yes");
        await course.assertUntouched();
      });
  });
}
