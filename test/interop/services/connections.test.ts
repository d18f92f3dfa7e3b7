/** Tests the detection of a running Java program's connections, in a namespace that has only loopback. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { failureReasons } from "../../../src/java/index.ts";
import { getStormLabCommand, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { redirectPattern } from "../output-patterns.ts";
import { prepareJavaProjects } from "./java-projects.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const path = join(import.meta.dirname, "projects", "connections");

describe("a program that computes its addresses", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    await prepareJavaProjects(lab, [path]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function runInChina(...args: string[]): Promise<string> {
    await using run = lab.startProgram(["env", "TZ=Asia/Shanghai", ...getStormLabCommand(), "local", path, ...args]);
    await run.assertExit(0, timeouts.largeCluster);
    return run.stdout + run.stderr;
  }

  it("reaches MySQL with the right time of day, and no other machine", async () => {
    const output = await runInChina("--with", "mysql", "10.9.0.1", "shop", "far.invalid");
    assert.match(output, /^shop has 2026-03-02 10:00:00/m);
    assert.match(output, redirectPattern("MySQL", "10.9.0.1:3310"));
    const blocked = new RegExp(`far\\.invalid:700\\d.*${textPattern(failureReasons.blocked).source}\\S$`, "gm");
    assert.equal(output.match(blocked)?.length, 5, output);
    assert.equal(output.match(/^kept here$/gm)?.length, 5, output);
    assert.match(output, /--allow-host far\.invalid( .*)?\n$/);
  });

  it("may connect to a machine that the user allows", async () => {
    const output = await runInChina("--with", "mysql", "--allow-host", "10.9.0.2", "db.invalid", "", "10.9.0.2");
    assert.match(output, /^ has 2026/m);
    assert.equal(output.match(/^went out$/gm)?.length, 5, output);
  });

  it("gets a report of an unreachable server without --with, even if it swallows the exception", async () => {
    const output = await runInChina("127.0.0.1", "shop", "127.0.0.1");
    assert.match(output, /local \S+ --with mysql 127/);
    const refused = textPattern(failureReasons.refused).source;
    assert.match(output, new RegExp(`127\\.0\\.0\\.1:3310.*${refused}.* --with mysql .*\\n$`));
  });
});
