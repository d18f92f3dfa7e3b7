/** Checks that a laptop without Java gets the pinned JDK for Windows. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { provideMirror, shareDownloads } from "../kit/conda.ts";
import { startWindows, windowsSkipped } from "./windows.ts";

it("a Java lab on Windows installs a JDK, which compiles", { skip: windowsSkipped }, async () => {
  await using windows = await startWindows({ hasOwnNetwork: true });
  // Wine has no curl.
  await provideMirror(["jdk"], "win32-x64");
  shareDownloads(join(windows.home, ".storm-lab"));
  const output = await windows.stormLab("lab", "start", "20", "--in", "java", "--fetch-jdk");
  const folder = /^JDK 17 is in (.+)\. Choose/m.exec(output)?.[1] ?? assert.fail(output);
  const source = "class Sum { public static void main(String[] args) { System.out.print(40 + 2); } }";
  writeFileSync(join(windows.home, "Sum.java"), source);
  assert.equal(await windows.run([`${folder}/bin/java.exe`, "Sum.java"]), "42");
});
