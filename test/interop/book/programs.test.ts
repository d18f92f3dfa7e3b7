/** Compiles the Java programs of docs/book as most courses would, for Java 8 and storm-core 1.1.1, and runs them. */
import assert from "node:assert/strict";
import { mkdir, readdir } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import {
  createTemporaryDirectory,
  eventually,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { listPrintedLines, programsFolder, readOutputs } from "../../scenarios/teaching/scenarios/book-runs.ts";
import { fetchStorm1 } from "../client/old-storm/old-jars.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { buildJar } from "../word-count-jar.ts";

describe("the Java programs of the book", { skip: interopSkipped }, () => {
  let folder: TemporaryDirectory;

  before(async () => {
    folder = await createTemporaryDirectory();
    const names = (await readdir(programsFolder)).filter((name) => name.endsWith(".java"));
    const sources = [
      ...names.map((name) => join(programsFolder, name)),
      join(import.meta.dirname, "all-programs.java"),
    ];
    const classPath = join(await fetchStorm1(), "*");
    await mkdir(folder.join("classes"));
    const options = [
      "-encoding",
      "UTF-8",
      "--release",
      "8",
      "-proc:none",
      "-d",
      folder.join("classes"),
      "-cp",
      classPath,
    ];
    await waitForOutput(startProcess("javac", [...options, ...sources]), timeouts.command);
    await buildJar(folder.join("book.jar"), folder.join("classes"), ["."]);
    await warmHome(folder.join("home"));
  });

  after(() => folder[Symbol.asyncDispose]());

  it("print the same output as the TypeScript programs", async () => {
    // The output is compared with that in the English chapters.
    const options = { cwd: folder.path, env: { STORM_LAB_HOME: folder.join("home"), STORM_LAB_LANG: "en" } };
    const printed: string[] = [];
    for (const main of ["AllPrograms", "Distinct"])
      printed.push(
        ...listPrintedLines(
          await waitForOutput(startStormLab(["local", "book.jar", main], options), timeouts.largeCluster),
        ),
      );
    const expected = readOutputs("chapters").flatMap(({ output }) => output.split("\n"));
    // Only a TypeScript run detects the end of its input and closes the last window, as chapter 4 explains.
    assert.deepEqual(printed.sort(), expected.filter((line) => line !== "[27]").sort());
  });

  it("give the lock to the next client only when its holder is gone", async () => {
    const server = await startOurs(1);
    await using _server = { [Symbol.asyncDispose]: () => server.stop() };
    const classPath = [join(await fetchStormJars(), "*"), folder.join("classes")].join(delimiter);
    const start = (seconds: number) =>
      startProcess("java", ["-cp", classPath, "DistributedLock", server.connectString, `${seconds}`]);
    await using holder = start(3600);
    await holder.waitForLine(/^\/lock\/n-0+$/, timeouts.command);
    await using next = start(0);
    const list = () =>
      waitForOutput(startStormLab(["zk", "ls", "/lock", "--server", server.connectString]), timeouts.command);
    await eventually(async () => /n-0+1/.exec(await list())?.[0], timeouts.command, "the second client is in the line");
    assert.doesNotMatch(next.stdout, /^\/lock/m);
    holder.signal("SIGKILL");
    await next.assertExit(0, timeouts.command);
    assert.match(next.stdout, /^\/lock\/n-0000000001$/m);
    assert.doesNotMatch(await list(), /n-/);
  });
});
