/**
 * Runs a cluster under the restrictions of macOS, which has neither /proc nor 127.0.0.2. This works on Linux because
 * `ps` takes the same options there.
 */

import assert from "node:assert/strict";
import { readFile, rename } from "node:fs/promises";
import { describe, it } from "node:test";
import { unzipSync } from "fflate";
import {
  createTemporaryDirectory,
  posixOnly,
  startProcess,
  startStormLab,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { readSteps } from "./cluster-reports.ts";

describe("a cluster without /proc", { skip: posixOnly("ps and bash") }, () => {
  it("is recognised from another time zone, can be paused, works with its scripts, and is found without its folder", async () => {
    await using folder = await createTemporaryDirectory();
    const getOptions = (TZ: string) => ({
      cwd: folder.path,
      env: { STORM_LAB_HOME: folder.path, STORM_LAB_PLATFORM: "darwin", TZ },
    });
    const run = (...args: string[]) =>
      waitForOutput(startStormLab(args, getOptions("Asia/Shanghai")), timeouts.cluster);
    const runScript = (name: string) =>
      waitForOutput(startProcess("bash", [`clusters/classroom/${name}`], getOptions("Europe/Paris")), timeouts.cluster);
    const listStates = async () =>
      (JSON.parse(await run("ps", "-o", "json")) as { state: string }[]).map(({ state }) => state);
    await using _cluster = { [Symbol.asyncDispose]: async () => void (await run("down", "--all", "--yes")) };
    await run("up", "--yes", "--ports", "free");
    assert.doesNotMatch(
      await readFile(folder.join("clusters/classroom/node2/conf/storm.yaml"), "utf8"),
      /127\.0\.0\.2/,
    );
    await run("fault", "pause", "drpc1");
    assert.equal((await listStates()).filter((state) => state === "paused").length, 1);
    assert.deepEqual(JSON.parse(await run("resume", "drpc1", "-o", "json")), { resumed: ["drpc1"] });
    assert.match(await runScript("stop-all.sh"), /^nimbus1 /m);
    assert.deepEqual(new Set(await listStates()), new Set(["stopped"]));
    assert.match(await runScript("start-all.sh"), /^nimbus1 /m);
    assert.deepEqual(new Set(await listStates()), new Set(["running"]));
    await rename(folder.join("clusters/classroom"), folder.join("trash"));
    assert.match(await readSteps(run, "down", "--yes"), /^stop nimbus1 deleted$/m);
  });

  it("reports what works on this system", async () => {
    await using folder = await createTemporaryDirectory();
    const env = { STORM_LAB_HOME: folder.path, STORM_LAB_PLATFORM: "darwin" };
    await waitForOutput(
      startStormLab(["doctor", "--report", "report.zip"], { cwd: folder.path, env }),
      timeouts.cluster,
    );
    const { trials } = JSON.parse(
      String(Buffer.from(unzipSync(await readFile(folder.join("report.zip")))["findings.json"] ?? [])),
    );
    const { "find Java": _java, ...others } = trials as Record<string, string>;
    assert.deepEqual(Object.values(others), Array(6).fill("works"));
  });
});
