/** Checks that `dev` keeps one compiler for a program in Java, and warms up the JVM of the next run. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import {
  createTemporaryDirectory,
  eventually,
  repositoryRoot,
  startProcess,
  startStormLab,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

it("dev compiles each save in one JVM, survives that JVM's death, and hides its warm-up run", {
  skip: interopSkipped,
}, async () => {
  await using directory = await createTemporaryDirectory();
  const home = directory.join("home");
  const cwd = directory.join("project");
  const temporary = directory.join("tmp");
  await Promise.all([warmHome(home), mkdir(cwd), mkdir(temporary)]);
  const source = await readFile(join(repositoryRoot, "test/interop/client/brief.java"), "utf8");
  const save = (mark: string) => writeFile(join(cwd, "Brief.java"), source.replace("MARK", mark));
  const listCompilers = async () => {
    const lines = (await waitForOutput(startProcess("ps", ["-wweo", "pid,args"]), timeouts.process)).split("\n");
    const own = lines.filter((line) => line.includes(home) && line.includes("ResidentCompiler"));
    return own.map((line) => Number.parseInt(line, 10));
  };
  await save("first");
  await using dev = startStormLab(["dev", "Brief.java"], { cwd, env: { STORM_LAB_HOME: home, TMPDIR: temporary } });
  await dev.waitForLine(/^first the=200/, timeouts.largeCluster);
  const compilers = await listCompilers();
  assert.equal(compilers.length, 1);

  await save('" + 未知 + "');
  await dev.waitForLine(/SL-JAVA-COMPILE Brief\.java:\d+.*未知/, timeouts.largeCluster);
  const findRehearsal = () => globSync("**/storm-lab-rehearsal", { cwd: temporary })[0];
  await eventually(findRehearsal, timeouts.largeCluster, "the rehearsal");
  await save("second");
  await dev.waitForLine(/^second the=200/, timeouts.largeCluster);
  assert.deepEqual(await listCompilers(), compilers);

  for (const pid of compilers) process.kill(pid, "SIGKILL");
  await save("third");
  await dev.waitForLine(/^third the=200/, timeouts.largeCluster);
  assert.doesNotMatch(dev.stdout + dev.stderr, /rehearsal|sink|WARN|ERROR/);
  dev.signal("SIGINT");
  await dev.exit(timeouts.command);
});
