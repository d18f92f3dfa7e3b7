/** Checks that a student's work moves between Windows and Linux, through a class that is served on Linux. */
import { it } from "node:test";
import { playShortTerm } from "../e2e/class-term.ts";
import { createTemporaryDirectory } from "../kit/index.ts";
import { startWindows, stormLabCommand, windowsSkipped } from "./windows.ts";

it("a student on Windows keeps steps and files through a short course term", { skip: windowsSkipped }, async () => {
  await using windows = await startWindows();
  await using root = await createTemporaryDirectory();
  await playShortTerm(root.path, {
    folder: windows.home,
    start: (args, env) => windows.start([...stormLabCommand, ...args], { env: { ...env } }),
  });
});
