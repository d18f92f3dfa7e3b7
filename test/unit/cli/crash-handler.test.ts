/** Checks that an uncaught error is printed in three lines, and only once. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { createTemporaryDirectory, startProcess, timeouts } from "../../kit/index.ts";

describe("the handler of uncaught errors", () => {
  const faults: [what: string, body: string, shown: string, exitCode?: number][] = [
    [
      "an exception that a command claims, and what comes after it",
      `claimErrors((error) => { process.stdout.write("claimed\\n"); return error.message === "theirs"; });
       setImmediate(() => { setImmediate(() => { throw new Error("ours"); }); throw new Error("theirs"); });`,
      "claimed\nclaimed\ncaught: ours\n",
    ],
    [
      "that others end the process, to the command that claims it",
      "claimExit((code) => { process.stdout.write('exit ' + code + '\\n'); return 5; }); process.exit(0);",
      "exit 0\n",
      5,
    ],
    [
      "nothing of its own end, and nothing when the claim was taken back",
      "claimExit(() => 5); setImmediate(() => { claimExit(null); process.exit(6); }); ",
      "",
      6,
    ],
    ["nothing of an end on its own account", "claimExit(() => 5); end(4);", "", 4],
    ["an exception of a callback", 'setImmediate(() => { throw new Error("late"); });', "caught: late\n"],
    ["a rejection that nobody awaits", 'void Promise.reject(new Error("lost"));', "caught: lost\n"],
    [
      "a wait that cannot end",
      "await new Promise(() => {});",
      "caught: the command waits for an event that can never happen\n",
    ],
    [
      "a fault while an error is shown",
      'fail = true; setImmediate(() => { throw new Error("first"); });',
      "caught: first\n",
    ],
  ];
  for (const [what, body, shown, exitCode = 7] of faults) {
    it(`reports ${what}, and exits with the right code`, async () => {
      await using dir = await createTemporaryDirectory();
      const handler = import.meta.resolve("../../../src/cli/crash-handler.ts");
      writeFileSync(
        dir.join("program.mjs"),
        `import { installCrashHandler } from ${JSON.stringify(handler)};
         let fail = false;
         const { claimErrors, claimExit, end } = installCrashHandler(process, (error) => {
           process.stdout.write(\`caught: \${error.message}\\n\`);
           if (fail) process.emit("uncaughtException", new Error("second"));
           return 7;
         });
         ${body}`,
      );
      await using child = startProcess(process.execPath, [dir.join("program.mjs")]);
      await child.assertExit(exitCode, timeouts.response);
      assert.equal(child.stdout, shown);
    });
  }
});
