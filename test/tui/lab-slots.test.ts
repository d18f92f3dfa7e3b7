/** Starts a lab on a real cluster whose slots are taken, and follows what storm-lab offers or advises. */

import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { dashboardMessages as texts } from "../../src/tui/dashboard/index.ts";
import { type ClusterHome, createClusterHome } from "../e2e/cluster-processes.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import { inOrder, pattern, repositoryRoot, textPattern } from "../kit/index.ts";
import { live, openDashboard } from "./dashboard-terminal.ts";
import { tuiSkipped } from "./terminal.ts";

const startLab = ["lab", "start", "6", "--in", "typescript", "--manual"];
const up = "\u001b[A";

describe("a lab without enough free slots", { skip: tuiSkipped }, () => {
  let lab: ClusterHome;
  before(async () => {
    lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const submit = (name: string, ...more: string[]) =>
    lab.run(["submit", `${repositoryRoot}/labs/five-minutes/starter/topology.ts`, "--name", name, ...more]);
  /** Leaves four of the eight slots free. The lab needs five. */
  const takeSlots = () => Promise.all([submit("first"), submit("second")]);
  const assertAllKilled = async () => {
    assert.doesNotMatch(await lab.run(["list"]), /ACTIVE/);
    await lab.runUntilMatch(["list"], /^(?![\s\S]*(?:first|second|third))/);
  };

  it("names the topologies without a terminal, and starts after the printed command", async () => {
    await takeSlots();
    const error = await lab.run(startLab, 3);
    assert.match(error, /SL-LAB-SLOTS[\s\S]*first\W+2 .*second\W+2 /);
    await lab.runCommandsIn(error);
    await lab.run(startLab);
    await assertAllKilled();
  });

  it("kills them on a terminal only if the student agrees", async () => {
    await takeSlots();
    assert.match(await lab.onTerminal(startLab, "\n"), /first\W+second .* 6[?？][\s\S]*SL-LAB-SLOTS/);
    assert.match(await lab.run(["list"]), /first +ACTIVE/);
    assert.doesNotMatch(await lab.onTerminal(startLab, "y\n"), /SL-LAB/);
    await assertAllKilled();
  });

  it("waits for a killed topology, and leaves the other one running", async () => {
    await takeSlots();
    await lab.run(["kill", "first", "-w", "4"]);
    await lab.run(startLab);
    assert.match(await lab.run(["list"]), /^(?![\s\S]*first)[\s\S]*second +ACTIVE/);
  });

  it("is no dead end for a new topology either", async () => {
    await submit("first", "-c", "topology.workers=6");
    assert.match(await submit("third"), textPattern(commandTexts.waitsForSlots));
    const status = await lab.runUntilMatch(
      ["status"],
      problemPattern("SL-DOCTOR-SLOTS", { topology: "third", workers: 0, wanted: 2 }),
    );
    await lab.runCommandsIn(must(/storm-lab kill first -w 0/.exec(status)?.[0], status));
    await lab.runUntilMatch(["list"], /^(?![\s\S]*first)[\s\S]*third +ACTIVE +\d+ +2 /);
  });

  it("is offered in the dashboard, which then starts the lab", async () => {
    await lab.run(["lab", "start", "1"]);
    await using terminal = openDashboard(lab);
    await terminal.waitFor(live);
    terminal.type("7:lab start 6\r");
    await terminal.waitFor(inOrder(/third\W+2 /, /second\W+third .* 6/, pattern`▸ ${texts.declineOffer}`));
    terminal.type(`${up}\r`);
    await terminal.waitFor(inOrder(pattern`${texts.lab} › 6 `, textPattern(texts.step, { step: 1 })));
    await assertAllKilled();
  });
});
