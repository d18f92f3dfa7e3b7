/** Injects, lists and heals faults on a cluster of real processes. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { testLanguage, textPattern } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { countUp, waitForStatus } from "./cluster-reports.ts";

describe("faults of a cluster", () => {
  it("are injected, listed and healed", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    const toLines = (...lines: string[]) => new RegExp(`^${lines.join("\n")}\n$`);
    const undo = (command: string) => `${textPattern(commandTexts.undo).source} {2}\\S*storm-lab ${command}`;
    const cut = textPattern(commandTexts.cut, { a: "node2", b: /node1\W+node3/ });
    const slowed = textPattern(commandTexts.slowed, { ms: 200, a: "node3", b: "node1" });
    assert.match(
      await lab.run(["fault", "partition", "node2"]),
      toLines(textPattern(commandTexts.inProcessFault, { fault: cut }).source, undo("fault heal 1")),
    );
    await lab.run(["fault", "delay", "node3", "200ms", "node1"]);
    const list = () => lab.run(["fault", "list"]);
    assert.match(await list(), toLines(`1 {2}${cut.source}`, `2 {2}${slowed.source}`, undo("fault heal")));
    await lab.run(["fault", "heal", "2"]);
    assert.match(await list(), toLines(`1 {2}${cut.source}`, undo("fault heal")));
    await waitForStatus(lab.command, (status) => countUp(status, "supervisor") === "1/2");
    await lab.run(["fault", "heal"]);
    await waitForStatus(lab.command, (status) => countUp(status, "supervisor") === "2/2");
    const killed = textPattern(commandTexts.killed, { ids: "nimbus1" }).source;
    assert.match(await lab.run(["fault", "kill", "nimbus"]), toLines(killed, undo("start nimbus.*")));
    assert.match(await lab.run(["fault", "pause", "supervisor1"]), new RegExp(undo("resume supervisor1")));
    await lab.run(["stop", "ui"]);
    const died = textPattern(commandTexts.hasDied, { id: "nimbus1" }).source;
    const paused = textPattern(commandTexts.processPaused, { id: "supervisor1" }).source;
    assert.match(await list(), toLines(died, paused, undo("fault heal")));
    const healed = textPattern(commandTexts.healed, { faults: /supervisor1\W+nimbus1/ }).source;
    assert.match(await lab.run(["fault", "heal"]), toLines(healed));
    assert.equal(await list(), `${commandTexts.noFaults[testLanguage]}\n`, "what was stopped in order is none");
    assert.match(await lab.run(["fault", "partition", "node7"], 2), /SL-CLUSTER-TARGET .*node7/);
  });
});
