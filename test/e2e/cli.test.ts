/** Tests what a shell sees of the command: output, exit codes, pipes and colours. */

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import {
  createTemporaryDirectory,
  getStormLabCommand,
  posixOnly,
  startProcess,
  startStormLab,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { assertServesDocs, docsArgs } from "./served-docs.ts";

const plain = { NO_COLOR: undefined, FORCE_COLOR: undefined, STORM_LAB_VERBOSE: undefined };

describe("the command in a shell", () => {
  it("lists its commands", async () => {
    await using child = startStormLab(["help", "--lang", "en"]);
    await child.assertExit(0, timeouts.process);
    assert.match(child.stdout, /Usage: storm-lab/);
    assert.equal(child.stderr, "");
  });

  it("serves the documents", async () => {
    await using child = startStormLab(docsArgs);
    await assertServesDocs(child);
  });

  it("exits quietly when the reader closes the pipe early", { skip: posixOnly("bash") }, async () => {
    const script = `"$@" explain --output json; for i in 1 2 3; do "$@" explain || exit 9; done`;
    const args = ["-c", `(${script}) | head -c 10`, "bash", ...getStormLabCommand()];
    await using child = startProcess("bash", args, { env: plain });
    await child.assertExit(0, timeouts.process);
    assert.equal(child.stdout.length, 10);
    assert.equal(child.stderr, "");
  });

  it("explains the code of any error it prints", async () => {
    await using failing = startStormLab(["no-such-command"], { env: plain });
    await failing.assertExit(2, timeouts.process);
    const code = /SL-[A-Z-]+/.exec(failing.stderr)?.[0] ?? "";
    await using explaining = startStormLab(["explain", code]);
    await explaining.assertExit(0, timeouts.process);
    assert.match(explaining.stdout, /^SL-USAGE\n\n/);
  });

  it("uses its full path in hints when npm has started it and storm-lab is not on the PATH", async () => {
    for (const npm_command of ["exec", "start"]) {
      await using child = startStormLab(["explain", "SL-NONE", "--lang", "en"], {
        env: { ...plain, npm_command, PATH: "/usr/bin:/bin" },
      });
      await child.assertExit(2, timeouts.process);
      assert.match(child.stderr, /fix {2}.*`['"]?([A-Z]:)?\/.*\/storm-lab(\.mjs)?['"]? explain`/);
    }
  });

  it("shows its stack trace only on request, with source lines", async () => {
    await using terse = startStormLab(["explain", "SL-NONE"], { env: plain });
    await terse.assertExit(2, timeouts.process);
    assert.equal(terse.stderr.trimEnd().split("\n").length, 3);
    await using verbose = startStormLab(["explain", "SL-NONE", "--verbose"], { env: plain });
    await verbose.assertExit(2, timeouts.process);
    assert.match(verbose.stderr, /src.cli.commands.students.explain\.ts:\d+/);
  });

  it("prints no colours into a pipe unless FORCE_COLOR is set, and honours --no-color and --ascii", async () => {
    const startOfColour = "\u001b[";
    const runForError = async (args: readonly string[], env: Record<string, string | undefined>): Promise<string> => {
      await using child = startStormLab(["explain", "SL-NONE", ...args], { env: { ...plain, ...env } });
      await child.assertExit(2, timeouts.process);
      return child.stderr;
    };
    assert.ok(!(await runForError([], {})).includes(startOfColour), "a pipe is no terminal");
    assert.ok((await runForError([], { FORCE_COLOR: "1" })).includes(startOfColour), "FORCE_COLOR");
    assert.ok(!(await runForError(["--no-color"], { FORCE_COLOR: "1" })).includes(startOfColour), "--no-color");
    assert.match(await runForError(["--ascii"], {}), /^x SL-EXPLAIN-UNKNOWN/);
  });
});

describe("a command that runs until it is stopped", () => {
  for (const [signal, code] of [
    ["SIGINT", 130],
    ["SIGTERM", 143],
  ] as const) {
    it(`shuts down gracefully on ${signal}, with exit code ${code}`, async () => {
      await using dir = await createTemporaryDirectory();
      writeFileSync(dir.join("zoo.cfg"), `tickTime=500\ndataDir=${dir.join("data")}\nclientPort=0\n`);
      await using child = startStormLab(["zookeeper", "--config", dir.join("zoo.cfg")], { env: plain });
      await child.waitForLine(textPattern(commandTexts.serves, { port: /\d+/ }), timeouts.process);
      child.signal(signal);
      // npm and a launcher may forward the same signal again. The duplicate must not force an immediate exit.
      child.signal(signal);
      await child.assertExit(code, timeouts.process);
    });
  }
});
