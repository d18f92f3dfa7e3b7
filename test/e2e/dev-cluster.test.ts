/** Replaces topologies on a cluster of real processes: by `submit --replace`, and by `dev --cluster`. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { commandTexts, devTexts } from "../../src/cli/index.ts";
import { exitCodes } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { Engine, killHard } from "../interop/engines/engine.ts";
import { eventually, textPattern, timeouts } from "../kit/index.ts";
import { writeText, writeTopology } from "./dev-project.ts";

const supervisorLog = "node2/logs/supervisor.log";

describe("replacing a topology", { timeout: timeouts.job }, () => {
  let engine: Engine;
  before(async () => {
    engine = await Engine.start("zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 2 }\n");
  });
  after(() => engine.lab[Symbol.asyncDispose]());

  const saveText = (text: string) => writeFile(engine.getPath("text.mjs"), text);
  const saveTopology = (name: string) =>
    writeFile(engine.getPath("topology.mjs"), writeTopology(name, engine.getPath("state.db")));
  const waitForNames = (...names: string[]) =>
    eventually(
      async () => (await engine.list()).map(({ name }) => name).join() === names.join() || undefined,
      timeouts.cluster,
      `the topologies [${names.join()}]`,
    );
  const waitForResult = (pattern: RegExp) =>
    eventually(async () => pattern.exec(await engine.run(["results", "mine"]))?.[0], timeouts.cluster, `${pattern}`);

  it("submit --replace keeps the old topology if the new one is rejected, and kills it otherwise", async () => {
    await saveTopology("mine");
    await saveText(writeText("first"));
    assert.doesNotMatch(await engine.run(["submit", "topology.mjs", "--replace"]), textPattern(commandTexts.killedOld));
    await waitForResult(/acked first/);
    assert.match(await engine.run(["submit", "topology.mjs"], { exitCode: 5 }), /SL-TOPOLOGY-NAME-TAKEN.*--replace/s);
    await saveText("export const text = ;");
    assert.match(await engine.run(["submit", "topology.mjs", "--replace"], { exitCode: 2 }), /SL-TOPOLOGY-PARSE/);
    await saveText(writeText("second"));
    const unknownBlob = ["-c", 'topology.blobstore.map={"words":{}}'];
    const rejected = await engine.run(["submit", "topology.mjs", "--replace", ...unknownBlob], {
      exitCode: exitCodes.refused,
    });
    assert.match(rejected, /"words" of topology\.blobstore\.map does not exist/);
    assert.equal((await engine.list())[0]?.status, "ACTIVE");
    assert.match(
      await engine.run(["submit", "topology.mjs", "--replace"]),
      textPattern(commandTexts.killedOld, { name: "mine" }),
    );
    await waitForResult(/second 2/);
  });

  it("dev --cluster replaces and kills only its own topologies, and starts each afresh", async () => {
    await using dev = engine.lab.start(["dev", "topology.mjs", "--cluster"]);
    await dev.waitForLine(/SL-TOPOLOGY-NAME-TAKEN/, timeouts.cluster);
    await dev.waitForLine(/Ctrl-C.*--replace/, timeouts.cluster);
    await saveTopology("other");
    await dev.waitForLine(/acked second/, timeouts.cluster);
    await saveText(writeText("third"));
    await dev.waitForLine(/third 1$/, timeouts.cluster);
    await saveTopology("renamed");
    await waitForNames("mine", "renamed");
    dev.signal("SIGINT");
    await dev.assertExit(130, timeouts.cluster);
    assert.match(dev.stdout, textPattern(devTexts.killed, { name: "renamed" }));
    await waitForNames("mine");
  });

  it("dev --cluster uses a standby worker, and an unused standby worker exits with its supervisor", async () => {
    const { lab } = engine;
    const { processes } = createRealRuntime({ name: "test", self: { command: [] } });
    const waitForStandby = () =>
      eventually(
        async () => /standby worker \S+ has process (\d+)(?!.*Launching)/s.exec(await lab.log(supervisorLog))?.[1],
        timeouts.cluster,
        "a standby after the last launch",
      ).then(Number);
    await using dev = lab.start(["dev", "topology.mjs", "--cluster"]);
    await dev.waitForLine(/acked third/, timeouts.cluster);
    const first = await waitForStandby();
    await saveText('export const text = "process " + process.pid + " " + typeof process.send;');
    await dev.waitForLine(new RegExp(`acked process ${first} undefined`), timeouts.cluster);
    const second = await waitForStandby();
    killHard(await lab.getPid("supervisor1"));
    await eventually(() => processes.getIdentity(second) === null || undefined, timeouts.cluster, "the standby's end");
    assert.ok(processes.isAlive(first));
    await engine.run(["start", "supervisor1"]);
    dev.signal("SIGINT");
    await dev.assertExit(130, timeouts.cluster);
    await saveText(writeText("third"));
  });

  it("dev --cluster takes a project's folder, and kills its topology when its terminal is closed", async () => {
    await using terminal = engine.lab.startOnTerminal(["dev", ".", "--cluster"]);
    await waitForNames("mine", "renamed");
    await terminal.kill();
    await waitForNames("mine");
  });

  it("dev --cluster reports SL-CLUSTER-NONE after its cluster is removed", async () => {
    await using dev = engine.lab.start(["dev", "topology.mjs", "--cluster"]);
    await dev.waitForLine(/acked third/, timeouts.cluster);
    await engine.run(["down", "--yes"]);
    await saveText(writeText("fourth"));
    await dev.waitForLine(/SL-CLUSTER-NONE/, timeouts.cluster);
    dev.signal("SIGINT");
    await dev.assertExit(130, timeouts.cluster);
    assert.doesNotMatch(dev.stderr, textPattern(devTexts.notKilled));
  });
});
